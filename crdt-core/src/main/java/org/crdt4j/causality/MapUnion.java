// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.internal.Contents;

/** Implements {@link DotStore#united} for dot maps. */
final class MapUnion<K, S extends DotStore<S>> {

    /**
     * Identifies a row without the {@code equals} of its key. Earlier releases have stored keys that equal none of their copies. If such a
     * row counted as missing on each side, every repair would double it.
     */
    private record Identity(Object content, CausalContext dots) {

        Identity(Object key, DotStore<?> store) {
            this(Contents.keyOf(key), CausalContext.of(store));
        }
    }

    private final RepairDots events;
    private final List<K> keys = new ArrayList<>();
    private final List<S> stores = new ArrayList<>();

    private MapUnion(RepairDots events) {
        this.events = events;
    }

    static <K, S extends DotStore<S>> DotMap<K, S> of(DotMap<K, S> mine, DotMap<K, S> theirs, RepairDots events) {
        return new MapUnion<K, S>(events).unite(mine, theirs);
    }

    private DotMap<K, S> unite(DotMap<K, S> mine, DotMap<K, S> theirs) {
        Map<Identity, Integer> unfound = new HashMap<>();
        boolean[] isPaired = new boolean[theirs.size()];
        for (int row = 0; row < theirs.size(); row++) {
            isPaired[row] = mine.containsKey(theirs.key(row));
            if (!isPaired[row]) {
                unfound.put(new Identity(theirs.key(row), theirs.store(row)), row);
            }
        }
        mine.forEach((key, store) -> {
            S other = theirs.get(key);
            Integer row = other == null ? unfound.remove(new Identity(key, store)) : null;
            if (row != null) {
                isPaired[row] = true;
                other = theirs.store(row);
            }
            add(key, store, other == null ? store.bottom() : other);
        });
        for (int row = 0; row < theirs.size(); row++) {
            if (!isPaired[row]) {
                add(theirs.key(row), theirs.store(row).bottom(), theirs.store(row));
            }
        }
        return keys.isEmpty() ? DotMap.empty() : DotMap.of(keys, stores, true);
    }

    private void add(K key, S mine, S theirs) {
        long before = events.count();
        S united = mine.united(theirs, events);
        if (events.count() > before) {
            keys.add(key);
            stores.add(united);
        }
    }
}
