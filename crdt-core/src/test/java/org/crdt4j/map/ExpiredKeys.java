// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.HashSet;
import java.util.Set;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** Calls {@code expire()}, and returns the keys whose removal was reported during that call. */
public final class ExpiredKeys {

    private ExpiredKeys() {}

    /** Replaces the observer of the map. */
    public static <K> Set<K> of(ExpiringMap<K, ?> map) {
        Set<K> keys = new HashSet<>();
        map.observe(change -> keys.addAll(change.removed().keySet()));
        map.expire();
        map.observe(null);
        return keys;
    }

    public static <K> Set<K> of(ReplicatedExpiringMap<K, ?> map) {
        Set<K> keys = new HashSet<>();
        try (var _ = map.onChange(event -> keys.addAll(event.change().removed().keySet()))) {
            map.expire();
        }
        return keys;
    }
}
