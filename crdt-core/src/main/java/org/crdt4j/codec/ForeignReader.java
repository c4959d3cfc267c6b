// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.ForeignValue;
import org.jspecify.annotations.Nullable;

/**
 * Reads records and enums that are not registered here as {@link ForeignValue}s.
 *
 * @param layouts the descriptions that other versions have given, by id
 */
record ForeignReader(ValueClasses classes, Limits limits, Map<Integer, List<ClassLayout>> layouts) {

    /** Returns the content of a value, unless it is unknown for another reason than a missing registration. */
    Optional<Object> open(byte[] unknownValue) {
        ValueReader in = new ValueReader(new ByteReader(unknownValue, limits), classes);
        try {
            return Optional.of(in.withForeign(this, () -> in.readWhole(false, false)))
                    .filter(ForeignValue::isIn);
        } catch (CrdtException unreadable) {
            return Optional.empty();
        }
    }

    /** Reads what follows the id of a class. */
    ForeignValue read(int tag, int id, ValueReader in) {
        if (tag == Tag.ENUM) {
            return new ForeignValue.Constant(in.readText());
        }
        ClassLayout layout = layoutOf(id)
                .filter(any -> tag == Tag.RECORD)
                .orElseThrow(() -> new IncompatibleTypeException("the class " + id + " has no description"));
        List<String> names = layout.firstNames();
        Map<String, @Nullable Object> byName = new HashMap<>();
        int size = in.readSize();
        for (int place = 0; place < Math.max(size, names.size()); place++) {
            if (place < names.size() && !byName.containsKey(names.get(place))) {
                byName.put(names.get(place), place < size ? in.readOwnPart() : new ForeignValue.Omitted());
            } else if (place < size) {
                in.passPart();
            }
        }
        return new ForeignValue.Components(layout.name(), byName);
    }

    /* Later versions only add components. If the descriptions differ in another way, it is not known which one applies. */
    private Optional<ClassLayout> layoutOf(int id) {
        List<ClassLayout> all = layouts.getOrDefault(id, List.of());
        return all.stream()
                .max(Comparator.comparingInt(layout -> layout.names().size()))
                .filter(latest -> all.stream().allMatch(earlier -> continues(latest, earlier)));
    }

    private static boolean continues(ClassLayout latest, ClassLayout earlier) {
        return latest.name().equals(earlier.name())
                && latest.firstNames().subList(0, earlier.names().size()).equals(earlier.firstNames());
    }
}
