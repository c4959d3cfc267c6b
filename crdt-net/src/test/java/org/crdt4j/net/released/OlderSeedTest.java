// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.net.node.NodeTimers;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.released.ReleasedVersion;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A node dials its only seed again at intervals. That does not replace its link to a seed of the last release. */
@Timeout(value = 600, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("long")
@Tag("thresholds")
final class OlderSeedTest {
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    /** A node considers dialing its seed again at least once in 90 probes. */
    private static final int PROBES = 200;

    @Test
    void releasedSeed_keepsItsLink(@TempDir Path directory) {
        AnyNode older = ReleasedVersion.last().start(AnyNode.class, NodeProgram.class);
        older.start(directory, "older", List.of());
        try (Replica replica = Replica.builder("newer").open();
                GossipNode node = GossipNode.builder(replica)
                        .timers(NodeTimers.standard().withProbe(Duration.ofMillis(20), TIMEOUT))
                        .advertise("127.0.0.1", 0) // so the older node does not dial this one
                        .seeds(older.address())
                        .start()) {
            Await.until(
                    "the seed was due twice", () -> node.stats().membership().probes() >= PROBES);
            node.confirm(1, TIMEOUT, () -> replica.<String>set("orders").add("first"))
                    .join();
            assertEquals(0, node.stats().rejects(RejectReason.DUPLICATE_LINK));
            assertEquals(0, node.stats().rejectedBy().getOrDefault(RejectReason.DUPLICATE_LINK, 0L));
        } finally {
            older.stop();
        }
    }
}
