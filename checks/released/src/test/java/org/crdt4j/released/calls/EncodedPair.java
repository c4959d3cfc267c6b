// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.op.CausalDelivery;
import org.crdt4j.op.OpReplica;

/** Operation-based objects that exchange bytes: snapshots, and operations that arrive late, twice and in any order. */
final class EncodedPair<T extends OpCrdt<O, S, ?>, O, S extends Delta<S>> implements Pair {
    private final VariedDice dice;
    private final OpType<T, O, S> type;
    private final List<String> callbacks;
    private final List<OpReplica<T, O>> replicas = new ArrayList<>();
    private final List<List<byte[]>> unsent = List.of(new ArrayList<>(), new ArrayList<>());
    private long identities;

    EncodedPair(VariedDice dice, OpType<T, O, S> type, List<String> callbacks) {
        this.dice = dice;
        this.type = type;
        this.callbacks = callbacks;
        for (int side = 0; side < 2; side++) {
            replicas.add(new OpReplica<>(type, Bean.CODEC, newDelivery(side)));
        }
    }

    private CausalDelivery<O> newDelivery(int side) {
        return new CausalDelivery<>(ReplicaId.of(++identities), new HybridClock(dice.clockOf(side)));
    }

    @Override
    public Object object(int side) {
        return replicas.get(side);
    }

    @Override
    public Object version(int side) {
        return replicas.get(side).delivered();
    }

    @Override
    @SuppressWarnings("unchecked") // the replica of that side has made the operation
    public void send(int side, Tagged<?> operation) {
        byte[] message = replicas.get(side).encode((Tagged<O>) operation);
        callbacks.add("encoded " + HexFormat.of().formatHex(message));
        unsent.get(side).add(message);
    }

    @Override
    public void mergeInto(int side) {
        List<byte[]> messages = unsent.get(1 - side);
        while (!messages.isEmpty() && !dice.oneIn(12)) {
            int index = dice.below(messages.size());
            byte[] message = dice.oneIn(6) ? messages.get(index) : messages.remove(index);
            callbacks.add("received " + replicas.get(side).receiveEncoded(message));
        }
    }

    @Override
    public List<?> maintain(int side) {
        byte[] snapshot = replicas.get(side).snapshot();
        if (dice.oneIn(2)) {
            return List.of("join", replicas.get(1 - side).join(snapshot));
        }
        replicas.set(side, OpReplica.restore(type, Bean.CODEC, snapshot, newDelivery(side)));
        return List.of("restore");
    }
}
