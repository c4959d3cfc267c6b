// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import java.util.List;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.CountStore.Entry;
import org.crdt4j.internal.Thresholds;
import org.jspecify.annotations.Nullable;

/**
 * The entries of a counter with many writers: a weight-balanced tree whose leaves are small tables. Immutable; a change copies one leaf and
 * the path to it.
 */
sealed interface CountTree {

    /** The most entries of a leaf. */
    int MAX_PAGE = Math.max(1, Thresholds.of(16));

    /** Returns the tree of at least one entry, replicas ascending. */
    static CountTree of(List<Entry> entries) {
        int size = entries.size();
        return size <= MAX_PAGE
                ? new Page(CountStore.of(entries))
                : Fork.of(of(entries.subList(0, size / 2)), of(entries.subList(size / 2, size)));
    }

    /** Passes on how the visible dots of two trees differ. It leaves out the subtrees that they share at the same place. */
    static void forEachChangedDot(CountTree before, CountTree after, DotConsumer gone, DotConsumer added) {
        if (before == after) {
            return;
        }
        if (before instanceof Fork old && after instanceof Fork now) {
            forEachChangedDot(old.lower, now.lower, gone, added);
            forEachChangedDot(old.upper, now.upper, gone, added);
        } else if (before instanceof Page old && after instanceof Page now) {
            old.table.forEachChangedDot(now.table, gone, added);
        } else {
            before.forEachVisibleDot(gone);
            after.forEachVisibleDot(added);
        }
    }

    void forEachVisibleDot(DotConsumer action);

    int size();

    ReplicaId origin(int index);

    Entry entry(int index);

    /** Returns a number of an entry. */
    long get(int index, int position);

    /** Returns the index of a replica's entry, or -1 - insertion point. */
    int indexOf(ReplicaId origin);

    BigInteger sum();

    /** Returns this tree with an entry added, or in the place of that of its replica. */
    CountTree with(Entry entry);

    /** A leaf. */
    record Page(CountStore table) implements CountTree {

        @Override
        public void forEachVisibleDot(DotConsumer action) {
            table.forEachVisibleDot(action);
        }

        @Override
        public int size() {
            return table.size();
        }

        @Override
        public ReplicaId origin(int index) {
            return table.origin(index);
        }

        @Override
        public Entry entry(int index) {
            return table.entry(index);
        }

        @Override
        public long get(int index, int position) {
            return table.get(index, position);
        }

        @Override
        public int indexOf(ReplicaId origin) {
            return table.indexOf(origin);
        }

        @Override
        public BigInteger sum() {
            return table.sum();
        }

        @Override
        public CountTree with(Entry entry) {
            CountStore changed = table.with(entry);
            return changed.size() <= MAX_PAGE ? new Page(changed) : CountTree.of(changed.entries());
        }
    }

    /** Two subtrees. The entry of {@code middle} is the first of the upper one, and has the index {@code split}. */
    final class Fork implements CountTree {

        /* a subtree may be this many times as large as its sibling */
        private static final int IMBALANCE = 3;

        private final CountTree lower;
        private final CountTree upper;
        private final ReplicaId middle;
        private final int split;
        private final int size;

        /* computed on demand; threads that do so at the same time get equal results */
        private @Nullable BigInteger sum;

        private Fork(CountTree lower, CountTree upper) {
            this.lower = lower;
            this.upper = upper;
            middle = upper.origin(0);
            split = lower.size();
            size = split + upper.size();
        }

        /** Joins two trees, with a rotation if one is much larger. */
        static Fork of(CountTree lower, CountTree upper) {
            if (lower instanceof Fork heavy && heavy.size > IMBALANCE * upper.size()) {
                return heavy.upper instanceof Fork inner && inner.size > heavy.split
                        ? new Fork(new Fork(heavy.lower, inner.lower), new Fork(inner.upper, upper))
                        : new Fork(heavy.lower, new Fork(heavy.upper, upper));
            }
            if (upper instanceof Fork heavy && heavy.size > IMBALANCE * lower.size()) {
                return heavy.lower instanceof Fork inner && inner.size > heavy.upper.size()
                        ? new Fork(new Fork(lower, inner.lower), new Fork(inner.upper, heavy.upper))
                        : new Fork(new Fork(lower, heavy.lower), heavy.upper);
            }
            return new Fork(lower, upper);
        }

        @Override
        public void forEachVisibleDot(DotConsumer action) {
            lower.forEachVisibleDot(action);
            upper.forEachVisibleDot(action);
        }

        @Override
        public int size() {
            return size;
        }

        @Override
        public ReplicaId origin(int index) {
            return index < split ? lower.origin(index) : upper.origin(index - split);
        }

        @Override
        public Entry entry(int index) {
            return index < split ? lower.entry(index) : upper.entry(index - split);
        }

        @Override
        public long get(int index, int position) {
            return index < split ? lower.get(index, position) : upper.get(index - split, position);
        }

        @Override
        public int indexOf(ReplicaId origin) {
            if (origin.compareTo(middle) < 0) {
                return lower.indexOf(origin);
            }
            int index = upper.indexOf(origin);
            return index < 0 ? index - split : index + split;
        }

        @Override
        public BigInteger sum() {
            BigInteger known = sum;
            if (known == null) {
                known = lower.sum().add(upper.sum());
                sum = known;
            }
            return known;
        }

        @Override
        public CountTree with(Entry entry) {
            return entry.origin().compareTo(middle) < 0 ? of(lower.with(entry), upper) : of(lower, upper.with(entry));
        }
    }
}
