// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.internal.Halving;
import org.crdt4j.internal.LayeredMap;

/** A lattice of maps; each key joins independently. */
record MapLattice<K, V>(Lattice<V> values) implements Lattice<Map<K, V>> {

    /* An absent key and a key with the bottom value mean the same. The bottom is never stored, so that equal states are equal maps. */

    @Override
    public Map<K, V> bottom() {
        return Map.of();
    }

    @Override
    public Map<K, V> join(Map<K, V> one, Map<K, V> other) {
        if (LayeredMap.isBetterBase(one.size(), other)) {
            return join(other, one);
        }
        LayeredMap<K, V> joined = null;
        for (Map.Entry<K, V> entry : other.entrySet()) {
            V mine = one.get(Objects.requireNonNull(entry.getKey(), "key"));
            V before = mine == null ? values.bottom() : mine;
            V after = values.join(before, entry.getValue());
            if (!after.equals(before)) {
                joined = joined == null ? LayeredMap.copyOf(one) : joined;
                joined.put(entry.getKey(), after);
            }
        }
        return joined == null ? one : joined.readOnly();
    }

    @Override
    public List<Map<K, V>> halves(Map<K, V> value) {
        return Halving.of(value, values::halves);
    }

    @Override
    public WireFormat<Map<K, V>> format() {
        return WireFormat.of(KeyedFormat.<K, V>map(values.format(), values::join), this::withoutBottoms, map -> {
            if (map.containsValue(values.bottom())) {
                throw WireInput.corrupt("a key without a value");
            }
            return map;
        });
    }

    private Map<K, V> withoutBottoms(Map<K, V> map) {
        Map<K, V> present = new HashMap<>(map);
        present.values().removeIf(values.bottom()::equals);
        return present;
    }
}
