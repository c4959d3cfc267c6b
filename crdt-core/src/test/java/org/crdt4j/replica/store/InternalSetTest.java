// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.ForeignClasses;
import org.crdt4j.crdt.Causal;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

class InternalSetTest {

    private final ReplicaState state = new ReplicaState(
            ReplicaId.of(1),
            new ReplicaSettings(
                    Codec.standard(),
                    new HybridClock(() -> Instant.EPOCH),
                    () -> 0,
                    new SyncRules(),
                    BatchLimits.STANDARD,
                    0,
                    new ForeignClasses()));
    private final List<String> parsed = new ArrayList<>();
    private final InternalSet<Long> numbers = new InternalSet<>(state.objects(), "\u0000numbers", text -> {
        parsed.add(text);
        return Optional.of(Long.parseLong(text));
    });

    private void change(Function<AddWinsSet<Object>, Causal<DotMap<Object, DotSet>>> mutator) {
        var entry = numbers.entry(AddWinsSet.<Object>type());
        long eventBefore = state.replicaId().lastEvent();
        long clockBefore = entry.clock().contiguous(state.id());
        state.replicaId().setUpdating(true);
        state.recordLocal(entry, mutator.apply(entry.crdt()), eventBefore, clockBefore);
        state.replicaId().setUpdating(false);
        state.visibility().publish();
    }

    @Test
    void malformedElements_areIgnored() {
        change(set -> set.add("7"));
        change(set -> set.add("seven"));
        change(set -> set.add(8));

        assertEquals(List.of(7L), numbers.elements());
    }

    @Test
    void elements_followTheChanges_andAreParsedOnce() {
        assertEquals(List.of(), numbers.elements());
        change(set -> set.add("1"));
        assertSame(numbers.elements(), numbers.elements());
        change(set -> set.add("2"));
        assertEquals(Set.of(1L, 2L), Set.copyOf(numbers.elements()));
        change(set -> set.remove("1"));

        assertEquals(List.of(2L), numbers.elements());
        assertEquals(List.of("1", "2"), parsed);
    }

    @Test
    void removalByAScan_isSeenAlthoughTheClockStays() {
        change(set -> set.add("1"));
        assertEquals(List.of(1L), numbers.elements());
        VersionVector clock = numbers.clock();

        var entry = numbers.entry(AddWinsSet.<Object>type());
        entry.joinAbsence(clock);
        state.changed(entry);

        assertEquals(clock, numbers.clock());
        assertEquals(List.of(), numbers.elements());
    }
}
