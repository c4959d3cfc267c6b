// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes that were made in a copy of a {@link MovableList} to the list, with the outcome that concurrent changes have.
 *
 * @param <E> the values
 */
final class ItemEdit<E> {

    private static final int ABSENT = -1;

    private final MovableList<E> list;
    private final List<E> before;
    private final List<E> after;

    /* for each item of the copy: its key, null if it has been removed since; whether it has been moved or set since; whether moved */
    private final @Nullable String[] keys;
    private final BitSet touched = new BitSet();
    private final BitSet movedSince = new BitSet();

    /* for each value of the changed copy: its index in the original copy */
    private final int[] sources;

    ItemEdit(MovableList<E> list, List<E> before, List<E> after) {
        this.list = list;
        this.before = before;
        this.after = after;
        keys = new String[before.size()];
        sources = sources(before, after, Differences.between(before, after));
        findKeys();
    }

    private void findKeys() {
        List<E> now = list.value();
        List<Differences.Hunk> meanwhile = Differences.between(before, now);
        meanwhile.forEach(hunk -> touched.set(hunk.from(), hunk.to()));
        int[] origins = sources(before, now, meanwhile);
        for (int index = 0; index < origins.length; index++) {
            int item = origins[index];
            if (item != ABSENT) {
                String key = list.items().key(index);
                boolean isSameValue = now.get(index).equals(before.get(item));
                keys[item] = isSameValue || list.wasChanged(key) ? key : null;
                movedSince.set(item, isSameValue && touched.get(item));
            }
        }
    }

    /* A value that is missing in one place and new in another was moved. Any other value in the place of a missing one was set. */
    private static <E> int[] sources(List<E> before, List<E> after, List<Differences.Hunk> hunks) {
        int[] sources = new int[after.size()];
        Map<E, Deque<Integer>> gone = new HashMap<>();
        int same = 0;
        int shift = 0;
        for (Differences.Hunk hunk : hunks) {
            for (; same < hunk.otherFrom(); same++) {
                sources[same] = same + shift;
            }
            for (int item = hunk.from(); item < hunk.to(); item++) {
                gone.computeIfAbsent(before.get(item), value -> new ArrayDeque<>())
                        .add(item);
            }
            same = hunk.otherTo();
            shift = hunk.to() - same;
        }
        for (; same < sources.length; same++) {
            sources[same] = same + shift;
        }
        Set<Integer> moved = new HashSet<>();
        for (Differences.Hunk hunk : hunks) {
            for (int item = hunk.otherFrom(); item < hunk.otherTo(); item++) {
                Deque<Integer> known = gone.get(after.get(item));
                sources[item] = known == null || known.isEmpty() ? ABSENT : known.remove();
                moved.add(sources[item]);
            }
        }
        for (Differences.Hunk hunk : hunks) {
            int source = hunk.from();
            for (int item = hunk.otherFrom(); item < hunk.otherTo(); item++) {
                while (source < hunk.to() && moved.contains(source)) {
                    source++;
                }
                if (sources[item] == ABSENT && source < hunk.to()) {
                    sources[item] = source++;
                }
            }
        }
        return sources;
    }

    void make() {
        BitSet kept = (BitSet) touched.clone();
        Arrays.stream(sources).filter(source -> source != ABSENT).forEach(kept::set);
        for (int item = 0; item < keys.length; item++) {
            int index = kept.get(item) ? ABSENT : indexOf(keys[item]);
            if (index >= 0) {
                list.remove(index);
            }
        }
        /* the largest set of items that are still in their original order: only the others are moved */
        List<Integer> ascending = IncreasingSubsequence.longestIn(sources);
        int next = 0;
        String last = null;
        for (int item = 0; item < sources.length; item++) {
            boolean stays = next < ascending.size() && ascending.get(next) == item;
            next += stays ? 1 : 0;
            last = put(item, stays, last);
        }
    }

    /* Puts a value after the item `last`, and returns the item that the next value has to follow. */
    private @Nullable String put(int item, boolean stays, @Nullable String last) {
        int place = last == null ? 0 : indexOf(last) + 1;
        E value = after.get(item);
        boolean isNewValue = sources[item] == ABSENT || !value.equals(before.get(sources[item]));
        String key = sources[item] == ABSENT ? null : keys[sources[item]];
        int index = indexOf(key);
        if (index < 0) {
            if (!isNewValue) {
                return last; // it has been removed since
            }
            list.add(place, value);
            return list.items().key(place);
        }
        if (isNewValue) {
            list.set(index, value);
        }
        if (!stays) {
            list.move(index, index < place ? place - 1 : place);
        }
        /* an item that another user has moved away does not take the following ones with it */
        return stays && movedSince.get(sources[item]) ? last : key;
    }

    private int indexOf(@Nullable String key) {
        return key == null ? ABSENT : list.indexOfKey(key);
    }
}
