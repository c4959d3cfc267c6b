// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.JoinScope;
import org.crdt4j.causality.Reissue;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.internal.BinarySearch;
import org.jspecify.annotations.Nullable;

/**
 * The dot store of a counter that can be reset: for each replica its running total, and the total up to which it was reset. Immutable.
 *
 * <p>The join takes the later one of each of the two marks of a replica; an entry that one side has seen and no longer has is removed.
 */
public final class CountStore implements DotStore<CountStore> {

    /* A replica counts alone, one event after another, so "its running total at its event n" is one number, the same at all replicas. Both
     * marks of an entry are such (event, total) pairs; the later one has the higher event. A reset moves the lower mark up to the upper
     * mark that it observed; concurrent increments lie above it. So resets add no cost to increments, and a concurrent increment cannot
     * restore what the reset cancelled.
     *
     * An entry whose marks are equal counts 0. Its own replica may drop it immediately, since only that replica moves the upper mark. Other
     * replicas must wait until the reset is stable: until then the replica may still send an upper mark with an older lower one. A replica
     * without an entry starts a new one; its birth is later and overrules everything that is left of older entries.
     *
     * Events between birth and upper mark are in contexts although they were not removed: later increments replaced them. So an entry
     * counts as removed only for a side that has seen both its birth and its upper mark and no longer has it. */

    private static final CountStore EMPTY = new CountStore(List.of());

    /**
     * The marks of one replica.
     *
     * @param origin the replica
     * @param birth the event that started this entry
     * @param event its latest increment or decrement
     * @param total the replica's running total at that event
     * @param resetEvent the event up to which it was reset; 0 if never
     * @param resetTotal the replica's running total at that event
     */
    public record Entry(ReplicaId origin, long birth, long event, long total, long resetEvent, long resetTotal) {

        /**
         * Refuses null and events in the wrong order.
         *
         * @param origin the replica
         * @param birth the event that started this entry
         * @param event its latest increment or decrement
         * @param total the replica's running total at that event
         * @param resetEvent the event up to which it was reset; 0 if never
         * @param resetTotal the replica's running total at that event
         */
        public Entry {
            Objects.requireNonNull(origin, "origin");
            boolean resetFits = resetEvent == 0
                    ? resetTotal == 0
                    : birth <= resetEvent && (resetEvent < event || (resetEvent == event && resetTotal == total));
            if (birth < 1 || birth > event || !resetFits) {
                throw new IllegalArgumentException(
                        "no entry of a counter: events " + birth + " to " + event + ", reset at " + resetEvent);
            }
        }

        /* returns the entry after another increment */
        Entry counted(long newEvent, long amount) {
            return new Entry(origin, birth, newEvent, Math.addExact(total, amount), resetEvent, resetTotal);
        }

        Entry reset() {
            return isZero() ? this : new Entry(origin, birth, event, total, event, total);
        }

        Entry join(Entry other) {
            if (birth != other.birth) {
                return birth > other.birth ? this : other;
            }
            boolean isUpper = event != other.event ? event > other.event : total >= other.total;
            boolean isLower =
                    resetEvent != other.resetEvent ? resetEvent > other.resetEvent : resetTotal >= other.resetTotal;
            Entry upper = isUpper ? this : other;
            Entry lower = isLower ? this : other;
            if (upper == lower) {
                return upper;
            }
            /* One event has two totals only if two replicas use the same identity; even then a join must not fail halfway. */
            long joined = upper.event == lower.resetEvent ? lower.resetTotal : upper.total;
            return new Entry(origin, birth, upper.event, joined, lower.resetEvent, lower.resetTotal);
        }

        boolean isZero() {
            return event == resetEvent;
        }

        /** Returns the dots of the entry. */
        CausalContext context() {
            return event == birth ? CausalContext.of(origin, event) : CausalContext.of(origin, birth, origin, event);
        }

        boolean isSeenBy(DotCover cover) {
            return cover.covers(origin, birth) && cover.covers(origin, event);
        }
    }

    private final List<Entry> entries;

    private CountStore(List<Entry> entries) {
        this.entries = entries;
    }

    /**
     * Returns the empty store.
     *
     * @return the empty store
     */
    public static CountStore empty() {
        return EMPTY;
    }

    /**
     * Returns a store of one entry.
     *
     * @param entry the entry
     * @return the store
     */
    public static CountStore of(Entry entry) {
        return new CountStore(List.of(entry));
    }

    /**
     * Returns the entries.
     *
     * @return one entry for each replica, replicas ascending
     */
    public List<Entry> entries() {
        return entries;
    }

    /**
     * Returns the sum of all entries.
     *
     * @return everything that was counted and not reset
     */
    public BigInteger sum() {
        if (entries.size() == 1 && entries.get(0).resetTotal == 0) {
            return BigInteger.valueOf(entries.get(0).total);
        }
        BigInteger sum = BigInteger.ZERO;
        for (Entry entry : entries) {
            sum = sum.add(BigInteger.valueOf(entry.total)).subtract(BigInteger.valueOf(entry.resetTotal));
        }
        return sum;
    }

