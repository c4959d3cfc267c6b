// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.AbstractMap.SimpleImmutableEntry;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Shows a set, a list or a map of a record as a list of items, each with a key and a content. An element is both its key and its content.
 *
 * @param form the form of the whole field
 * @param ids the form of the items if the field is a list that merges by id
 */
record CollectionItems(FieldForm form, @Nullable ItemForm ids) {

    static CollectionItems of(FieldForm form) {
        return new CollectionItems(form, form.compound() instanceof ListForm list ? list.items() : null);
    }

    /** Returns the form in which the content of an item merges, or null if an item is one value. */
    @Nullable
    FieldForm contents() {
        MapForm entries = form.entries();
        return ids != null ? ids.record() : entries != null ? entries.values() : null;
    }

    boolean isOrdered() {
        return form.kind() != Kind.SET && form.entries() == null;
    }

    boolean mayHaveEqualKeys() {
        return form.kind() == Kind.LIST || form.kind() == Kind.MOVABLE_LIST;
    }

    /** Returns the items of a value, or null if it has a null, which the write refuses. */
    @Nullable
    List<Object> in(Object value) {
        List<Object> items = new ArrayList<>(value instanceof Map<?, ?> map ? map.entrySet() : (Collection<?>) value);
        boolean hasNull = items.stream()
                .anyMatch(item -> item == null
                        || (ids != null && ids.id().get(item) == null)
                        || (form.entries() != null
                                && item instanceof Map.Entry<?, ?> entry
                                && (entry.getKey() == null || entry.getValue() == null)));
        return hasNull ? null : items;
    }

    /** Returns the set, the list or the map with some items. */
    Object valueOf(List<Object> items) {
        if (form.entries() != null) {
            Map<Object, Object> map = new LinkedHashMap<>();
            items.forEach(item -> map.put(keyOf(item), contentOf(item)));
            return Collections.unmodifiableMap(map);
        }
        return form.kind() == Kind.SET
                ? Collections.unmodifiableSet(new LinkedHashSet<>(items))
                : Collections.unmodifiableList(items);
    }

    /** Returns whether a set or a map has the key of an item by its own comparison, which may be that of a comparator. */
    boolean has(Object value, Object item) {
        return value instanceof Map<?, ?> map
                ? map.containsKey(keyOf(item))
                : form.kind() == Kind.SET && ((Collection<?>) value).contains(item);
    }

    Object keyOf(Object item) {
        return ids != null ? ids.nameOf(item) : form.entries() != null ? ((Map.Entry<?, ?>) item).getKey() : item;
    }

    Object contentOf(Object item) {
        return form.entries() != null ? ((Map.Entry<?, ?>) item).getValue() : item;
    }

    /** Returns an item with another content. Only the entry of a map keeps its key. */
    Object with(Object item, @Nullable Object content) {
        Objects.requireNonNull(content);
        return form.entries() != null ? new SimpleImmutableEntry<>(keyOf(item), content) : content;
    }

    /** Returns for each of some keys the index of an earlier one that is the same, or a negative number. No index is there twice. */
    int[] originsOf(List<Object> keys, List<Object> earlier) {
        if (mayHaveEqualKeys()) {
            return StoredList.originsIn(earlier, keys, form.form());
        }
        Map<Object, Integer> indexes = new LinkedHashMap<>();
        for (int index = 0; index < earlier.size(); index++) {
            indexes.putIfAbsent(earlier.get(index), index);
        }
        return keys.stream()
                .mapToInt(key -> Objects.requireNonNullElse(indexes.remove(key), -1))
                .toArray();
    }
}
