// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.nio.file.Path;
import java.util.Optional;
import java.util.function.BiFunction;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.released.FlightsProgram.Flight;
import org.crdt4j.server.SocketServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.sync.Access;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The stores of 0.3.0 get a description of their classes, and its servers and clients go on working beside today's. */
@Tag("older")
final class DescribedStoresTest {
    private static final String BOTH = "[Flight[from=DUB, to=MAD], Flight[from=MAD, to=ORK]]";

    record Swapped(String to, String from) {}

    @Test
    @SuppressWarnings("unchecked") // the class of a generic interface is raw
    void storesOfTheRelease_areDescribed_andStayUsableByIt(@TempDir Path directory) {
        BiFunction<Path, Integer, String> old =
                ReleasedVersion.V0_3_0.start(BiFunction.class, FlightSpacesProgram.class);
        Path database = directory.resolve("server.db");
        Path device = directory.resolve("device.db");
        assertEquals("[Flight[from=DUB, to=MAD]]", old.apply(database, 0));

        try (Spaces today = FlightSpacesProgram.builder(database, Flight.class).open();
                SpaceEndpoint endpoint = SpaceEndpoint.builder(
                                today, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                        .build();
                SocketServer server = SocketServer.builder()
                        .port(0)
                        .endpoint("/spaces", endpoint)
                        .start()) {
            assertEquals(BOTH, old.apply(device, server.port()));
            assertEquals(BOTH, new FlightSpacesProgram().apply(device, server.port()));
            assertEquals(BOTH, old.apply(device, server.port()));
        }
        assertEquals(BOTH, old.apply(database, 0));
        assertThrows(IncompatibleTypeException.class, FlightSpacesProgram.builder(database, Swapped.class)::open);
    }
}
