// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Refusal;
import org.crdt4j.replica.Replica;

/** Imports a file with a registered record on the classes of any release, and returns what it has then. */
public final class FlightsProgram implements Function<Path, String> {

    record Flight(String from, String to) {}

    static Replica open() {
        return Replica.builder("flights")
                .codec(Codec.builder().register(Flight.class, 100).build())
                .open();
    }

    @Override
    public String apply(Path file) {
        try (Replica replica = open()) {
            List<Refusal> refusals = replica.importFrom(file);
            replica.exportTo(file);
            return refusals + " " + replica.names() + " "
                    + replica.register("flight").value();
        }
    }
}
