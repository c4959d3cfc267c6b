// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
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

    private Object[] items;
    private int size;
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
        int number = numbers == null ? scan(item) : numbers.getOrDefault(item, -1);
        if (number >= 0) {
            recent = number;
        }
        return number;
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
        } else if (size > FEW) {
            numbers = new HashMap<>();
            for (int each = 0; each < size; each++) {
                numbers.put(items[each], each);
            }
        }
        return number;
    }

    /** Returns whether each number that both have stands for the same item. */
    public boolean agrees(Numbering<T> other) {
        int common = Math.min(size, other.size);
        return Arrays.equals(items, 0, common, other.items, 0, common);
    }

    /** Removes all items. */
    public void clear() {
        if (size > FEW) {
            items = Arrays.copyOf(items, FEW);
            numbers = null;
        }
        size = 0;
        recent = 0;
    }
}
