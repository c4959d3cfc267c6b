// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.net.URI;
import java.nio.file.Path;
import java.util.function.BiFunction;
import org.crdt4j.codec.Codec;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.released.FlightsProgram.Flight;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;

/**
 * Opens spaces with a registered record on the classes of 0.3.0 or later, as a client if it is given a port above 0. It adds a flight and
 * returns all flights.
 */
public final class FlightSpacesProgram implements BiFunction<Path, Integer, String> {

    static SpacesBuilder builder(Path file, Class<?> flight) {
        return Spaces.builder("flights")
                .codec(Codec.builder().register(flight, 100).build())
                .store(JdbcStore.file(file));
    }

    @Override
    public String apply(Path file, Integer port) {
        SpacesBuilder builder = builder(file, Flight.class);
        if (port > 0) {
            builder.server(URI.create("ws://127.0.0.1:" + port + "/spaces"), () -> "ann");
        }
        try (Spaces spaces = builder.open()) {
            Space space = spaces.space("trips");
            space.set("flights").add(port > 0 ? new Flight("MAD", "ORK") : new Flight("DUB", "MAD"));
            if (port > 0) {
                Waiting.forResult(space.sync().synced());
            }
            return space.set("flights").snapshot().stream()
                    .map(String::valueOf)
                    .sorted()
                    .toList()
                    .toString();
        }
    }
}
