// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Random;
import org.crdt4j.net.transport.InMemoryNetwork;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** If changes stay behind because the replica has stopped, the log says that, and does not blame other nodes. */
@Timeout(300)
final class LastChangesLogTest {

    @Test
    void stoppedReplica_isNamedAsTheReason() {
        try (CapturedLog log = new CapturedLog();
                Replica replica = Replica.builder("till").open()) {
            GossipNode node = LiveNodes.patient(replica)
                    .transport(new InMemoryNetwork(new Random(1)).transport())
                    .start();
            replica.set("orders").add("tea");
            assertThrows(
                    OutOfMemoryError.class,
                    () -> replica.document("report").update(report -> {
                        throw new OutOfMemoryError("Java heap space");
                    }));
            node.close();
            assertEquals(
                    1, log.with("till: stops with", "its replica had stopped").size(), log::toString);
            assertEquals(1, log.with("till: ", "Confirm the changes").size(), log::toString);
        }
    }
}
