// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.fuzz;

import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.document.Document;
import org.crdt4j.error.CrdtException;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.LastWriterWinsSet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;

/** Loads a saved object, and then reads, merges and saves it. The first byte of an input selects the type. */
public final class SavedObjectTarget {

    private static final Codec CODEC = Codec.standard();

    /* The saved object, its copies, and their bytes. */
    private static final long ALLOCATED_A_BYTE = 4_000;

    private static final List<Kind<?>> KINDS = List.of(
            new Kind<>(GrowOnlyCounter.type(), (it, n) -> it.increment(n)),
            new Kind<>(PnCounter.type(), (it, n) -> it.decrement(n)),
            new Kind<>(ResettableCounter.type(), (it, n) -> {
                if (n == 3) {
                    it.reset();
                }
                it.increment(n);
            }),
            new Kind<>(BoundedCounter.type(), (it, n) -> {
                it.increment(n);
                it.decrement();
            }),
            new Kind<>(CounterMap.<Integer>type(), (it, n) -> {
                it.increment(n);
                it.remove(n - 2);
            }),
            new Kind<>(EnableWinsFlag.type(), (it, n) -> it.enable()),
            new Kind<>(GrowOnlySet.<Integer>type(), (it, n) -> it.add(n)),
            new Kind<>(TwoPhaseSet.<Integer>type(), (it, n) -> {
                it.add(n);
                it.add(-n);
                it.remove(-n);
            }),
            new Kind<>(AddWinsSet.<String>type(), (it, n) -> {
                it.add("e" + n);
                it.remove("e" + (n - 2));
            }),
            new Kind<>(RemoveWinsSet.<Integer>type(), (it, n) -> {
                it.add(n);
                it.remove(n - 2);
            }),
            new Kind<>(LastWriterWinsSet.<Integer>type(), (it, n) -> {
                it.add(n);
                it.remove(n - 2);
            }),
            new Kind<>(LastWriterWinsRegister.<Integer>type(), (it, n) -> it.assign(n)),
            new Kind<>(MultiValueRegister.<Integer>type(), (it, n) -> it.assign(n)),
            new Kind<>(LastWriterWinsMap.<String, String>type(), (it, n) -> {
                it.put("k" + n, "v");
                it.remove("k" + (n - 2));
            }),
            new Kind<>(MultiMap.<Integer, Integer>type(), (it, n) -> it.put(n % 2, n)),
            new Kind<>(ExpiringMap.<Integer, Integer>type(), (it, n) -> it.put(n, n, Duration.ofDays(1))),
            new Kind<>(CausalLog.<Integer>type(), (it, n) -> it.append(n)),
            new Kind<>(Text.type(), (it, n) -> {
                it.append("abc");
                it.delete(1, 2);
            }),
            new Kind<>(ObservedRemoveMap.of(Text.type()), (it, n) -> it.update(n % 2, text -> text.append("ab"))),
            new Kind<>(Document.type(), (it, n) -> {
                it.at("count").increment(n);
                it.at("tags").add(n);
            }));

    private record Kind<T extends Crdt<?, ?> & Mergeable<T>>(CrdtType<T, ?, ?> type, ObjIntConsumer<T> change) {

        T written(int replica, int... numbers) {
            HybridClock clock = new HybridClock(() -> Instant.ofEpochSecond(100));
            T object = type.create(ReplicaContext.of(ReplicaId.of(replica), clock, () -> 0));
            Arrays.stream(numbers).forEach(number -> change.accept(object, number));
            return object;
        }

        /* A checksum would keep almost every mutation from the decoder, so this is the bare state, which load takes too. */
        byte[] saved() {
            return bare(type, CODEC.save(written(1, 1, 2, 3, 4).merge(written(2, 5, 6))));
        }

        private static <D extends Delta<D>> byte[] bare(CrdtType<?, D, ?> type, byte[] saved) {
            return CODEC.encode(type, CODEC.decode(type, saved));
        }

        void use(byte[] saved) {
            T loaded;
            try {
                loaded = CODEC.load(type, saved);
            } catch (CrdtException refusal) {
                // A refusal has a reason; any other exception is a finding.
                return;
            }
            read(loaded);
            T earlier = CODEC.load(type, CODEC.save(written(1, 1, 2)));
            T receiver = earlier.fork();
            CODEC.mergeInto(receiver, saved);
            for (T merged : List.of(receiver, loaded.merge(earlier))) {
                read(merged);
                read(CODEC.load(type, CODEC.save(merged)));
            }
        }

        private void read(T object) {
            object.checkInvariants();
            try {
                object.value();
            } catch (ArithmeticException beyondLong) {
                if (!type.name().contains("counter")) {
                    throw beyondLong;
                }
            }
        }
    }

    private SavedObjectTarget() {}

    /** Called by the fuzzer. */
    public static void fuzzerTestOneInput(byte[] input) {
        if (input.length > 0) {
            Kind<?> kind = KINDS.get(Byte.toUnsignedInt(input[0]) % KINDS.size());
            byte[] saved = Arrays.copyOfRange(input, 1, input.length);
            Allocation.bounded(saved, ALLOCATED_A_BYTE * Allocation.expansion(saved), () -> kind.use(saved));
        }
    }

    /** Returns valid inputs to start with. */
    static List<byte[]> seeds() {
        return IntStream.range(0, KINDS.size())
                .mapToObj(SavedObjectTarget::seed)
                .toList();
    }

    private static byte[] seed(int kind) {
        byte[] saved = KINDS.get(kind).saved();
        byte[] input = new byte[1 + saved.length];
        input[0] = (byte) kind;
        System.arraycopy(saved, 0, input, 1, saved.length);
        return input;
    }
}
