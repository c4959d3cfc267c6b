// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * When the keys of one cache were last invalidated, in {@link Ticks}. This instance knows the keys that it has invalidated itself, but
 * only the groups of those of other instances. Thread-safe.
 */
final class Invalidations {

    static final int GROUPS = 4_096;

    /** Stands for all groups. */
    static final int ALL = -1;

    static final int RECENT_KEYS = 1_024;

    private record OfKey(int group, long time) {}

    private final AtomicLongArray groups = new AtomicLongArray(GROUPS);

    /* Only loads that are under way need these two. The oldest key leaves its time with its group, so the memory is bounded. */
    private final Map<Object, OfKey> recentKeys = new LinkedHashMap<>();
    private final long[] earlierKeys = new long[GROUPS];

    /** Returns whether a group as a whole was not invalidated after a time. It takes no lock. */
    boolean isGroupValid(int group, long since) {
        return groups.get(group) <= since;
    }

    /** Returns whether neither a key nor its group can have been invalidated after a time. */
    synchronized boolean isKeyValid(Object key, int group, long since) {
        OfKey recent = recentKeys.get(key);
        return isGroupValid(group, since) && (recent != null ? recent.time : earlierKeys[group]) <= since;
    }

    synchronized void invalidateGroup(int group) {
        long time = Ticks.next();
        if (group >= 0 && group < GROUPS) {
            groups.set(group, time);
        } else {
            for (int each = 0; each < GROUPS; each++) {
                groups.set(each, time);
            }
        }
    }

    /** Invalidates the running loads of a key, and returns the time of that. The caller removes its entry. */
    synchronized long invalidateKey(Object key, int group) {
        long time = Ticks.next();
        recentKeys.remove(key);
        recentKeys.put(key, new OfKey(group, time));
        if (recentKeys.size() > RECENT_KEYS) {
            Iterator<OfKey> byAge = recentKeys.values().iterator();
            OfKey oldest = byAge.next();
            earlierKeys[oldest.group] = oldest.time;
            byAge.remove();
        }
        return time;
    }
}
