// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Random;
import java.util.function.Consumer;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** If changes stay behind because the replica has ended before its node, the log says that, and does not blame other nodes. */
@Timeout(300)
final class LastChangesLogTest {

    @Test
    void stoppedReplica_isNamedAsTheReason() {
        assertLogs(
                "its replica had stopped",
                "Confirm the changes",
                replica -> assertThrows(
                        OutOfMemoryError.class,
                        () -> replica.document("report").update(report -> {
                            throw new OutOfMemoryError("Java heap space");
                        })));
    }

    @Test
    void closedReplica_isNamedAsTheReason() {
        assertLogs("its replica was closed first", "End the node before the replica", Replica::close);
    }

    private static void assertLogs(String reason, String remedy, Consumer<Replica> ending) {
        try (CapturedLog log = new CapturedLog();
                Replica replica = Replica.builder("till").open()) {
            GossipNode node = LiveNodes.patient(replica)
                    .transport(new InMemoryNetwork(new Random(1)).transport())
                    .start();
            replica.set("orders").add("tea");
            ending.accept(replica);
            node.close();
            assertEquals(1, log.with("till: stops with", reason).size(), log::toString);
            assertEquals(1, log.with("till: ", remedy).size(), log::toString);
        }
    }
}
