// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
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

    /** Returns the values of the prefixes of a name, in the order in which they were added. */
    List<V> matching(String name) {
        List<Numbered<V>> found = new ArrayList<>();
        Map.Entry<String, List<Numbered<V>>> next = byPrefix.floorEntry(name);
        while (next != null) {
            String key = next.getKey();
            if (name.startsWith(key)) {
                found.addAll(next.getValue());
                next = byPrefix.lowerEntry(key);
            } else { // a prefix of the name that sorts before the key is also a prefix of the key
                next = byPrefix.floorEntry(commonPrefix(name, key));
            }
        }
        found.sort(Comparator.comparingLong(Numbered::number));
        List<V> values = new ArrayList<>(found.size());
        found.forEach(each -> values.add(each.value));
        return values;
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
