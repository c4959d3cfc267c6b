// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicLongArray;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.map.MultiMap;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedObject;

/**
 * When each group of keys of one cache was last invalidated, here or at another instance. Times are those of a local counter. Thread-safe.
 *
 * <p>The shared object has a random token for each group, which an invalidation replaces. So its size is bounded, concurrent invalidations
 * do not hide each other, and an instance that was cut off finds exactly the groups that changed.
 */
final class Invalidations {

    static final int GROUPS = 4_096;

    /** Stands for all groups. */
    static final int ALL = -1;

    private final ReplicatedObject<MultiMap<Integer, Long>, ?, MapChange<Integer, SetChange<Long>>> shared;
    private final AtomicLongArray times = new AtomicLongArray(GROUPS);
    private volatile long now;

    Invalidations(ReplicaObjects objects, String cache) {
        shared = objects.object("crdt4j/cache/" + cache, MultiMap.<Integer, Long>type());
        shared.onChange(event -> {
            if (!event.local()) {
                event.change().added().keySet().forEach(this::here);
                event.change().updated().keySet().forEach(this::here);
                event.change().removed().keySet().forEach(this::here);
            }
        });
    }

    long now() {
        return now;
    }

    /** Returns whether a group was not invalidated after a time. */
    boolean isValid(int group, long since) {
        return times.get(group) <= since;
    }

    /** Invalidates a group at this instance. */
    synchronized void here(int group) {
        long time = now + 1;
        if (group >= 0 && group < GROUPS) {
            times.set(group, time);
        } else {
            for (int each = 0; each < GROUPS; each++) {
                times.set(each, time);
            }
        }
        now = time;
    }

    /**
     * Invalidates a group at this instance for a new value.
     *
     * @param since when the work on the value began
     * @return the time for the value; one that is no longer valid, if another invalidation came meanwhile
     */
    synchronized long replace(int group, long since) {
        boolean isLatest = isValid(group, since);
        here(group);
        return isLatest ? now : since;
    }

    /** Invalidates a group at all other instances. */
    void elsewhere(int group) {
        long token = ThreadLocalRandom.current().nextLong();
        shared.update(tokens -> {
            tokens.removeAll(group);
            tokens.put(group, token);
        });
    }
}
