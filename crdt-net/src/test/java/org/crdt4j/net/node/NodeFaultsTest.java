// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import org.crdt4j.net.member.MemberState;
import org.crdt4j.net.security.Openings;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Shows that the simulation detects errors in nodes. Runs random schedules of 3 to 5 nodes with short queues, slow peers, and a {@link
 * Middleman}. The rounds of anti-entropy are practically disabled, so that the other mechanisms have to repair each loss. Correct nodes
 * pass all schedules; each {@link NodeFault} fails one.
 */
@Tag("long")
final class NodeFaultsTest {
    private static final int STORIES = 400;
    private static final int MAX_BURST = 20;
    private static final Duration TIMEOUT = Duration.ofSeconds(40);

    @ParameterizedTest
    @EnumSource(NodeFault.class)
    void fault_isCaught(NodeFault fault) {
        String complaint = null;
        for (int seed = 1; complaint == null && seed <= STORIES; seed++) {
            complaint = new Story(seed, fault).tell();
            if (complaint != null) {
                System.out.println(
                        "broken on purpose: " + fault.meaning + "; caught at seed " + seed + ": " + complaint);
            }
        }
        assertNotNull(complaint, () -> fault + " spoils none of " + STORIES + " stories");
    }

    @Test
    void production_passes() {
        for (int seed = 1; seed <= STORIES; seed++) {
            assertNull(new Story(seed, null).tell(), "seed " + seed);
        }
    }

    private static final class Story {
        private final SplittableRandom random;
        private final SimulatedCluster<FakeReplica> cluster;
        private final Middleman middleman;
        private final Set<String> written = new TreeSet<>();
        private final List<SimulatedNode<FakeReplica>> nodes;

        Story(long seed, @Nullable NodeFault fault) {
            random = new SplittableRandom(seed);
            middleman = new Middleman(random.split(), fault == null ? Openings.PRODUCTION : fault.openings());
            cluster = new SimulatedCluster<>(seed, FakeReplica::new);
            cluster.broken = fault;
            cluster.middleman = middleman;
            cluster.limits = cluster.limits.withQueues(2, 1 << 10);
            cluster.interval = Duration.ofHours(1);
            nodes = cluster.mesh(3 + random.nextInt(3));
        }

        /** Runs the schedule. Returns what is wrong in the end, or null. */
        @Nullable
        String tell() {
            cluster.run(Duration.ofSeconds(2));
            middleman.rate = 0.002;
            for (int i = 0; i < 80; i++) {
                SimulatedNode<FakeReplica> node = nodes.get(random.nextInt(nodes.size()));
                if (random.nextInt(20) == 0) {
                    node.slow = !node.slow;
                }
                write(node);
                cluster.run(Duration.ofMillis(random.nextInt(random.nextInt(10) == 0 ? 5_000 : 50)));
            }
            // A burst fills the queues of a slow link.
            // It comes last, since any later digest would repair what these queues drop.
            SimulatedNode<FakeReplica> last = nodes.get(random.nextInt(nodes.size()));
            for (int left = random.nextInt(MAX_BURST); left > 0; left--) {
                write(last);
            }
            middleman.rate = 0;
            cluster.heal();
            cluster.runUntil(() -> complaint() == null, TIMEOUT);
            return complaint();
        }

        private void write(SimulatedNode<FakeReplica> node) {
            String word = "word" + written.size();
            written.add(word);
            node.replica.add(word);
        }

        private @Nullable String complaint() {
            if (middleman.touched().stream().anyMatch(end -> !end.closed)) {
                return "a connection stays open although its data was changed or repeated in transit";
            }
            for (SimulatedNode<FakeReplica> node : nodes) {
                if (!node.replica.words().equals(written)) {
                    return node.replica.name() + " has not exactly what was written";
                }
                boolean knowsAll =
                        node.engine.members().all().stream().allMatch(member -> member.state() == MemberState.ALIVE);
                if (!knowsAll || node.engine.members().all().size() < nodes.size()) {
                    return node.replica.name() + " believes that a node is gone which is there";
                }
            }
            return null;
        }
    }
}
