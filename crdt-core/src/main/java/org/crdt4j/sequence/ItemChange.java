// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Objects;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;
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
     * Returns the item with this change reverted, or null if there is nothing to write.
     *
     * @param now the current item, null if it is absent
     * @param surroundings provides timestamps
     */
    @Nullable
    Item<E> reverted(@Nullable Item<E> now, ReplicaContext surroundings) {
        if (before == null || (now == null) != (after == null)) {
            return null;
        }
        if (now == null || after == null) {
            return before;
        }
        Stamped<E> value = reverted(before.value(), after.value(), now.value(), surroundings);
        Stamped<Position> place = reverted(before.place(), after.place(), now.place(), surroundings);
        return value == now.value() && place == now.place() ? null : new Item<>(value, place);
    }

    private static <V> Stamped<V> reverted(
            Stamped<V> before, Stamped<V> after, Stamped<V> now, ReplicaContext surroundings) {
        boolean isLeft = Objects.equals(now.value(), after.value()) && !Objects.equals(before.value(), after.value());
        return isLeft ? new Stamped<>(surroundings.nextTimestamp(now.time()), before.value()) : now;
    }
}
