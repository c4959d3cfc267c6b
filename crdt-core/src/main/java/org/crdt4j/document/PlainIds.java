// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Recognises the items of a list that {@linkplain MergeById merges by id} in their plain form, without their record. */
final class PlainIds {

    private final Map<String, Map<?, ?>> items = new HashMap<>();

    /* release 0.4.0 stored no field for an id that equals its default, so it is null here */
    private final Map<@Nullable Object, String> names = new HashMap<>();

    private @Nullable Object idField;

    private PlainIds() {}

    static PlainIds of(StoredItems stored) {
        PlainIds ids = new PlainIds();
        stored.list()
                .live(Kind.DOCUMENT)
                .map(list -> StoredItems.itemsIn(((Document) list).value()))
                .ifPresent(items -> items.forEach(ids::add));
        return ids;
    }

    private void add(String name, Map<?, ?> fields) {
        Map<?, ?> plain = (Map<?, ?>) Objects.requireNonNull(PlainValues.of(StoredItems.fieldsOf(fields)));
        if (PlainValues.of(fields.get(StoredItems.ADDED)) instanceof List<?> idFields && !idFields.isEmpty()) {
            idField = idFields.get(0);
        }
        items.put(name, plain);
        names.put(idOf(plain), name);
    }

    private @Nullable Object idOf(Map<?, ?> item) {
        return PlainValues.comparable(item.get(idField));
    }

    /** Returns the name of the stored item with the same id as a plain value, if there is one. */
    Optional<String> nameOf(@Nullable Object item) {
        return item instanceof Map<?, ?> fields ? Optional.ofNullable(names.get(idOf(fields))) : Optional.empty();
    }

    boolean areSame(@Nullable Object one, @Nullable Object other) {
        return one instanceof Map<?, ?> first
                && other instanceof Map<?, ?> second
                && Objects.equals(idOf(first), idOf(second));
    }

    /** Returns the plain form of a stored item. */
    Map<?, ?> itemOf(String name) {
        return Objects.requireNonNull(items.get(name));
    }
}
