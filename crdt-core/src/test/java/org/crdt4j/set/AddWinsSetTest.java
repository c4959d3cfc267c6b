// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.set;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.SetChange;
import org.junit.jupiter.api.Test;

class AddWinsSetTest {

    private final AddWinsSet<String> dublin = set(1);
    private final AddWinsSet<String> madrid = set(2);

    private static <E> AddWinsSet<E> set(long replica) {
        return new AddWinsSet<>(ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH)));
    }

    private void exchange() {
        dublin.join(madrid.state());
        madrid.join(dublin.state());
        assertEquals(dublin, madrid);
    }

    @Test
    void stream_hasTheElementsAtItsStart_whileTheSetChanges() {
        var numbers = new AddWinsSet<Integer>();
        IntStream.range(0, 100).forEach(numbers::add);
        numbers.stream().forEach(number -> {
            numbers.remove(number);
            numbers.add(number + 100);
        });
        assertEquals(
                IntStream.range(100, 200).boxed().toList(),
                numbers.stream().sorted().toList());
    }

    @Test
    void concurrentAddAndRemove_keepsElement() {
        dublin.add("milk");
        exchange();
        dublin.remove("milk");
        madrid.add("milk");
        exchange();
        assertEquals(Set.of("milk"), dublin.value());
    }

    @Test
    void concurrentAdds_areOneElementUntilBothAreRemoved() {
        dublin.add("milk");
        madrid.add("milk");
        Causal<DotMap<String, DotSet>> onlyDublins = dublin.remove("milk");
        madrid.join(onlyDublins);
        assertEquals(Set.of("milk"), madrid.value());
        exchange();
        dublin.remove("milk");
        exchange();
        assertEquals(Set.of(), madrid.value());
    }

    @Test
    void clear_takesAwayWhatWasSeenOnly() {
        dublin.add("milk");
        exchange();
        dublin.clear();
        madrid.add("tea");
        exchange();
        assertEquals(Set.of("tea"), dublin.value());
    }

    @Test
    void removeThatComesBeforeItsAdd_stillRemoves() {
        Causal<DotMap<String, DotSet>> add = dublin.add("milk");
        Causal<DotMap<String, DotSet>> remove = dublin.remove("milk");
        madrid.join(remove);
        assertFalse(madrid.join(add));
        assertEquals(Set.of(), madrid.value());
    }

    @Test
    void addAgainAfterRemove_isThere() {
        dublin.add("milk");
        dublin.remove("milk");
        dublin.add("milk");
        exchange();
        assertTrue(madrid.contains("milk"));
    }

    @Test
    void removeOfAbsentElement_saysNothing() {
        assertTrue(dublin.remove("milk").isBottom());
    }

    @Test
    void nullElement_isRefusedAndChangesNothing() {
        assertThrows(NullPointerException.class, () -> dublin.add(null));
        assertThrows(NullPointerException.class, () -> dublin.addAll(java.util.Arrays.asList("tea", null)));
        assertTrue(dublin.state().isBottom());
    }

    @Test
    void nullElement_isNeverThere() {
        assertFalse(dublin.contains(null));
        assertFalse(dublin.elements().contains(null));
        dublin.add("milk");
        assertFalse(dublin.contains(null));
    }

    /* present on both sides means kept, unless one side has seen and removed it: a known bug of merging element by element */
    @Test
    void addsThatTwoOthersRemoved_areGoneWhenTheirStatesMeet() {
        AddWinsSet<String> tokyo = set(3);
        dublin.add("milk");
        madrid.add("milk");
        tokyo.join(dublin.state());
        dublin.remove("milk");
        dublin.join(madrid.state());
        madrid.remove("milk");
        dublin.join(tokyo.state());
        madrid.join(dublin.state());
        assertEquals(Set.of(), madrid.value());
    }

    @Test
    void valueThatWasHandedOut_neverChanges() {
        dublin.add("milk");
        Set<String> before = dublin.value();
        dublin.add("tea");
        dublin.join(madrid.add("oats"));
        assertEquals(Set.of("milk"), before);
        assertEquals(Set.of("milk", "tea", "oats"), dublin.value());
    }

    @Test
    void reports_areExactAndComeOnce() {
        List<SetChange<String>> reports = new ArrayList<>();
        dublin.observe(reports::add);
        dublin.add("milk");
        dublin.add("milk");
        Causal<DotMap<String, DotSet>> tea = madrid.add("tea");
        dublin.join(tea);
        dublin.join(tea);
        dublin.join(madrid.remove("tea"));
        assertEquals(
                List.of(
                        new SetChange<>(Set.of("milk"), Set.of()),
                        new SetChange<>(Set.of("tea"), Set.of()),
                        new SetChange<>(Set.of(), Set.of("tea"))),
                reports);
    }

    /* counts calls instead of time: the cost of a delta with one element must not depend on the size of the set */
    @Test
    void deltaOfOneElement_isJoinedWithTheSameWorkWhateverTheSize() {
        assertEquals(workOfOneDelta(100), workOfOneDelta(100_000));
    }

    private static int workOfOneDelta(int size) {
        int[] calls = {0};
        AddWinsSet<Counted> large = set(1);
        AddWinsSet<Counted> other = set(2);
        for (int number = 0; number < size; number++) {
            large.add(new Counted(number, calls));
        }
        Causal<DotMap<Counted, DotSet>> add = other.add(new Counted(-1, calls));
        Causal<DotMap<Counted, DotSet>> remove = other.remove(new Counted(-1, calls));
        calls[0] = 0;
        large.join(add);
        large.join(remove);
        large.join(remove);
        assertEquals(size, large.size());
        return calls[0];
    }

    /** An element that counts how often it is compared. */
    private static final class Counted {

        private final int number;
        private final int[] calls;

        Counted(int number, int[] calls) {
            this.number = number;
            this.calls = calls;
        }

        @Override
        public boolean equals(Object object) {
            calls[0]++;
            return object instanceof Counted other && number == other.number;
        }

        @Override
        public int hashCode() {
            calls[0]++;
            return number * 0x9E3779B9;
        }
    }
}
