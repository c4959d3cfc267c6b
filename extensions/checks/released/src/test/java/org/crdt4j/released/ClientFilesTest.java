// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.crdt4j.released.AnySpaces.OFFLINE;
import static org.crdt4j.released.Processes.assertValues;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Today's client opens the file that the jars of a release have written, and uploads its changes to a server of either version. */
@Tag("slow")
@ParameterizedClass(name = "{0}, server of today: {1}")
@MethodSource("combinations")
final class ClientFilesTest extends ServerWithClients {

    /** The gate has only today's server. */
    static Stream<Arguments> combinations() {
        return Scale.isFull() ? releasesAndServers() : Stream.of(Arguments.of(ReleasedVersion.last(), true));
    }

    /** The file has what the released server has confirmed, also changes of others, and unsent changes in two spaces. */
    @Test
    void fileWithUnsentChanges_isUploadedAfterTheUpgrade() {
        startServer(false);
        server.fill(LIST);
        try (AnySpaces online = oldClient("ann", server.port())) {
            online.sync(LIST);
            online.change(LIST, 1, 20);
            online.sync(LIST);
        }
        Map<String, String> written;
        try (AnySpaces offline = oldClient("ann", OFFLINE)) {
            offline.change(LIST, 2, 60);
            offline.add("never opened again", "unsent");
            written = offline.values(LIST);
        }
        startServer(isServerUpgraded);

        try (AnySpaces offline = todaysClient("ann", OFFLINE)) {
            assertValues(written, offline.values(LIST));
            assertEquals("OFFLINE unsent", offline.status(LIST));
        }
        AnySpaces online = todaysClient("ann", server.port());
        online.sync(LIST);
        assertValues(written, server.values(LIST));
        assertValues(written, online.values(LIST));
        Waiting.untilEqual(List.of("unsent"), () -> server.words("never opened again"));
        assertEquals(List.of(), online.losses());
    }

    @Test
    @Tag("long")
    void fileThatWasUsedWithoutAServer_isUploadedAfterTheUpgrade() {
        Map<String, String> written;
        try (AnySpaces alone =
                processes.of(release).serve("ann", directory.resolve("ann.db").toString())) {
            alone.fill(LIST);
            alone.change(LIST, 1, 60);
            alone.writeUntilSnapshot(LIST);
            alone.change(LIST, 2, 60);
            written = alone.values(LIST);
        }
        AnySpaces ann = todaysClient("ann", server.port());
        ann.sync(LIST);
        assertValues(withoutIdentities(written), withoutIdentities(server.values(LIST)));
        ann.change(LIST, 3, 60);
        ann.sync(LIST);
        assertValues(ann.values(LIST), server.values(LIST));
    }

    /** The ids of reservations and of the entries of a log name their writer, who gets a new identity at the sign-in. */
    private static Map<String, String> withoutIdentities(Map<String, String> values) {
        Map<String, String> plain = new TreeMap<>(values);
        plain.replaceAll((name, value) -> value.replaceAll("\\(\\(-?\\d{10,} \\d+\\) ", "((writer) "));
        return plain;
    }
}
