// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.lang.reflect.Method;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;

/** Describes a value without what may differ between two runs: hash codes, and the order of sets and maps. */
final class Shown {
    private static final Pattern IDENTITY = Pattern.compile("[\\w.$/]+@\\p{XDigit}+\\b");

    private static final ClassValue<List<Method>> ACCESSORS = new ClassValue<>() {
        @Override
        protected List<Method> computeValue(Class<?> type) {
            return Stream.of(type.getRecordComponents())
                    .map(RecordComponent::getAccessor)
                    .filter(Method::trySetAccessible)
                    .toList();
        }
    };

    private Shown() {}

    static String of(Object value) {
        if (value instanceof CharSequence) {
            return "\"" + value + "\"";
        } else if (value instanceof Number && !(value instanceof Integer)) {
            return value + " as " + value.getClass().getSimpleName();
        } else if (value instanceof Crdt<?, ?> object) {
            return of(object.value());
        } else if (value instanceof OpCrdt<?, ?, ?> object) {
            return of(object.value());
        } else if (value instanceof Delta<?> delta && !(value instanceof VersionVector)) {
            return delta.isBottom() ? "an empty delta" : "a delta";
        } else if (value instanceof Optional<?> optional) {
            return optional.map(content -> "some " + of(content)).orElse("none");
        } else if (value instanceof Map<?, ?> map) {
            return of(map.entrySet());
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return of(entry.getKey()) + "=" + of(entry.getValue());
        } else if (value instanceof Set<?> set) {
            return set.stream().map(Shown::of).sorted().collect(Collectors.joining(", ", "{", "}"));
        } else if (value instanceof Iterable<?> items) {
            return of(items.iterator());
        } else if (value instanceof Stream<?> items) {
            return of(items.iterator());
        } else if (value instanceof Iterator<?> items) {
            List<String> shown = new ArrayList<>();
            items.forEachRemaining(item -> shown.add(of(item)));
            return shown.toString();
        } else if (value instanceof Object[] items) {
            return of(Arrays.asList(items));
        } else if (value instanceof Record) {
            return value.getClass().getSimpleName()
                    + of(ACCESSORS.get(value.getClass()).stream().map(part -> Methods.invoke(part, value)));
        }
        String text = value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
        return text.contains("@") && IDENTITY.matcher(text).matches() ? "an object" : text;
    }

    /** Describes the result of a call, or the class of its exception. The wording of a message is not promised. */
    static String resultOf(Supplier<?> call) {
        try {
            return of(call.get());
        } catch (RuntimeException thrown) {
            return "throws " + thrown.getClass().getName();
        }
    }
}
