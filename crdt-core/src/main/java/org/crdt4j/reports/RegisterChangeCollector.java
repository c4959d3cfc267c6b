// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.reports;

import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.jspecify.annotations.Nullable;

/** Collects the changed registers of a map into one report. */
public final class RegisterChangeCollector<K, V> {

    private final MapChangeCollector<K, RegisterChange<V>> changes = new MapChangeCollector<>();

    /**
     * Adds a change, at most one for each key. Ignores a key that is absent before and after: a put that lost to a removal does not
     * change the map.
     *
     * @param change the change, or null if there is none
     */
    public void put(K key, @Nullable RegisterChange<V> change) {
        if (change != null) {
            changes.put(key, change.before().isPresent(), change.after().isPresent(), change);
        }
    }

    /**
     * Returns the report.
     *
     * @return what changed, null if nothing did
     */
    public @Nullable MapChange<K, RegisterChange<V>> change() {
        return changes.change();
    }
}
