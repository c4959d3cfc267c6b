// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.jspecify.annotations.Nullable;

/** Where the keys of a {@link KeyOrder} are at one moment. The place of a key does not change when other keys come or go. Immutable. */
@InternalApi
public final class KeyPlaces {

    /** The places of an order without keys. */
    public static final KeyPlaces NONE = new KeyPlaces(DotMap.empty(), Map.of());

    /** Sorts like the keys of the order. Keys that the order lacks come first, sorted by their text. */
    @InternalApi
    public static final class Spot implements Comparable<Spot> {

        private final @Nullable Position position;
        private final String item;

        private Spot(@Nullable Position position, String item) {
            this.position = position;
            this.item = item;
        }

        /** Returns whether the order has the key. */
        public boolean isOrdered() {
            return position != null;
        }

        @Override
        public int compareTo(Spot other) {
            int byPosition = position == null || other.position == null
                    ? Boolean.compare(isOrdered(), other.isOrdered())
                    : position.compareTo(other.position);
            return byPosition != 0 ? byPosition : item.compareTo(other.item);
        }
    }

    private final DotMap<String, DotFun<Item<Object>>> store;

    /* the first copy of each key that has one, see KeyOrder */
    private final Map<String, Spot> copies;

    private KeyPlaces(DotMap<String, DotFun<Item<Object>>> store, Map<String, Spot> copies) {
        this.store = store;
        this.copies = copies;
    }

    /** Returns the places in the snapshot of a store. Takes O(n). */
    static KeyPlaces of(DotMap<String, DotFun<Item<Object>>> store) {
        Map<String, Spot> copies = new HashMap<>();
        store.forEach((replicaId, writes) -> {
            Item<Object> item = Item.ofAny(writes);
            if (item != null && isCopy(replicaId, item)) {
                copies.merge(
                        keyOf(item),
                        new Spot(item.place().value(), replicaId),
                        (one, other) -> one.compareTo(other) < 0 ? one : other);
            }
        });
        return new KeyPlaces(store, copies.isEmpty() ? Map.of() : copies);
    }

    private static String keyOf(Item<Object> item) {
        return Objects.toString(item.value().value());
    }

    private static boolean isCopy(String replicaId, @Nullable Item<Object> item) {
        return item != null && !replicaId.equals(keyOf(item));
    }

    /** Returns the place of any key. */
    public Spot spotOf(String key) {
        Item<Object> item = Item.ofAny(store.get(key));
        if (item != null && !isCopy(key, item)) {
            return new Spot(item.place().value(), key);
        }
        Spot copy = copies.get(key);
        return copy != null ? copy : new Spot(null, key);
    }

    /** Returns whether the order has an item that is the copy of a key. */
    public boolean hasCopies() {
        return !copies.isEmpty();
    }

    /**
     * Returns the places in another version of the order. Without copies, this takes time only for the differences.
     *
     * @param other that version, null if the order is absent
     * @param moved receives each key that may have another place there, at least once
     */
    public KeyPlaces in(@Nullable KeyOrder other, Consumer<String> moved) {
        DotMap<String, DotFun<Item<Object>>> later = other == null ? DotMap.empty() : other.snapshot();
        boolean[] hasCopies = {hasCopies()};
        store.forEachDifference(later, (replicaId, _, writes) -> {
            hasCopies[0] |= isCopy(replicaId, Item.ofAny(writes));
            moved.accept(replicaId);
        });
        KeyPlaces places = hasCopies[0] ? of(later) : new KeyPlaces(later, Map.of());
        copies.keySet().forEach(moved);
        places.copies.keySet().forEach(moved);
        return places;
    }
}
