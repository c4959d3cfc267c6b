// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BinaryOperator;
import org.crdt4j.internal.Collisions;
import org.crdt4j.platform.ArrayComparison;

/** The formats of plain sets and maps. Keys are written in the order of their bytes. */
final class KeyedFormat {

    private static final String EQUAL_KEYS = "a map with two equal keys";

    private KeyedFormat() {}

    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Encoded<K>(K key, byte[] bytes) {}

    private static <K> Collection<K> ordered(Collection<K> keys, WireOutput out) {
        if (keys.size() <= 1) {
            return keys;
        }
        Collisions.check(keys);
        List<Encoded<K>> encoded = new ArrayList<>(keys.size());
        keys.forEach(key -> encoded.add(new Encoded<>(key, out.keyBytes(key))));
        encoded.sort((one, other) -> ArrayComparison.compareUnsigned(one.bytes, other.bytes));
        return encoded.stream().map(Encoded::key).toList();
    }

    @SuppressWarnings("unchecked")
    private static <K> List<K> readKeys(WireInput in, int size) {
        List<K> keys = new ArrayList<>(size);
        for (int left = size; left > 0; left--) {
            keys.add((K) in.readKey());
        }
        return keys;
    }

    static <E> WireFormat<Set<E>> set() {
        return new WireFormat<>() {
            @Override
            public void write(Set<E> set, WireOutput out) {
                out.writeSize(set.size());
                ordered(set, out).forEach(out::writeKey);
            }

            @Override
            public Set<E> read(WireInput in) {
                List<E> keys = readKeys(in, in.readSize());
                Set<E> set = new LinkedHashSet<>();
                RepeatedKeys.forEach(keys, "a set with two equal elements", set::add);
                return Collections.unmodifiableSet(set);
            }
        };
    }

    static <K, V> WireFormat<Map<K, V>> map(WireFormat<V> values) {
        return map(values, (one, other) -> {
            throw WireInput.corrupt(EQUAL_KEYS);
        });
    }

    /** Returns the format of maps that can join the values of {@linkplain RepeatedKeys repeated keys}. */
    static <K, V> WireFormat<Map<K, V>> map(WireFormat<V> values, BinaryOperator<V> join) {
        return new WireFormat<>() {
            @Override
            public void write(Map<K, V> map, WireOutput out) {
                out.writeSize(map.size());
                Collection<K> keys = ordered(map.keySet(), out);
                keys.forEach(out::writeKey);
                for (K key : keys) {
                    values.write(Objects.requireNonNull(map.get(key)), out);
                }
            }

            @Override
            public Map<K, V> read(WireInput in) {
                List<K> keys = readKeys(in, in.readSize());
                Map<K, V> map = new LinkedHashMap<>();
                RepeatedKeys.forEach(keys, EQUAL_KEYS, key -> {
                    int before = map.size();
                    map.merge(key, values.read(in), join);
                    return map.size() > before;
                });
                return Collections.unmodifiableMap(map);
            }
        };
    }
}
