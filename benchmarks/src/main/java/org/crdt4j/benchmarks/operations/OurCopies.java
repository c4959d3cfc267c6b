// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import java.util.function.BiFunction;
import java.util.function.Function;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;

/** Two {@link OpReplica}s, which also check each operation for duplicates and for causal order. */
final class OurCopies<T extends OpCrdt<O, ?, ?>, O> implements Copies {
    private final OpReplica<T, O> sender;
    private final OpReplica<T, O> receiver;
    private final BiFunction<T, String, O> prepare;
    private final Function<T, Object> read;

    private OurCopies(OpType<T, O, ?> type, BiFunction<T, String, O> prepare, Function<T, Object> read) {
        sender = new OpReplica<>(type);
        receiver = new OpReplica<>(type);
        this.prepare = prepare;
        this.read = read;
    }

    static Copies counter() {
        return new OurCopies<>(OpPnCounter.type(), (counter, key) -> counter.increment(), OpPnCounter::value);
    }

    static Copies set() {
        return new OurCopies<>(OpAddWinsSet.<String>type(), OpAddWinsSet::add, OpAddWinsSet::value);
    }

    static Copies map() {
        return new OurCopies<>(
                OpLastWriterWinsMap.<String, String>type(),
                (map, key) -> map.put(key, key),
                OpLastWriterWinsMap::value);
    }

    @Override
    public Tagged<O> update(String key) {
        return sender.update(object -> prepare.apply(object, key));
    }

    @Override
    public Object send(String key) {
        return sender.encode(update(key));
    }

    @Override
    public void receive(Object message) {
        receiver.receiveEncoded((byte[]) message);
    }

    @Override
    public Object received() {
        return read.apply(receiver.object());
    }
}
