// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.internal.Contents;
import org.crdt4j.internal.RecordType;
import org.jspecify.annotations.Nullable;

/**
 * A stored value or an element inside it, and what this version shows for it. An element is read by reading a collection that has only that
 * element, so it is converted exactly as it is in the whole value.
 *
 * @param key the key of the element if it is in a map
 * @param shown an object that equals no other if the value cannot be shown
 * @param reader shows a value that is stored in this place
 */
record StoredPart(
        @Nullable Key key,
        @Nullable Object stored,
        @Nullable Object shown,
        Function<@Nullable Object, @Nullable Object> reader) {

    record Key(@Nullable Object stored, @Nullable Object shown) {}

    static List<StoredPart> all(ValueForm form, Collection<?> stored) {
        return stored.stream()
                .map(value -> of(null, value, any -> read(form, any)))
                .toList();
    }

    private static StoredPart of(
            @Nullable Key key, @Nullable Object stored, Function<@Nullable Object, @Nullable Object> reader) {
        return new StoredPart(key, stored, reader.apply(stored), reader);
    }

    private static Object read(ValueForm form, @Nullable Object stored) {
        try {
            return stored == null ? new Object() : form.shown(stored, "").orElseGet(Object::new);
        } catch (IncompatibleTypeException | ArithmeticException unfit) {
            return new Object(); // a value of another class is replaced as a whole
        }
    }

    /** Returns whether a shown value only holds other values. */
    static boolean isContainer(@Nullable Object shown) {
        return (shown instanceof Collection || shown instanceof Map || shown instanceof Optional)
                && !RecordType.describes(shown.getClass());
    }

    Object storedValue() {
        return Objects.requireNonNull(stored);
    }

    /** Returns a key for a hash table, which stands for this element in its set or its map. */
    Object replicaId() {
        return Contents.keyOf(key == null ? shown : key.shown);
    }

    StoredPart underKeyOf(StoredPart other) {
        return new StoredPart(other.key, stored, shown, reader);
    }

    /** Returns the elements of a collection or an optional, or the values of a map. Any other value has none. */
    List<StoredPart> parts() {
        List<StoredPart> parts = new ArrayList<>();
        if (!isContainer(shown)) {
            return parts;
        }
        if (stored instanceof Map<?, ?> map) {
            map.forEach((name, value) -> {
                Object entry = reader.apply(Collections.singletonMap(name, value));
                Key its = new Key(name, onlyIn(entry instanceof Map<?, ?> one ? one.keySet() : entry));
                parts.add(new StoredPart(
                        its, value, onlyIn(entry), any -> onlyIn(reader.apply(Collections.singletonMap(name, any)))));
            });
        } else {
            Function<@Nullable Object, @Nullable Object> ofElement =
                    any -> onlyIn(reader.apply(holding(Collections.singletonList(any))));
            elementsOf(stored).forEach(element -> parts.add(of(null, element, ofElement)));
        }
        return parts;
    }

    /** Returns this container with other parts. It stays the same object if their stored forms are those that it has. */
    StoredPart with(List<StoredPart> parts) {
        Object changed;
        if (stored instanceof Map) {
            Map<@Nullable Object, @Nullable Object> entries = new LinkedHashMap<>();
            parts.forEach(part -> entries.put(Objects.requireNonNull(part.key).stored, part.stored));
            changed = Collections.unmodifiableMap(entries);
        } else {
            changed = holding(parts.stream().map(StoredPart::stored).toList());
        }
        return Contents.areSame(stored, changed) ? this : new StoredPart(key, changed, shown, reader);
    }

    private Object holding(List<?> elements) {
        if (stored instanceof Optional) {
            return Optional.ofNullable(elements.get(0));
        }
        return stored instanceof Set ? Collections.unmodifiableSet(new LinkedHashSet<>(elements)) : elements;
    }

    private static @Nullable Object onlyIn(@Nullable Object container) {
        Collection<?> elements = container instanceof Map<?, ?> map ? map.values() : elementsOf(container);
        return elements.size() == 1 ? elements.iterator().next() : new Object();
    }

    private static Collection<?> elementsOf(@Nullable Object container) {
        if (container instanceof Optional<?> optional) {
            return optional.isPresent() ? List.of(optional.get()) : List.of();
        }
        return container instanceof Collection<?> elements ? elements : List.of();
    }
}
