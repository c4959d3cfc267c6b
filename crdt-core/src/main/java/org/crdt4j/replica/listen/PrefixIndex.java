// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.AbstractList;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.TreeMap;

/** Finds the values of all prefixes of a name, without visiting those of other prefixes. Not thread-safe. */
final class PrefixIndex<V> {

    private record Numbered<V>(long number, V value) {}

    private NavigableMap<String, List<Numbered<V>>> byPrefix = Collections.emptyNavigableMap();
    private long added;

    boolean isEmpty() {
        return byPrefix.isEmpty();
    }

    void add(String prefix, V value) {
        byPrefix = byPrefix.isEmpty() ? new TreeMap<>() : byPrefix;
        byPrefix.computeIfAbsent(prefix, key -> new ArrayList<>(1)).add(new Numbered<>(added++, value));
    }

    /** Returns whether the prefix had the value. */
    boolean remove(String prefix, V value) {
        List<Numbered<V>> values = byPrefix.get(prefix);
        if (values == null || !values.removeIf(each -> each.value.equals(value))) {
            return false;
        }
        if (values.isEmpty()) {
            byPrefix.remove(prefix);
        }
        return true;
    }

    /** Returns the values of the prefixes of a name, in the order in which they were added. The list is valid until this index changes. */
    List<V> matching(String name) {
        List<Numbered<V>> found = List.of();
        String key = byPrefix.floorKey(name);
        while (key != null) {
            if (name.startsWith(key)) {
                found = merged(found, Objects.requireNonNull(byPrefix.get(key)));
                key = byPrefix.lowerKey(key);
            } else { // a prefix of the name that sorts before the key is also a prefix of the key
                key = byPrefix.floorKey(commonPrefix(name, key));
            }
        }
        return valuesOf(found);
    }

    /* Most names have one prefix with values, whose list needs no copy. */
    private static <V> List<Numbered<V>> merged(List<Numbered<V>> found, List<Numbered<V>> more) {
        if (found.isEmpty()) {
            return more;
        }
        List<Numbered<V>> all = new ArrayList<>(found);
        all.addAll(more);
        all.sort(Comparator.comparingLong(Numbered::number));
        return all;
    }

    private static <V> List<V> valuesOf(List<Numbered<V>> numbered) {
        return new AbstractList<>() {
            @Override
            public V get(int index) {
                return numbered.get(index).value;
            }

            @Override
            public int size() {
                return numbered.size();
            }
        };
    }

    /* neither is a prefix of the other */
    private static String commonPrefix(String one, String other) {
        int length = 0;
        while (one.charAt(length) == other.charAt(length)) {
            length++;
        }
        return one.substring(0, length);
    }
}
