// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Merges that take a shortcut, or just miss one, in cases that random histories of a few copies rarely reach. */
final class RareMergesTest {
    private static GrowOnlyCounter countedByTwenty(int firstId, int incarnation) {
        var all = new GrowOnlyCounter();
        for (int id = firstId; id < firstId + 20; id++) {
            var one = new GrowOnlyCounter(new ReplicaId(id, incarnation));
            one.increment();
            all.merge(one);
        }
        return all;
    }

    @ParameterizedTest
    @CsvSource({"101, 0", "1, 1"})
    void countersWithEquallyManyButOtherWriters_addUp(int firstId, int incarnation) {
        assertEquals(
                40L,
                countedByTwenty(1, 0)
                        .merge(countedByTwenty(firstId, incarnation))
                        .value());
    }

    /** Forks are compared row by row, and other sets through a bitmap of their dots, which has a word for each 64 of them. */
    @Test
    void removalFromALargeSet_isMergedAtEveryPosition() {
        var full = new AddWinsSet<Integer>(ReplicaId.of(1));
        IntStream.range(0, 130).forEach(full::add);
        for (int removed = 0; removed < 130; removed++) {
            var other = new AddWinsSet<Integer>(ReplicaId.of(2));
            other.add(-1);
            other.merge(full).remove(removed);
            var fork = full.fork();
            fork.remove(removed);

            assertEquals(other.value(), full.fork().merge(other).value());
            assertEquals(fork.value(), full.fork().merge(fork).value());
        }
    }

    @Test
    void stateOfAPeer_isNewOnlyOnce() {
        var ann = new AddWinsSet<String>(ReplicaId.of(1));
        var bob = new AddWinsSet<String>(ReplicaId.of(2));
        bob.addAll(List.of("salt", "rice"));
        for (var state : List.of(ann.add("tea"), ann.addAll(List.of("milk", "eggs")))) {
            assertTrue(bob.joinState(state, state.context(), false));
            assertFalse(bob.joinState(state, state.context(), false));
        }
        ann.remove("tea").joinContentInto(bob);

        assertEquals(Set.of("salt", "rice", "milk", "eggs"), bob.value());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void elementThatTwoCopiesHaveAdded_outlastsTheRemovalOfOne(boolean isMergedIntoRemover) {
        var ann = new AddWinsSet<Integer>(ReplicaId.of(1));
        ann.addAll(IntStream.range(0, 40).boxed().toList());
        var bob = ann.fork(ReplicaId.of(2));
        bob.add(40);
        ann.merge(bob);
        ann.add(41);
        bob.add(41);
        bob.merge(ann);
        ann.remove(41);

        var merged = isMergedIntoRemover ? ann.merge(bob) : bob.merge(ann);

        assertEquals(42, merged.size());
        merged.checkInvariants();
    }
}