    boolean isZero() {
        return entries.stream().allMatch(Entry::isZero);
    }

    /**
     * Creates the event of an increment or decrement.
     *
     * @param surroundings the context of the counter's replica
     * @param amount the number to add; negative to subtract
     * @return the replica's new entry
     * @throws ArithmeticException if the running total would not fit into a {@code long}; then no event was created
     */
    Entry step(ReplicaContext surroundings, long amount) {
        int index = indexOf(surroundings.replica());
        Entry last = index < 0 ? null : entries.get(index);
        if (last != null) {
            Math.addExact(last.total, amount);
        }
        Dot dot = surroundings.nextDot();
        return last == null
                ? new Entry(dot.replica(), dot.counter(), dot.counter(), amount, 0, 0)
                : last.counted(dot.counter(), amount);
    }

    /**
     * Returns a store in which an entry replaces the previous one of its replica.
     *
     * @param entry the entry
     * @return the changed store
     */
    public CountStore with(Entry entry) {
        if (entries.size() == 1 && entries.get(0).origin.equals(entry.origin)) {
            return of(entry);
        }
        int index = indexOf(entry.origin);
        List<Entry> changed = new ArrayList<>(entries);
        if (index < 0) {
            changed.add(-1 - index, entry);
        } else {
            changed.set(index, entry);
        }
        return new CountStore(List.copyOf(changed));
    }

    /* returns the index of a replica's entry, or -1 - insertion point */
    private int indexOf(ReplicaId origin) {
        return BinarySearch.indexOf(entries, entry -> entry.origin, origin);
    }

    private NavigableMap<ReplicaId, Entry> byOrigin() {
        NavigableMap<ReplicaId, Entry> sorted = new TreeMap<>();
        entries.forEach(entry -> sorted.put(entry.origin, entry));
        return sorted;
    }

    @Override
    public boolean isEmpty() {
        return entries.isEmpty();
    }

    @Override
    public CountStore bottom() {
        return EMPTY;
    }

    @Override
    public CountStore self() {
        return this;
    }

    @Override
    public void forEachDot(DotConsumer action) {
        for (Entry entry : entries) {
            action.accept(entry.origin, entry.birth);
            if (entry.event > entry.birth) {
                action.accept(entry.origin, entry.event);
            }
        }
    }

    /* Both marks matter. Entries that were reset to 0 are left out, since other replicas may have dropped them. */
    void forEachVisibleDot(DotConsumer action) {
        for (Entry entry : entries) {
            if (!entry.isZero()) {
                action.accept(entry.origin, entry.event);
                action.accept(entry.origin, -1 - entry.resetEvent);
            }
        }
    }

    @Override
    public CountStore join(CountStore other, JoinScope scope) {
        if (this == other) {
            return this;
        }
        Entry[] joined = new Entry[entries.size() + other.entries.size()];
        int size = 0;
        boolean changed = false;
        int at = 0;
        int theirs = 0;
        while (at < entries.size() || theirs < other.entries.size()) {
            Entry mine = at < entries.size() ? entries.get(at) : null;
            Entry their = theirs < other.entries.size() ? other.entries.get(theirs) : null;
            int order = mine == null ? 1 : their == null ? -1 : mine.origin.compareTo(their.origin);
            Entry kept = join(order > 0 ? null : mine, order < 0 ? null : their, scope);
            if (kept != null) {
                joined[size++] = kept;
            }
            changed |= !Objects.equals(kept, order > 0 ? null : mine);
            at += order <= 0 ? 1 : 0;
            theirs += order >= 0 ? 1 : 0;
        }
        if (!changed) {
            return this;
        }
        scope.markChanged();
        return of(joined, size);
    }

    /* most counters have one or two entries, whose lists need no array */
    private static CountStore of(Entry[] entries, int size) {
        return switch (size) {
            case 0 -> EMPTY;
            case 1 -> of(entries[0]);
            case 2 -> new CountStore(List.of(entries[0], entries[1]));
            default -> new CountStore(List.of(size == entries.length ? entries : Arrays.copyOf(entries, size)));
        };
    }

    /* returns the joined entry of one replica, null if it is removed; at least one side has an entry */
    private static @Nullable Entry join(@Nullable Entry mine, @Nullable Entry their, JoinScope scope) {
        if (mine == null) {
            return their == null || their.isSeenBy(scope.mine()) ? null : their;
        }
        if (their == null) {
            return mine.isSeenBy(scope.theirs()) ? null : mine;
        }
        return mine.join(their);
    }

