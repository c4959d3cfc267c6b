// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.crdt4j.sequence.ItemSources.NONE;

import java.util.BitSet;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Applies the changes that were made in a copy of a {@link MovableList} to the list, with the outcome that concurrent changes have.
 *
 * @param <E> the values
 */
final class ItemEdit<E> {

    private final MovableList<E> list;
    private final List<E> before;
    private final List<E> after;
    private final ItemSources edited;
    private final ItemSources meanwhile;

    /* the values of the changed copy that need no move */
    private final BitSet inOrder;

    /* for each item of the copy: its key, null if it has been removed since; whether it has been moved since */
    private final @Nullable String[] keys;
    private final BitSet movedSince = new BitSet();

    /* the keys of the items that the copy lacks */
    private final Set<String> unknown = new HashSet<>();

    ItemEdit(MovableList<E> list, List<E> before, List<E> after) {
        this.list = list;
        this.before = before;
        this.after = after;
        List<E> now = list.value();
        edited = new ItemSources(before, after);
        meanwhile = new ItemSources(before, now);
        inOrder = edited.inOrder();
        keys = new String[before.size()];
        for (int index = 0; index < now.size(); index++) {
            findKey(index, now.get(index));
        }
    }

    private void findKey(int index, E value) {
        String key = list.items().key(index);
        int item = meanwhile.isOneForOne(index) ? meanwhile.replacedBy(index) : meanwhile.of(index);
        boolean isSameValue = item != NONE && Contents.areSame(value, before.get(item));
        if (isSameValue || (item != NONE && list.wasChanged(key))) {
            keys[item] = key;
            movedSince.set(item, isSameValue && meanwhile.isChanged(item));
        } else {
            unknown.add(key);
        }
    }

    /* Missing items are removed last, since they show where their replacements belong. */
    void make() {
        String last = null;
        for (int value = 0; value < after.size(); value++) {
            last = put(value, last);
        }
        for (int item = 0; item < keys.length; item++) {
            if (edited.isMissing(item) && !meanwhile.isChanged(item)) {
                list.remove(indexOf(keys[item]));
            }
        }
    }

    /* Puts a value after the item `last`, and returns the item that the next value has to follow. */
    private @Nullable String put(int value, @Nullable String last) {
        boolean stays = inOrder.get(value);
        int item = edited.of(value);
        boolean isNewValue = item == NONE || !Contents.areSame(after.get(value), before.get(item));
        String key = item == NONE ? null : keys[item];
        if (key == null) {
            if (!isNewValue) {
                return last; // it has been removed since
            }
            int place = placeOfNew(value, last);
            list.add(place, after.get(value));
            return list.items().key(place);
        }
        if (isNewValue) {
            list.set(indexOf(key), after.get(value));
        }
        if (!stays) {
            int index = indexOf(key);
            int place = placeAfter(last);
            list.move(index, index < place ? place - 1 : place);
        }
        /* an item that another user has moved away does not take the following ones with it */
        return stays && movedSince.get(item) ? last : key;
    }

    /* A replacement goes where the replaced item is, unless that is beyond the next item that stays. */
    private int placeOfNew(int value, @Nullable String last) {
        int replaced = edited.replacedBy(value);
        int next = inOrder.nextSetBit(value);
        boolean isInPlace =
                replaced != NONE && !meanwhile.isChanged(replaced) && (next < 0 || replaced < edited.of(next));
        int index = isInPlace ? indexOf(keys[replaced]) : NONE;
        return index > indexOf(last) ? index + 1 : placeAfter(last);
    }

    /* Items that the copy lacks are older, so they come first, except at the beginning. */
    private int placeAfter(@Nullable String last) {
        int place = indexOf(last) + 1;
        while (last != null
                && place < list.size()
                && unknown.contains(list.items().key(place))) {
            place++;
        }
        return place;
    }

    private int indexOf(@Nullable String key) {
        return key == null ? NONE : list.indexOfKey(key);
    }
}
