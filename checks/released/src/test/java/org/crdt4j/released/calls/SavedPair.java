// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;

/** Plain objects that are saved, loaded, forked and merged from bytes. The bytes of their states are compared too. */
final class SavedPair implements Pair {
    private final VariedDice dice;
    private final CrdtType<?, ?, ?> type;
    private final List<String> callbacks;
    private final Codec codec;
    private final List<Mergeable<Crdt<?, ?>>> objects = new ArrayList<>();
    private final List<byte[]> backups = new ArrayList<>();

    SavedPair(VariedDice dice, CrdtType<?, ?, ?> type, List<String> callbacks) {
        this.dice = dice;
        this.type = type;
        this.callbacks = callbacks;
        codec = dice.oneIn(3) ? Bean.CODEC.compressed() : Bean.CODEC;
        objects.add(create(0));
        objects.add(create(1));
    }

    @SuppressWarnings("unchecked") // all objects have one type
    private Mergeable<Crdt<?, ?>> create(int side) {
        Object object = type.create(
                ReplicaContext.of(ReplicaId.of(side + 1L), new HybridClock(dice.clockOf(side)), dice::nanos));
        return (Mergeable<Crdt<?, ?>>) object;
    }

    @Override
    public Crdt<?, ?> object(int side) {
        return (Crdt<?, ?>) objects.get(side);
    }

    @Override
    public Object version(int side) {
        return objects.get(side).version();
    }

    @Override
    public void mergeInto(int side) {
        Mergeable<Crdt<?, ?>> receiver = objects.get(side);
        Mergeable<Crdt<?, ?>> sender = objects.get(1 - side);
        switch (dice.below(6)) {
            case 0 -> receiver.merge(sender.fork());
            case 1 -> merge(receiver, codec.saveSince(sender, receiver.version()));
            case 2 -> merge(receiver, codec.column(type, "table").merge(codec.save(receiver), codec.save(sender)));
            default -> merge(receiver, codec.save(sender));
        }
        Object value = object(side).value();
        if ((value instanceof Map<?, ?> map ? map.keySet() : value) instanceof Set<?> elements) {
            callbacks.add("order " + Shown.of(elements.iterator()));
        }
    }

    private void merge(Mergeable<?> receiver, byte[] saved) {
        callbacks.add("grew " + codec.mergeInto(receiver, saved));
    }

    @Override
    public void together(int side, Consumer<Object> calls) {
        object(side).inOneDelta(() -> calls.accept(object(side)));
    }

    @Override
    public List<?> maintain(int side) {
        byte[] saved = codec.save(objects.get(side));
        backups.add(saved);
        return switch (dice.below(6)) {
            case 0 -> List.of("load", codec.load(type, saved));
            case 1 -> List.of("merge a backup", codec.mergeInto(objects.get(side), dice.oneOf(backups)));
            case 2 ->
                List.of(
                        "merge cut bytes",
                        codec.mergeInto(
                                objects.get(1 - side), Arrays.copyOf(saved, dice.below(messageIn(saved).length))));
            case 3 -> {
                Mergeable<Crdt<?, ?>> restarted = create(side);
                merge(restarted, saved);
                objects.set(side, restarted);
                yield List.of("restart");
            }
            default -> List.of("save", copyOf(side));
        };
    }

    @Override
    public String copyOf(int side) {
        return HexFormat.of().formatHex(messageIn(codec.save(objects.get(side))));
    }

    /* Saved bytes and snapshots are a row without a writer, as wire-format.md describes it. */
    static byte[] messageIn(byte[] saved) {
        boolean hasClasses = (saved[1] & 4) != 0;
        int start = hasClasses ? 2 + Integer.BYTES + ByteBuffer.wrap(saved).getInt(2) : 2;
        return Arrays.copyOfRange(saved, start, saved.length - Integer.BYTES);
    }
}
