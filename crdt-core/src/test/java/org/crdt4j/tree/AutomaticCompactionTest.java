// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Map;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.hooks.Stability;
import org.junit.jupiter.api.Test;

class AutomaticCompactionTest {

    private static final ReplicaId AUTHOR = ReplicaId.of(1);

    @Test
    void log_keepsFiveWeeks_andWaitsForAReplicaThatIsLeftOut() {
        MovableTree<String, Integer> tree = new MovableTree<>();
        for (int day = 1; day <= 100; day++) {
            TreeOperation<String, Integer> operation = day == 1 ? tree.addTop("node") : tree.rename("node", day);
            HybridTimestamp time = HybridTimestamp.of(Duration.ofDays(day).toMillis(), 0);
            tree.effect(new Tagged<>(operation, new Dot(AUTHOR, day), VersionVector.empty(), time));
        }
        VersionVector all = VersionVector.copyOf(Map.of(AUTHOR, 100L));

        tree.compact(Stability.of(VersionVector.empty(), all, replica -> true));
        assertEquals(100, tree.logSize());

        tree.compact(Stability.of(all, all, replica -> false));
        assertEquals(35, tree.logSize());
    }
}
