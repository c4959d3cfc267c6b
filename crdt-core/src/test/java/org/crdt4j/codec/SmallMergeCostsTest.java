// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.document.Document;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** A named identity adds no cost to a small merge, even if that merge touches the first change of the object. */
class SmallMergeCostsTest {

    private static final Codec CODEC = Codec.standard();
    private static final int SIZE = 2_000;

    private static <T extends Crdt<D, C> & Mergeable<T>, D extends Delta<D>, C> void check(
            CrdtType<T, D, C> type, ObjIntConsumer<T> add, Consumer<T> changeFirst) {
        T named = CODEC.create(type).fork(ReplicaId.of(1));
        IntStream.range(0, SIZE).forEach(number -> add.accept(named, number));
        var earlier = named.version();
        byte[] echo = CODEC.encode(type, named.inOneDelta(() -> changeFirst.accept(named)));
        add.accept(named, SIZE);
        T unnamed = named.fork();
        for (byte[] small :
                List.of(echo, CODEC.saveSince(unnamed, named.version()), CODEC.saveSince(unnamed, earlier))) {
            long unchecked = Allocation.of(10_000, () -> CODEC.mergeInto(unnamed, small));
            Allocation.assertAtMost(
                    unchecked + 10_000, () -> CODEC.mergeInto(named, small), small.length + " bytes of " + type.name());
        }
    }

    @Test
    void set() {
        check(AddWinsSet.<Integer>type(), AddWinsSet::add, set -> set.remove(0));
    }

    @Test
    void map() {
        check(LastWriterWinsMap.<Integer, Integer>type(), (map, key) -> map.put(key, 1), map -> map.put(0, 2));
    }

    @Test
    void counts() {
        check(CounterMap.<Integer>type(), (map, key) -> map.increment(key), map -> map.increment(0));
        check(CounterMap.<Integer>type(), (map, key) -> map.increment(key), map -> map.remove(0));
    }

    @Test
    void document() {
        check(
                Document.type(),
                (it, key) -> it.at("field " + key).assign(1),
                it -> it.at("field 0").assign(2));
    }

    @Test
    void text() {
        check(Text.type(), (text, number) -> text.insert(0, "a"), text -> text.delete(SIZE - 1, SIZE));
    }
}
