// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Stream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CountStore.Entry;

/** Merges the stores of two counters that have diverged, see {@link CountStore#united}. */
final class CountUnion {

    private CountUnion() {}

    static CountStore of(CountStore store, CountStore other, RepairDots events) {
        NavigableMap<ReplicaId, Entry> mine = byOrigin(store);
        NavigableMap<ReplicaId, Entry> theirs = byOrigin(other);
        List<Entry> differing = new ArrayList<>();
        CountStore united = CountStore.empty();
        Set<ReplicaId> origins = new TreeSet<>(mine.keySet());
        origins.addAll(theirs.keySet());
        for (ReplicaId origin : origins) {
            Entry here = mine.get(origin);
            Entry there = theirs.get(origin);
            boolean isZero = (here == null || here.isZero()) && (there == null || there.isZero());
            if (isZero || Objects.equals(here, there)) {
                continue;
            }
            if (here != null && there != null && isOneCount(here, there)) {
                Entry joined = here.join(there);
                events.replace(CountStore.of(joined));
                united = united.with(joined);
                mine.put(origin, joined);
            } else {
                Stream.of(here, there).filter(Objects::nonNull).forEach(differing::add);
                mine.remove(origin);
            }
        }
        if (differing.isEmpty()) {
            if (!united.isEmpty()) {
                events.next(); // like any reset
            }
            return united;
        }
        Dot dot = events.next();
        Entry own = mine.get(dot.replica());
        BigInteger sum = BigInteger.valueOf(own == null ? 0 : own.total());
        for (Entry entry : differing) {
            events.replace(CountStore.of(entry));
            sum = sum.add(BigInteger.valueOf(entry.total())).subtract(BigInteger.valueOf(entry.resetTotal()));
        }
        long total = sum.bitLength() < Long.SIZE ? sum.longValue() : sum.signum() > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        CountStore summed = CountStore.of(
                own == null
                        ? new Entry(dot.replica(), dot.counter(), dot.counter(), total, 0, 0)
                        : new Entry(
                                own.origin(), own.birth(), dot.counter(), total, own.resetEvent(), own.resetTotal()));
        events.replace(summed); // the context of the delta also needs the dot with which the own entry began
        return united.with(summed.entry(0));
    }

    /* Entries with the same upper mark are one count, of which one side has dropped a reset. It stays in its place and only gets the reset
     * again, so any number of replicas may repair it at once. */
    private static boolean isOneCount(Entry here, Entry there) {
        return here.birth() == there.birth() && here.event() == there.event() && here.total() == there.total();
    }

    private static NavigableMap<ReplicaId, Entry> byOrigin(CountStore store) {
        NavigableMap<ReplicaId, Entry> sorted = new TreeMap<>();
        store.entries().forEach(entry -> sorted.put(entry.origin(), entry));
        return sorted;
    }
}
