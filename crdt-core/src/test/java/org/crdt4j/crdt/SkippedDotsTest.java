// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.ReplicaId;
import org.junit.jupiter.api.Test;

/** Two dots must never share a bit, since a merge would then take one for the other. */
class SkippedDotsTest {

    private static final ReplicaId A = ReplicaId.of(1);
    private static final ReplicaId B = ReplicaId.of(2);

    private static boolean isSkipped(long counter) {
        return new SkippedDots(CausalContext.ofInterval(A, 1, 1_000), DotMap.touching("k", A, counter)).add(A, counter);
    }

    @Test
    void targetOfOneRow_skipsOnlyTheLast256Events() {
        assertTrue(isSkipped(1_000));
        assertTrue(isSkipped(745));
        assertFalse(isSkipped(744));
    }

    private static SkippedDots ofTwoReplicas(long lastOfA, long lastOfB) {
        DotMap<String, DotSet> target = DotMap.touching("a", A, lastOfA)
                .join(DotMap.touching("b", B, lastOfB), new JoinScope(DotCover.NONE, DotCover.NONE, null));
        return new SkippedDots(
                CausalContext.ofInterval(A, 1, lastOfA).join(CausalContext.ofInterval(B, 1, lastOfB)), target);
    }

    @Test
    void replicas_shareTheLimitOfBits() {
        SkippedDots skipped = ofTwoReplicas(1_000, 1_000);

        assertTrue(skipped.add(A, 1_000));
        assertFalse(skipped.add(B, 1_000));
    }

    @Test
    void onlyAnAddedDot_isCovered() {
        SkippedDots skipped = ofTwoReplicas(4, 2);

        skipped.add(A, 4);

        assertTrue(skipped.covers(A, 4));
        assertFalse(skipped.covers(A, 3));
        assertFalse(skipped.covers(B, 2));
    }
}