    /**
     * If both sides have different entries for a replica, both totals count: the identity was used twice, and each use has counted
     * separately. The totals are added to the entry of the replica that merges the stores; if the sum does not fit into a {@code long}, the nearest value that does is taken.
     */
    @Override
    public CountStore united(CountStore other, Reissue events) {
        NavigableMap<ReplicaId, Entry> mine = byOrigin();
        NavigableMap<ReplicaId, Entry> theirs = other.byOrigin();
        List<Entry> differing = new ArrayList<>();
        Set<ReplicaId> origins = new TreeSet<>(mine.keySet());
        origins.addAll(theirs.keySet());
        for (ReplicaId origin : origins) {
            Entry here = mine.get(origin);
            Entry there = theirs.get(origin);
            boolean isZero = (here == null || here.isZero()) && (there == null || there.isZero());
            if (!isZero && !Objects.equals(here, there)) {
                if (here != null) {
                    differing.add(here);
                }
                if (there != null) {
                    differing.add(there);
                }
                mine.remove(origin);
            }
        }
        if (differing.isEmpty()) {
            return EMPTY;
        }
        Dot dot = events.next();
        Entry own = mine.get(dot.replica());
        BigInteger sum = BigInteger.valueOf(own == null ? 0 : own.total);
        for (Entry entry : differing) {
            events.replace(of(entry));
            sum = sum.add(BigInteger.valueOf(entry.total)).subtract(BigInteger.valueOf(entry.resetTotal));
        }
        long total = sum.bitLength() < Long.SIZE ? sum.longValue() : sum.signum() > 0 ? Long.MAX_VALUE : Long.MIN_VALUE;
        return of(
                own == null
                        ? new Entry(dot.replica(), dot.counter(), dot.counter(), total, 0, 0)
                        : new Entry(own.origin, own.birth, dot.counter(), total, own.resetEvent, own.resetTotal));
    }

    /** Always includes entries that were reset, since a reset has no dot that shows whether the peer has it. */
    @Override
    public CountStore since(DotCover seen) {
        return keeping(entries.stream()
                .filter(entry -> entry.resetEvent > 0 || !seen.covers(entry.origin, entry.event))
                .toList());
    }

    @Override
    public CountStore within(DotCover window) {
        return keeping(entries.stream()
                .filter(entry -> window.covers(entry.origin, entry.event))
                .toList());
    }

    private CountStore keeping(List<Entry> kept) {
        if (kept.size() == entries.size()) {
            return this;
        }
        return kept.isEmpty() ? EMPTY : new CountStore(kept);
    }

    /** Returns the entries, each reset to its current total. */
    @Override
    public CountStore removed() {
        return entries.isEmpty()
                ? EMPTY
                : new CountStore(entries.stream().map(Entry::reset).toList());
    }

    @Override
    public CountStore removal() {
        return withoutZeros(origin -> true).removed();
    }

    /**
     * Returns this store without entries that count 0.
     *
     * @param test selects the replicas whose entries may be dropped
     * @return the remaining store; this object if nothing was dropped
     */
    CountStore withoutZeros(Predicate<ReplicaId> test) {
        return keeping(entries.stream()
                .filter(entry -> !(entry.isZero() && test.test(entry.origin)))
                .toList());
    }

    /* A reset has a dot, but the mark does not contain it. So a reset is only known to be stable if all events seen here are. */
    static Predicate<ReplicaId> droppable(ReplicaContext surroundings, VersionVector stable) {
        boolean allStable =
                CausalContext.of(stable).covers(surroundings.context().snapshot());
        return origin -> allStable || origin.equals(surroundings.replica());
    }

    /**
     * Returns the format of these stores.
     *
     * @return the format
     */
    public static WireFormat<CountStore> format() {
        return new WireFormat<>() {
            @Override
            public void write(CountStore store, WireOutput out) {
                out.writeSize(store.entries.size());
                for (Entry entry : store.entries) {
                    out.writeDot(entry.origin, entry.event);
                    out.writeSigned(entry.total);
                    out.writeCount(entry.event - entry.birth);
                    out.writeCount(entry.resetEvent == 0 ? 0 : entry.event - entry.resetEvent + 1);
                    if (entry.resetEvent != 0 && !entry.isZero()) {
                        out.writeSigned(entry.resetTotal);
                    }
                }
            }

            @Override
            public CountStore read(WireInput in) {
                Entry[] entries = new Entry[in.readSize()];
                for (int index = 0; index < entries.length; index++) {
                    entries[index] = in.readDot((origin, event) -> readEntry(origin, event, in));
                    if (index > 0 && entries[index - 1].origin.compareTo(entries[index].origin) >= 0) {
                        throw WireInput.corrupt("replicas of a counter that are not ascending");
                    }
                }
                return of(entries, entries.length);
            }
        };
    }

    private static Entry readEntry(ReplicaId origin, long event, WireInput in) {
        long total = in.readSigned();
        long sinceBirth = in.readCount();
        long sinceReset = in.readCount() - 1;
        if (sinceBirth >= event || sinceReset > sinceBirth) {
            throw WireInput.corrupt("a counter that counted or was reset before its first event");
        }
        if (sinceReset < 0) {
            return new Entry(origin, event - sinceBirth, event, total, 0, 0);
        }
        long resetTotal = sinceReset == 0 ? total : in.readSigned();
        return new Entry(origin, event - sinceBirth, event, total, event - sinceReset, resetTotal);
    }

    @Override
    public boolean equals(Object object) {
        return object instanceof CountStore other && entries.equals(other.entries);
    }

    @Override
    public int hashCode() {
        return entries.hashCode();
    }

    @Override
    public String toString() {
        return entries.toString();
    }
}
