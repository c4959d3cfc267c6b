// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.server.YServer;
import org.crdt4j.spaces.SpaceEndpoint;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.access.AccessLog;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Since 2.0.0, servers store the requests to check access again. {@link #main} wrote a database and a replica with such requests, with the
 * jars of that release; never change them. If this test fails, servers of two releases miss each other's revocations.
 */
@Tag("slow")
final class StoredRevocationsTest {
    private static final String RESERVED = "$crdt4j";

    /* Editors name their topic after the hash of their prefix, which is "doc/" here. */
    private static final String EDITORS = "cf3c0e15a1aab6c8";

    @TempDir
    Path directory;

    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0]);
        revokeInTheDatabase(directory, "notes");
        try (Replica replica = openReplica(directory)) {
            revokeIn(replica, "notes");
        }
    }

    private static void revokeInTheDatabase(Path directory, String name) {
        try (Spaces spaces = DeletionsProgram.openSpaces(directory);
                YServer editors = YServer.builder(spaces).start();
                SpaceEndpoint devices = SpaceEndpoint.builder(
                                spaces, (token, handshake) -> Optional.of(token), (user, space) -> Access.WRITE)
                        .build()) {
            editors.editors().accessChangedEverywhere(name);
            devices.accessChanged(name);
            Waiting.until(
                    "the request of the endpoint",
                    () -> requests(directory, "devices").contains(name));
        }
    }

    private static void revokeIn(Replica replica, String name) {
        try (YServer server = YServer.builder(replica).start()) {
            server.editors().accessChangedEverywhere(name);
        }
    }

    /* Its clocks stand still, so the requests do not expire. */
    private static Replica openReplica(Path directory) {
        return Replica.builder("server")
                .type(ReplicatedYDocument.type())
                .time(() -> Instant.parse("2020-01-01T00:00:00Z"))
                .ticker(() -> 0)
                .storage(DurableStorage.open(directory.resolve("replica")))
                .open();
    }

    /** Returns the names of all requests, or only the empty name if they do not follow each other. */
    private static Set<String> requests(Path directory, String topic) {
        try (Store store = JdbcStore.file(directory.resolve("server.db"))) {
            Set<String> names = new HashSet<>();
            new AccessLog(() -> store, RESERVED, topic, () -> 0).read(names::addAll);
            return names;
        }
    }

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip("2.0.0-revocations.zip", directory);
    }

    @Test
    void requestsInTheDatabase_areRead_andNewOnesFollowThem() {
        revokeInTheDatabase(directory, "plans");

        assertEquals(Set.of("notes", "plans"), requests(directory, "devices"));
        assertEquals(Set.of("notes", "plans"), requests(directory, EDITORS));
    }

    @Test
    void requestsInAReplica_areRead_andNewOnesJoinThem() {
        try (Replica replica = openReplica(directory)) {
            revokeIn(replica, "plans");

            assertEquals(
                    List.of("0=1", "0=1", "1=notes", "1=plans"),
                    replica
                            .<Map.Entry<Long, Long>, String>expiringMap("yjs-access/1/doc/")
                            .snapshot()
                            .entrySet()
                            .stream()
                            .map(request -> request.getKey().getValue() + "=" + request.getValue())
                            .sorted()
                            .toList());
        }
    }
}
