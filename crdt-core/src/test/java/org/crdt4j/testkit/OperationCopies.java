// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.function.BiFunction;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.op.OpReplica;

/** Operation-based replicas that perform the actions of a history. They fork and store through snapshots, and send operations as deltas. */
final class OperationCopies<T extends OpCrdt<P, S, ?>, P, S extends Delta<S>, O> implements CopiesModel.Copies<O> {
    private final HybridClock clock = new HybridClock(() -> Instant.ofEpochSecond(100));
    private final OpType<T, P, S> type;
    private final BiFunction<T, O, P> prepare;
    private final List<OpReplica<T, P>> copies = new ArrayList<>();
    private final List<Tagged<P>> sent = new ArrayList<>();
    private int names;

    OperationCopies(OpType<T, P, S> type, BiFunction<T, O, P> prepare) {
        this.type = type;
        this.prepare = prepare;
        for (int copy = 0; copy < CopyAction.COPIES; copy++) {
            copies.add(new OpReplica<>(type, Codec.standard(), new CausalDelivery<>(ReplicaId.of(++names), clock)));
        }
    }

    @Override
    public void change(int copy, O operation) {
        sent.add(copies.get(copy).update(object -> prepare.apply(object, operation)));
    }

    @Override
    public void perform(CopyAction action, BitSet lacking) {
        OpReplica<T, P> copy = copies.get(action.copy());
        if (action instanceof CopyAction.Fork fork) {
            copies.set(action.copy(), restored(copies.get(fork.from()), ReplicaId.of(++names)));
        } else if (action instanceof CopyAction.Store store) {
            boolean isNew = store.storing() == CopyAction.Storing.SAVE;
            copies.set(action.copy(), restored(copy, isNew ? ReplicaId.of(++names) : copy.replica()));
        } else if (action instanceof CopyAction.Merge merge) {
            merge(
                    copy,
                    copies.get(merge.from()),
                    merge.route(),
                    lacking.stream().mapToObj(sent::get).toList());
        } else {
            copy.object().observe(change -> {});
        }
        copies.get(action.copy()).checkInvariants();
    }

    private OpReplica<T, P> restored(OpReplica<T, P> original, ReplicaId replicaId) {
        return OpReplica.restore(type, Codec.standard(), original.snapshot(), new CausalDelivery<>(replicaId, clock));
    }

    private void merge(OpReplica<T, P> copy, OpReplica<T, P> from, CopyAction.Route route, List<Tagged<P>> lacking) {
        switch (route) {
            case OBJECT -> lacking.forEach(copy::receive);
            case SAVED, SAVED_SINCE -> assertEquals(!lacking.isEmpty(), copy.join(from.snapshot()));
            case DELTAS -> {
                for (int index = lacking.size() - 1; index >= 0; index--) {
                    copy.receiveEncoded(from.encode(lacking.get(index)));
                }
            }
            case JOINED_DELTAS -> { // the operations arrive both before and after a snapshot that has them
                lacking.stream().skip(1).forEach(copy::receive);
                copy.join(from.snapshot());
                lacking.forEach(copy::receive);
            }
        }
    }

    @Override
    public Object checkedValue(int copy, BitSet seen) {
        assertEquals(0, copies.get(copy).pending());
        return copies.get(copy).object().value();
    }
}
