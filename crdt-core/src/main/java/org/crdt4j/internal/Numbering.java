// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.platform.ArrayComparison;
import org.jspecify.annotations.Nullable;

/**
 * Numbers items from 0 in the order in which they are added, and finds the number of an item: by scanning an array while there are few, and
 * in a hash table once there are more. Not thread-safe, but several threads may look up items while none adds any.
 *
 * @param <T> the items, usually replicas
 */
public final class Numbering<T> {

    /** The greatest number of items that are found by scanning. */
    public static final int FEW = 8;

    private static final int MAX_PROBES = 128;

    private Object[] items;
    private int size;

    /* An open hash table of numbers plus one, null while there are few items. A map takes five times the memory, so it is only used for
     * items whose hash codes collide, as those of a hostile peer may. */
    private int @Nullable [] places;
    private @Nullable Map<Object, Integer> numbers;

    /* the number that was used last; only a hint, so threads may overwrite it at any time */
    private transient int recent;

    public Numbering() {
        items = new Object[2];
    }

    /** Creates an independent copy. */
    public Numbering(Numbering<T> original) {
        items = original.items.clone();
        size = original.size;
        places = original.places == null ? null : original.places.clone();
        numbers = original.numbers == null ? null : new HashMap<>(original.numbers);
    }

    public int size() {
        return size;
    }

    @SuppressWarnings("unchecked")
    public T get(int number) {
        return (T) items[number];
    }

    /** Returns the number of an item, -1 if it has none. */
    public int find(T item) {
        int hint = recent;
        if (hint < size && item.equals(items[hint])) {
            return hint;
        }
        int number = size <= FEW ? scan(item) : lookUp(item);
        if (number >= 0) {
            recent = number;
        }
        return number;
    }

    private int lookUp(T item) {
        int[] table = places;
        if (table == null) {
            return Objects.requireNonNull(numbers).getOrDefault(item, -1);
        }
        int place = placeOf(item, table);
        return place < 0 ? -1 : table[place] - 1;
    }

    /* the place of an item, or the free one for it; -1 if neither is near */
    private int placeOf(Object item, int[] table) {
        int hash = HashSeed.mix(item.hashCode());
        for (int probe = 0; probe < MAX_PROBES; probe++) {
            int place = (hash + probe) & (table.length - 1);
            if (table[place] == 0 || item.equals(items[table[place] - 1])) {
                return place;
            }
        }
        return -1;
    }

    private int scan(T item) {
        for (int number = 0; number < size; number++) {
            if (item.equals(items[number])) {
                return number;
            }
        }
        return -1;
    }

    /** Adds an item that has no number yet, and returns its number. */
    public int add(T item) {
        int number = size;
        if (number == items.length) {
            items = Arrays.copyOf(items, 2 * number);
        }
        items[number] = item;
        size = number + 1;
        recent = number;
        if (numbers != null) {
            numbers.put(item, number);
        } else if (places != null && 2 * size <= places.length) {
            enter(places, number);
        } else if (size > FEW) {
            places = new int[4 * Integer.highestOneBit(size)];
            enter(places, 0);
        }
        return number;
    }

    /* enters the items from a number on */
    private void enter(int[] table, int first) {
        for (int number = first; number < size; number++) {
            int place = placeOf(items[number], table);
            if (place < 0) {
                useMap();
                return;
            }
            table[place] = number + 1;
        }
    }

    private void useMap() {
        places = null;
        numbers = new HashMap<>();
        for (int number = 0; number < size; number++) {
            numbers.put(items[number], number);
        }
    }

    /** Returns whether each number that both have stands for the same item. */
    public boolean agrees(Numbering<T> other) {
        int common = Math.min(size, other.size);
        return ArrayComparison.startEqually(items, other.items, common);
    }

    /** Removes all items. */
    public void clear() {
        if (size > FEW) {
            items = Arrays.copyOf(items, FEW);
            places = null;
            numbers = null;
        }
        size = 0;
        recent = 0;
    }
}
