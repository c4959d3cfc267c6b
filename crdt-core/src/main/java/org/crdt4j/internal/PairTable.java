// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.lang.ref.Reference;
import java.lang.ref.ReferenceQueue;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Finds a {@link Pair} by the identity of its twin or of its original. There is one table, because the application can carry a twin to any
 * document. A pair stays until its twin is collected. Thread-safe; a search allocates nothing, and waits only during a resize.
 */
@SuppressWarnings("ReferenceEquality") // the pairs are made of instances
final class PairTable {

    static final PairTable ALL = new PairTable();

    private static final int LEAST_CAPACITY = 16;

    private record Chains(
            AtomicReferenceArray<@Nullable Pair> byTwin, AtomicReferenceArray<@Nullable Pair> byOriginal) {

        Chains(int capacity) {
            this(new AtomicReferenceArray<>(capacity), new AtomicReferenceArray<>(capacity));
        }

        int placeOf(int hash) {
            return hash & (byTwin.length() - 1);
        }
    }

    private final ReferenceQueue<Object> unused = new ReferenceQueue<>();

    /* Null during a resize. A search that finds nothing is right if these are still the same afterwards. */
    private volatile @Nullable Chains searchable;

    private Chains chains = new Chains(LEAST_CAPACITY);
    private volatile int size;

    private PairTable() {
        searchable = chains;
    }

    boolean isEmpty() {
        return size == 0;
    }

    /** Returns the pair of a twin, or null if the value is none. */
    @Nullable
    Pair ofTwin(Object value) {
        return find(value, true);
    }

    /** Returns the pair of an original whose twin is in use, or else any of its pairs; null if it has none. */
    @Nullable
    Pair ofOriginal(Object value) {
        return find(value, false);
    }

    private @Nullable Pair find(Object value, boolean isTwin) {
        if (isEmpty()) {
            return null;
        }
        Chains seen = searchable;
        if (seen != null) {
            Pair found = isTwin ? byTwin(seen, value) : byOriginal(seen, value);
            if (seen == searchable) {
                return found;
            }
        }
        synchronized (this) {
            return isTwin ? byTwin(chains, value) : byOriginal(chains, value);
        }
    }

    private static @Nullable Pair byTwin(Chains chains, Object twin) {
        int hash = System.identityHashCode(twin);
        Pair pair = chains.byTwin.get(chains.placeOf(hash));
        while (pair != null && (pair.hashOfTwin != hash || pair.get() != twin)) {
            pair = pair.nextByTwin;
        }
        return pair;
    }

    private static @Nullable Pair byOriginal(Chains chains, Object original) {
        Pair retired = null;
        Pair pair = chains.byOriginal.get(chains.placeOf(System.identityHashCode(original)));
        for (; pair != null; pair = pair.nextByOriginal) {
            if (KeptValue.isOf(pair.original(), original)) {
                if (!pair.isRetired() && pair.get() != null) {
                    return pair;
                }
                retired = pair;
            }
        }
        return retired;
    }

    /** Pairs a value with an original in the form of {@link KeptValue#of}, unless another thread has just made it a twin. */
    synchronized void add(Object twin, Object keptOriginal, Twins document) {
        dropUnused();
        if (byTwin(chains, twin) == null) {
            link(new Pair(twin, keptOriginal, document, unused));
            if (++size > chains.byTwin.length()) {
                resize(2 * chains.byTwin.length());
            }
        }
    }

    /** Frees the pairs whose twins have been collected. It takes no lock if there are none. */
    void dropUnused() {
        for (Reference<?> gone = unused.poll(); gone != null; gone = unused.poll()) {
            remove((Pair) gone);
        }
    }

    synchronized void remove(Pair pair) {
        int place = chains.placeOf(pair.hashOfTwin);
        Pair earlier = null;
        for (Pair each = chains.byTwin.get(place); each != pair; each = each.nextByTwin) {
            if (each == null) {
                return;
            }
            earlier = each;
        }
        if (earlier == null) {
            chains.byTwin.set(place, pair.nextByTwin);
        } else {
            earlier.nextByTwin = pair.nextByTwin;
        }
        unlinkFromOriginals(pair);
        if (--size < chains.byTwin.length() / 8 && chains.byTwin.length() > LEAST_CAPACITY) {
            resize(chains.byTwin.length() / 2);
        }
    }

    private void unlinkFromOriginals(Pair pair) {
        int place = chains.placeOf(KeptValue.hashOf(pair.original()));
        Pair each = chains.byOriginal.get(place);
        if (each == pair) {
            chains.byOriginal.set(place, pair.nextByOriginal);
        }
        for (; each != null && each != pair; each = each.nextByOriginal) {
            if (each.nextByOriginal == pair) {
                each.nextByOriginal = pair.nextByOriginal;
                return;
            }
        }
    }

    /** Returns the present pairs. */
    synchronized List<Pair> pairs() {
        List<Pair> pairs = new ArrayList<>(size);
        for (int place = 0; place < chains.byTwin.length(); place++) {
            for (Pair pair = chains.byTwin.get(place); pair != null; pair = pair.nextByTwin) {
                pairs.add(pair);
            }
        }
        return pairs;
    }

    private void link(Pair pair) {
        int ofTwin = chains.placeOf(pair.hashOfTwin);
        int ofOriginal = chains.placeOf(KeptValue.hashOf(pair.original()));
        pair.nextByTwin = chains.byTwin.get(ofTwin);
        pair.nextByOriginal = chains.byOriginal.get(ofOriginal);
        chains.byTwin.set(ofTwin, pair);
        chains.byOriginal.set(ofOriginal, pair);
    }

    /* Everything is allocated first, so that a lack of memory leaves the table as it is. */
    private void resize(int capacity) {
        List<Pair> pairs = pairs();
        Chains resized = new Chains(capacity);
        searchable = null;
        chains = resized;
        for (int index = 0; index < pairs.size(); index++) {
            link(pairs.get(index));
        }
        searchable = resized;
    }
}
