// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.math.BigInteger;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A map of a record as a nested document with a field for each key. So it needs no format of its own, and replicas of every version merge it.
 *
 * @param keys the form of the keys
 * @param values the form of the fields
 * @param isQuantities whether the values are counters, of which only the positive ones are shown
 */
record MapForm(KeyForm keys, FieldForm values, boolean isQuantities) {

    /** Returns the entries in the order of their keys, which is the same at all replicas. */
    Map<Object, Object> read(Document fields, String where, int depth) {
        Map<Object, Object> entries = new TreeMap<>();
        for (Field field : fields.keys()) {
            if (field.kind() == values.kind()) {
                values.read(fields, List.of(field.name()), depth)
                        .filter(this::isShown)
                        .ifPresent(value -> keys.keyOf(field.name(), where).ifPresent(key -> entries.put(key, value)));
            }
        }
        return Collections.unmodifiableMap(new LinkedHashMap<>(entries));
    }

    private boolean isShown(@Nullable Object value) {
        return value != null && (!isQuantities || FieldForm.big(value).signum() > 0);
    }

    /** Adds the edits of the keys whose values differ. */
    void compare(Place map, Map<?, ?> before, Map<?, ?> after, List<Runnable> edits) {
        after.forEach((key, value) -> {
            if (key == null || value == null) {
                throw new IllegalArgumentException(map + " has a null as a key or a value: leave it out");
            }
            Object old = before.get(key);
            if (isShown(value) && !Objects.deepEquals(old, value)) {
                put(map.at(keys.nameOf(key)), isShown(old) ? old : null, value, edits);
            }
        });
        before.forEach((key, old) -> {
            if (isShown(old) && !isShown(after.get(key))) {
                remove(map.at(keys.nameOf(key)), old, edits);
            }
        });
    }

    private void put(Place entry, @Nullable Object before, Object after, List<Runnable> edits) {
        if (isQuantities && entry.bigCount().signum() < 0) {
            /* Concurrent decrements left a debt that the user has not seen. A removal cancels it once, however many replicas do that. */
            edits.add(() -> entry.removeOnly(Kind.COUNTER));
        } else if (before == null && values.kind() == Kind.SET) {
            edits.add(() -> entry.touch(Kind.SET)); // an empty set writes nothing else
        }
        values.compare(entry, before, after, edits);
    }

    /* a change that has arrived since the record was read is kept, as a concurrent one would be */
    private void remove(Place entry, Object before, List<Runnable> edits) {
        Object present = values.read(
                        entry.document(), entry.names(), entry.names().size())
                .orElse(null);
        if (present == null) {
            return;
        }
        if (values.kind() == Kind.COUNTER) {
            BigInteger rest = FieldForm.big(present).subtract(FieldForm.big(before));
            boolean stays = isQuantities ? rest.signum() > 0 : rest.signum() != 0;
            values.compare(entry, present, stays ? rest : null, edits);
        } else if (Objects.deepEquals(present, before)) {
            values.compare(entry, before, null, edits);
        }
    }
}
