// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.List;
import java.util.stream.IntStream;
import org.crdt4j.crdt.CausalInternals;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** Each way to write a row of a large table updates the sum of its dots, so that the next digest visits no other row. */
final class KeptSumTest {

    private static final long KEY = 7;
    private static final int SIZE = 100;

    private final AddWinsSet<Integer> ann = new AddWinsSet<>(ReplicaId.of(1));
    private final AddWinsSet<Integer> bob = new AddWinsSet<>(ReplicaId.of(2));

    KeptSumTest() {
        IntStream.range(0, SIZE).forEach(element -> bob.join(ann.add(element)));
    }

    /* A sum that has missed a write is either wrong, or is replaced by one that was counted again. */
    private void assertSumOfAnnFollows(Runnable change) {
        DotSum kept = CausalInternals.keptSum(ann, KEY);
        assertNotNull(kept);

        change.run();

        assertSame(kept, CausalInternals.keptSum(ann, KEY));
        DotSum counted = new DotSum(KEY);
        CausalInternals.forEachStoredDot(ann, counted);
        assertEquals(List.of(counted.high(), counted.low()), List.of(kept.high(), kept.low()));
    }

    @Test
    void ownWrites() {
        assertSumOfAnnFollows(() -> ann.add(SIZE));
        assertSumOfAnnFollows(() -> ann.add(5));
        assertSumOfAnnFollows(() -> ann.remove(6));
    }

    @Test
    void deltasOfAPeer() {
        assertSumOfAnnFollows(() -> ann.join(bob.add(SIZE)));
        assertSumOfAnnFollows(() -> ann.join(bob.add(5)));
        assertSumOfAnnFollows(() -> ann.join(bob.remove(6)));
    }

    @Test
    void wholeStateOfAPeer() {
        bob.add(SIZE);
        bob.add(5);
        bob.remove(6);

        assertSumOfAnnFollows(() -> ann.join(bob.state()));
    }
}
