// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.document.Document;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.junit.jupiter.api.Test;

/** Keys that were stored twice merge when their class gets an {@code equals}. */
class RepeatedKeysTest {

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Before(byte[] data) {}

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record After(byte[] data) {
        @Override
        public boolean equals(Object object) {
            return object instanceof After other && Arrays.equals(data, other.data);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(data);
        }
    }

    private static final Codec OLD = Codec.builder().register(Before.class, 100).build();
    private static final Codec NEW = Codec.builder().register(After.class, 100).build();
    private static final After ONE = new After(new byte[] {1});
    private static final After TWO = new After(new byte[] {2});

    private static Before key(int content) {
        return new Before(new byte[] {(byte) content});
    }

    private static List<Object> keys() {
        return List.of(key(1), key(1), key(2));
    }

    private static <T extends Crdt<D, C>, D extends Delta<D>, C> T upgraded(CrdtType<T, D, C> type, Consumer<T> fill) {
        T earlier = type.create(ReplicaContext.forOneObject());
        fill.accept(earlier);
        T later = type.create(ReplicaContext.forOneObject());
        later.join(NEW.decode(type.format(), OLD.encode(type.format(), earlier.state())));
        return later;
    }

    @Test
    void elementsOfSets_merge() {
        Set<After> both = Set.of(ONE, TWO);
        assertEquals(both, upgraded(AddWinsSet.type(), it -> it.addAll(keys())).value());
        assertEquals(
                both,
                upgraded(RemoveWinsSet.type(), it -> keys().forEach(it::add)).value());
        assertEquals(
                both,
                upgraded(LastWriterWinsSet.type(), it -> keys().forEach(it::add))
                        .value());
        assertEquals(
                both,
                upgraded(GrowOnlySet.type(), it -> keys().forEach(it::add)).value());
        assertEquals(
                both,
                upgraded(TwoPhaseSet.type(), it -> keys().forEach(it::add)).value());
        assertEquals(
                both,
                upgraded(Document.type(), it -> keys().forEach(it.at("f")::add))
                        .at("f")
                        .elements());
    }

    @Test
    void valuesOfMaps_mergeLikeConcurrentOnes() {
        var latest =
                upgraded(LastWriterWinsMap.type(), it -> List.of("a", "b").forEach(value -> it.put(key(1), value)));
        var multi = upgraded(MultiMap.type(), it -> List.of("a", "b").forEach(value -> it.put(key(1), value)));
        var nested = upgraded(
                ObservedRemoveMap.of(AddWinsSet.type()),
                it -> List.of("a", "b").forEach(value -> it.update(key(1), set -> set.add(value))));

        assertEquals(Map.of(ONE, "b"), latest.value());
        assertEquals(Map.of(ONE, Set.of("a", "b")), multi.value());
        assertEquals(Map.of(ONE, Set.of("a", "b")), nested.value());
    }

    @Test
    void thousandsOfCopies_becomeOneElement_whichOneRemovalRemoves() {
        AddWinsSet<Object> set = upgraded(AddWinsSet.type(), it -> {
            for (int copy = 0; copy < 3_000; copy++) {
                it.add(key(1));
            }
        });
        AddWinsSet<Object> peer = set.fork();
        assertEquals(Set.of(ONE), peer.value());

        peer.join(set.remove(ONE));
        assertEquals(Set.of(), peer.value());
    }

    @Test
    void countsOfOneReplica_areRefusedInsteadOfLost() {
        var refusal = assertThrows(
                CorruptDataException.class, () -> upgraded(CounterMap.type(), it -> keys().forEach(it::increment)));
        assertTrue(refusal.getMessage().contains("copy the entries to a new object"), refusal.getMessage());
    }
}
