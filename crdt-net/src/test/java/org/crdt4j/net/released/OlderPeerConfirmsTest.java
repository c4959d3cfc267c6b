// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node of the last release counts for confirmed writes and reads. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
@Tag("thresholds")
final class OlderPeerConfirmsTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    @Test
    void writesReadsAndLeaving_waitForIt(@TempDir Path directory) throws Exception {
        AnyNode older = ReleasedVersion.last().start(AnyNode.class, NodeProgram.class);
        older.start(directory, "older", List.of());
        try (Replica replica = Replica.builder("newer").open();
                GossipNode node = GossipNode.builder(replica)
                        .timers(NodeTimers.standard().withClose(TIMEOUT).withWrite(TIMEOUT))
                        .seeds(older.address())
                        .start()) {
            var orders = replica.<String>set("orders");
            for (int round = 0; round < 20; round++) {
                String order = "written " + round + ".";
                node.confirm(1, TIMEOUT, () -> orders.add(order)).join();
                assertTrue(older.sold().contains(order), order);

                older.sell("read " + round);
                node.catchUp(1, TIMEOUT).join();
                assertTrue(orders.contains("read " + round));
            }
            IntStream.range(0, 10_000).forEach(number -> orders.add("last " + number));
            node.leave();
            assertEquals(new TreeSet<>(orders.snapshot()) + " 20", older.sold());
            assertEquals(0, node.unconfirmedAtClose());
            assertEquals(0, older.refusals());
        } finally {
            older.stop();
        }
    }

    @Test
    void readsCountIt_ifItHasJoinedLater(@TempDir Path directory) throws Exception {
        AnyNode older = ReleasedVersion.last().start(AnyNode.class, NodeProgram.class);
        try (Replica replica = Replica.builder("newer").open();
                GossipNode node = GossipNode.builder(replica).start()) {
            replica.<String>set("orders").add("first");
            older.start(directory, "older", List.of(node.address().toString()));
            older.sell("second");
            node.catchUp(1, TIMEOUT).join();
            assertEquals(
                    Set.of("first", "second"), replica.<String>set("orders").snapshot());
        } finally {
            older.stop();
        }
    }
}
