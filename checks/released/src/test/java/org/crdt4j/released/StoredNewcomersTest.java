// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Since 2.0.0, a storage says whether it has had the data of a cluster. {@link #main} wrote the directories with the jars of that release;
 * never change them. If this test fails, the defaults of a new node replace real values, or an upgraded node does not become ready.
 */
@Tag("slow")
final class StoredNewcomersTest {
    @TempDir
    Path directory;

    public static void main(String[] arguments) {
        for (String name : List.of("newcomer-journal", "newcomer-snapshot", "member-journal", "member-snapshot")) {
            try (Replica replica = open(Path.of(arguments[0], name))) {
                replica.counter("starts").increment();
                if (name.startsWith("member")) {
                    GossipNode.builder(replica).listen("127.0.0.1", 0).start().close();
                }
                if (name.endsWith("snapshot")) {
                    replica.checkpoint();
                }
            }
        }
    }

    private static Replica open(Path directory) {
        return Replica.builder("node").storage(DurableStorage.open(directory)).open();
    }

    @ParameterizedTest
    @ValueSource(strings = {"newcomer-journal", "newcomer-snapshot", "member-journal", "member-snapshot"})
    void onlyAStorageThatHasHadTheData_makesALoneNodeReady(String name) throws Exception {
        Recordings.unzip("2.0.0-newcomers.zip", directory);
        boolean isMember = name.startsWith("member");
        for (int start = 1; start <= 2; start++) {
            try (Replica replica = open(directory.resolve(name));
                    GossipNode node = GossipNode.builder(replica)
                            .listen("127.0.0.1", 0)
                            .joinOnly()
                            .start()) {
                assertEquals(1, replica.counter("starts").value());
                assertEquals(
                        isMember,
                        node.awaitData(isMember ? Duration.ofMinutes(1) : Duration.ofMillis(200)),
                        "start " + start);
                replica.checkpoint();
            }
        }
    }
}
