// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.reports;

import java.util.HashMap;
import java.util.Map;
import org.crdt4j.crdt.MapChange;
import org.jspecify.annotations.Nullable;

/**
 * Collects the changed keys of a map into one report.
 *
 * @param <K> the keys
 * @param <C> the change of a single key
 */
public final class MapChangeCollector<K, C> {

    /* Most changes have one key, whose map the report takes without a copy. */
    private Map<K, C> added = Map.of();
    private Map<K, C> updated = Map.of();
    private Map<K, C> removed = Map.of();

    /**
     * Adds the change of a key, at most one for each key. Ignores a key that is absent before and after.
     *
     * @param was whether it was present before
     * @param is whether it is present now
     */
    public void put(K key, boolean was, boolean is, C change) {
        if (was && is) {
            updated = with(updated, key, change);
        } else if (is) {
            added = with(added, key, change);
        } else if (was) {
            removed = with(removed, key, change);
        }
    }

    private Map<K, C> with(Map<K, C> changes, K key, C change) {
        if (changes.isEmpty()) {
            return Map.of(key, change);
        }
        Map<K, C> more = changes instanceof HashMap<K, C> ? changes : new HashMap<>(changes);
        more.put(key, change);
        return more;
    }

    /**
     * Returns the report.
     *
     * @return what changed, null if nothing did
     */
    public @Nullable MapChange<K, C> change() {
        return added.isEmpty() && updated.isEmpty() && removed.isEmpty()
                ? null
                : new MapChange<>(added, updated, removed);
    }
}
