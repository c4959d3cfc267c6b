// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.map.LastWriterWinsMap;
import org.junit.jupiter.api.Test;

/** A small delta is encoded without its context being created, and has the same bytes. */
class SmallContextTest {

    private static <S extends DotStore<S>> void assertSameBytes(CausalType<?, S, ?> type, Causal<S> delta) {
        byte[] direct = Codec.standard().encode(type, delta);
        assertArrayEquals(Codec.standard().encode(type, new Causal<>(delta.store(), delta.context())), direct);
    }

    @Test
    void increments_atEachDistanceFromTheFirst() {
        ResettableCounter counter = new ResettableCounter(ReplicaId.of(1));
        for (int event = 0; event < 200; event++) {
            assertSameBytes(ResettableCounter.type(), counter.increment());
        }
    }

    @Test
    void puts_overOwnWritesAndThoseOfOthers() {
        LastWriterWinsMap<Integer, Integer> map = new LastWriterWinsMap<>(ReplicaId.of(1));
        for (int key : new int[] {1, 1, 2, 1, 3, 4, 2}) {
            assertSameBytes(LastWriterWinsMap.type(), map.put(key, key));
        }
        assertSameBytes(LastWriterWinsMap.type(), map.fork(ReplicaId.of(2)).put(1, 0));
    }
}
