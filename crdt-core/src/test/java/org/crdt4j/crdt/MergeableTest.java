// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Logger;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.sketch.DistinctCount;
import org.junit.jupiter.api.Test;

class MergeableTest {

    private static final Codec CODEC = Codec.standard();
    private static final ReplicaId OWNER = ReplicaId.of(7);

    private static ReplicaContext node(long id) {
        return ReplicaContext.of(ReplicaId.of(id), new HybridClock(() -> Instant.ofEpochSecond(100)));
    }

    @Test
    void merge_fitsMapsAndStreams() {
        AddWinsSet<Integer> numbers =
                IntStream.range(0, 100).boxed().parallel().collect(AddWinsSet::new, AddWinsSet::add, AddWinsSet::merge);
        assertEquals(100, numbers.size());

        Map<String, PnCounter> stock = new HashMap<>();
        for (int amount : List.of(5, -2)) {
            var change = new PnCounter();
            change.increment(amount);
            stock.merge("tea", change, PnCounter::merge);
        }
        assertEquals(3, stock.get("tea").value());
    }

    @Test
    void saveSince_hasOnlyWhatThePeerLacks() {
        var dublin = new AddWinsSet<Integer>();
        IntStream.range(0, 1_000).forEach(dublin::add);
        var madrid = dublin.fork();
        dublin.add(-1);
        dublin.remove(5);
        byte[] lacking = CODEC.saveSince(dublin, madrid.version());
        assertTrue(lacking.length < 60);
        assertTrue(CODEC.mergeInto(madrid, lacking));
        assertFalse(CODEC.mergeInto(madrid, lacking));
        assertEquals(dublin, madrid);
    }

    @Test
    void otherTypes_areRefused() {
        byte[] counter = CODEC.save(new PnCounter());
        assertThrows(IncompatibleTypeException.class, () -> CODEC.load(AddWinsSet.type(), counter));
        assertThrows(IncompatibleTypeException.class, () -> CODEC.mergeInto(new GrowOnlyCounter(), counter));
        assertThrows(IncompatibleTypeException.class, () -> new DistinctCount(10).merge(new DistinctCount(11)));
    }

    @Test
    void namedIdentity_keepsTheStateSmall() {
        byte[] column = CODEC.save(new AddWinsSet<String>());
        for (int request = 0; request < 400; request++) {
            AddWinsSet<String> cart = CODEC.load(AddWinsSet.type(), column, OWNER);
            cart.add("tea");
            column = CODEC.save(cart);
        }
        assertTrue(column.length < 50);
    }

    @Test
    void manyIdentities_areLoggedOnce() {
        List<String> warnings = new ArrayList<>();
        Logger log = Logger.getLogger(Mergeable.class.getName());
        log.setFilter(entry -> !warnings.add(entry.getMessage()));
        try {
            var visits = new GrowOnlyCounter();
            for (int request = 0; request < 1_100; request++) {
                visits = visits.fork();
                visits.increment();
            }
            assertEquals(1_100, visits.value());
        } finally {
            log.setFilter(null);
        }
        assertEquals(1, warnings.size());
        assertTrue(warnings.get(0).contains("1000 replica IDs"));
        assertTrue(warnings.get(0).contains("codec.column"));
        assertTrue(warnings.get(0).contains("aggregateByKey"));
    }

    @Test
    void fork_keepsTheClockOfTheOriginal() {
        var prices = new LastWriterWinsMap<String, Integer>(node(1)).fork();
        prices.put("tea", 1);
        prices.put("tea", 2, Instant.ofEpochSecond(101));
        assertEquals(Map.of("tea", 2), prices.value());
    }

    @Test
    void copiesFromOneContext_useNoEventNumberTwice() {
        ReplicaContext context = node(1);
        var one = new AddWinsSet<String>(context);
        var other = new AddWinsSet<String>(context);
        one.add("tea");
        other.add("salt");
        assertEquals(one.version(), context.context().vector());
        assertEquals(Set.of("tea", "salt"), one.merge(other).value());
        assertEquals(one, new AddWinsSet<String>(context).merge(one));
    }

    @Test
    void emptiedMap_isEmpty_andKeepsItsTombstone() {
        var prices = new LastWriterWinsMap<String, Integer>();
        prices.put("tea", 1);
        prices.remove("tea");
        assertTrue(prices.isEmpty());
        assertFalse(prices.isStoreEmpty());
    }
}
