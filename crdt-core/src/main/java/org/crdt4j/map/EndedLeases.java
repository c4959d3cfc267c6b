// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.jspecify.annotations.Nullable;

/**
 * The writes of an object whose leases had ended at one time, as one of its maps sees them. A later write of such a key is not among them.
 * Immutable.
 */
final class EndedLeases {

    static final EndedLeases NONE = new EndedLeases(DotMap.empty(), null, 0, 0, null);

    private final DotMap<Object, DotSet> hidden;
    private final @Nullable DueLeases due;
    private final long time;
    private final int savedBefore;

    /* the path of the map that asks; null for the outermost one */
    private final @Nullable Object map;

    private EndedLeases(
            DotMap<Object, DotSet> hidden, @Nullable DueLeases due, long time, int savedBefore, @Nullable Object map) {
        this.hidden = hidden;
        this.due = due;
        this.time = time;
        this.savedBefore = savedBefore;
        this.map = map;
    }

    /** Returns the hidden writes, and those that are due at a time. */
    static EndedLeases of(DotMap<Object, DotSet> hidden, @Nullable DueLeases due, long time) {
        return hidden.isEmpty() && due == null
                ? NONE
                : new EndedLeases(hidden, due, time, due == null ? 0 : due.countSaved(), null);
    }

    boolean isEmpty() {
        return hidden.isEmpty() && due == null;
    }

    /** Returns these writes as the child under a key sees them. */
    EndedLeases within(Object key) {
        return isEmpty() ? this : new EndedLeases(hidden, due, time, savedBefore, EntryPath.of(map, key));
    }

    /** Returns whether the newest of the writes of a key has ended. */
    boolean has(Object key, @Nullable DotFun<?> writes) {
        if (isEmpty() || writes == null || writes.isEmpty()) {
            return false;
        }
        Object path = EntryPath.of(map, key);
        Dot newest = EntryPath.newest(writes);
        DotSet known = hidden.get(path);
        return known == null
                ? due != null && due.has(path, newest, time, savedBefore)
                : known.contains(newest.replica(), newest.counter());
    }

    /** Returns the number of ended writes in the whole object. */
    int count() {
        return hidden.size() + (due == null ? 0 : due.countUpTo(Integer.MAX_VALUE, time, savedBefore));
    }

    /** Passes on the keys of an expiring map whose entries have ended, and returns their number. */
    int forEachIn(DotMap<?, ? extends DotFun<?>> store, Consumer<Object> action) {
        if (isEmpty()) {
            return 0;
        }
        int[] count = {0};
        Consumer<Object> check = key -> {
            if (has(key, store.get(key))) {
                action.accept(key);
                count[0]++;
            }
        };
        /* It visits this map or the ended writes of the whole object, whichever are fewer. */
        int most = hidden.size() + (due == null ? 0 : due.countUpTo(store.size(), time, savedBefore));
        if (most >= store.size()) {
            store.keys().forEach(check);
        } else {
            Consumer<Object> inThisMap = path -> EntryPath.ifIn(map, path, check);
            hidden.keys().forEach(inThisMap);
            if (due != null) {
                due.forEachKey(time, savedBefore, inThisMap);
            }
        }
        return count[0];
    }
}
