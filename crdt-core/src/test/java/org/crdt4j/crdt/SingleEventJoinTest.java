// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.BiFunction;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;

/** Compares the shortcuts for a delta of one event with the general join, which an observer forces. */
class SingleEventJoinTest {

    private static final int WRITERS = 3;
    private static final int KEYS = 6;

    private static ReplicaContext context(int replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH));
    }

    @Property(tries = 30)
    void addsJoinAsInGeneral(@ForAll long seed) {
        compare(seed, AddWinsSet.<Integer>type(), (set, random) -> {
            int element = random.nextInt(KEYS);
            return random.nextBoolean() ? set.add(element) : set.remove(element);
        });
    }

    @Property(tries = 30)
    void putsJoinAsInGeneral(@ForAll long seed) {
        compare(seed, LastWriterWinsMap.<Integer, Integer>type(), (map, random) -> {
            int key = random.nextInt(KEYS);
            return random.nextInt(4) > 0 ? map.put(key, random.nextInt()) : map.remove(key);
        });
    }

    /* Deltas arrive in order, late, repeatedly or never. One receiver gets them as they were made, one as they are decoded. */
    private static <T extends CausalCrdt<S, C>, S extends DotStore<S>, C> void compare(
            long seed, CausalType<T, S, C> type, BiFunction<T, SplittableRandom, Causal<S>> mutator) {
        SplittableRandom random = new SplittableRandom(seed);
        Codec codec = Codec.standard();
        List<T> writers = new ArrayList<>();
        for (int writer = 0; writer < WRITERS; writer++) {
            writers.add(type.create(context(writer)));
        }
        T direct = type.create(context(WRITERS));
        T decoding = type.create(context(WRITERS));
        T observed = type.create(context(WRITERS));
        observed.observe(change -> {});
        List<Causal<S>> deltas = new ArrayList<>();
        for (int step = 0; step < 60; step++) {
            deltas.add(mutator.apply(writers.get(random.nextInt(WRITERS)), random));
            writers.get(random.nextInt(WRITERS))
                    .join(writers.get(random.nextInt(WRITERS)).state());
            Causal<S> delta = deltas.get(random.nextInt(3) > 0 ? step : random.nextInt(deltas.size()));

            boolean grew = direct.join(delta);

            assertEquals(observed.join(delta), grew);
            assertEquals(grew, decoding.join(codec.decode(type, codec.encode(type, withContext(delta)))));
            if (step % 10 == 9) { // not more often: after state(), the next join has to copy, and takes no shortcut
                assertEquals(observed.state(), direct.state());
                assertEquals(observed.state(), decoding.state());
            }
        }
    }

    /* encoding creates the context of a delta, after which the shortcut would not apply to it again */
    private static <S extends DotStore<S>> Causal<S> withContext(Causal<S> delta) {
        return delta.isAboutItsStore() ? new Causal<>(delta.store(), CausalContext.ofDelta(delta.store())) : delta;
    }

    @Test
    void anAddThatWasSeenBeyondTheContextIsNotNew() {
        AddWinsSet<String> sender = new AddWinsSet<>(context(1));
        AddWinsSet<String> receiver = new AddWinsSet<>(seeing(VersionVector.of(ReplicaId.of(1), 1)));
        receiver.add("own");

        receiver.join(sender.add("removed long ago"));
        receiver.join(sender.add("new"));

        assertFalse(receiver.contains("removed long ago"));
        assertTrue(receiver.contains("new"));
    }

    private static ReplicaContext seeing(VersionVector version) {
        MutableCausalContext context = new MutableCausalContext();
        return new ReplicaContext() {
            @Override
            public ReplicaId replica() {
                return ReplicaId.of(2);
            }

            @Override
            public MutableCausalContext context() {
                return context;
            }

            @Override
            public DotCover seen() {
                return context.or(version);
            }

            @Override
            public HybridTimestamp nextTimestamp(HybridTimestamp seen) {
                return seen.next();
            }
        };
    }

    @Test
    void overwrite_isTakenInPlace_onlyAfterTheWriteThatItReplaces() {
        LastWriterWinsMap<String, Integer> writer = new LastWriterWinsMap<>(context(1));
        var first = writer.put("k", 1).store();
        var second = writer.put("k", 2).store();
        DotStore.Owner owner = new DotStore.Owner();
        var table = first.bottom().ownedBy(owner);
        MutableCausalContext seen = new MutableCausalContext();

        assertFalse(table.take(second, seen, owner));
        assertFalse(table.take(writer.state().store(), seen, owner));
        assertTrue(table.take(first, seen, owner));
        assertTrue(table.take(second, seen, owner));

        assertEquals(writer.state(), new Causal<>(table, seen.snapshot()));
    }

    @Test
    void add_isTakenInPlace_ifItsSenderSawThePresentOne() {
        ReplicaId writer = ReplicaId.of(1);
        DotStore.Owner owner = new DotStore.Owner();
        DotMap<String, DotSet> table = DotMap.<String, DotSet>empty().ownedBy(owner);

        assertTrue(table.take(DotMap.touching("k", writer, 1), DotCover.NONE, DotCover.NONE, owner));
        assertFalse(table.take(DotMap.touching("k", writer, 2), DotCover.NONE, DotCover.NONE, owner));
        assertTrue(table.take(DotMap.touching("k", writer, 2), DotCover.NONE, CausalContext.of(writer, 1), owner));

        assertEquals(DotSet.of(writer, 2), table.get("k"));
    }
}
