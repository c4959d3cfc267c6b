// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.function.Function;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * A recorded write or removal of an item of a {@link MovableList}.
 *
 * @param <E> the values
 * @param key the key of the item
 * @param before the item before, null if it was absent
 * @param after the item afterwards, null if it was removed
 */
record ItemChange<E>(
        String key, @Nullable Item<E> before, @Nullable Item<E> after) implements Step.Change {

    /**
     * Returns the time at which an undo replaces a value or a position. It is the earliest possible, so the undo wins over copies of that
     * write, which concurrent writes of the other part contain, and loses against all later writes.
     */
    static HybridTimestamp timeOfUndo(Stamped<?> write) {
        return write.time().next();
    }

    /** Returns whether this change has added an item that others have neither moved nor set, given its current writes. */
    boolean isUntouchedAddition(@Nullable DotFun<Item<E>> writes) {
        Item<E> now = Item.ofAny(writes);
        return before == null
                && after != null
                && now != null
                && isSame(now.value(), after.value())
                && isSame(now.place(), after.place());
    }

    /** Returns the item with this change reverted, given its current writes; null if there is nothing to write. */
    @Nullable
    Item<E> reverted(@Nullable DotFun<Item<E>> writes) {
        if (writes == null || writes.isEmpty()) {
            return after == null ? before : null;
        }
        if (before == null || after == null) {
            return null;
        }
        Item<E> now = Item.of(writes);
        Stamped<E> value = reverted(before.value(), after.value(), writes, Item::value);
        Stamped<Position> place = reverted(before.place(), after.place(), writes, Item::place);
        return value == now.value() && place == now.place() ? null : new Item<>(value, place);
    }

    /* A concurrent write of another replica that has lost against this change takes effect once this is undone. */
    private <V> Stamped<V> reverted(
            Stamped<V> old, Stamped<V> written, DotFun<Item<E>> writes, Function<Item<E>, Stamped<V>> part) {
        Stamped<V> now = part.apply(Item.of(writes));
        if (!isSame(now, written) || isSame(old, written)) {
            return now;
        }
        Stamped<V> restored = old;
        for (Item<E> write : writes.values()) {
            Stamped<V> other = part.apply(write);
            if (!other.equals(now) && other.time().compareTo(restored.time()) > 0) {
                restored = other;
            }
        }
        return isSame(restored, now) ? now : new Stamped<>(timeOfUndo(now), restored.value());
    }

    private static boolean isSame(Stamped<?> one, Stamped<?> other) {
        return Contents.areSame(one.value(), other.value());
    }
}
