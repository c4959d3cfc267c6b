// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The shown items of a list that {@linkplain MergeById merges by id}, as {@link org.crdt4j.map.KeptReads} keeps them.
 *
 * @param items the items in their order
 * @param positions the index of each item, by its name
 */
record KeptItems(SharedList items, Map<String, Integer> positions) {

    /** Reads a list, and takes its unchanged items from an earlier result. */
    static KeptItems of(Document list, ItemForm form, int depth, @Nullable KeptItems earlier, Set<FieldName> changed) {
        Function<String, Optional<Object>> reader =
                name -> Optional.ofNullable(form.read(list, name, depth).orNull());
        KeptItems edited = earlier == null ? null : earlier.withEdits(changed, reader);
        if (edited != null) {
            return edited;
        }
        Set<String> names = StoredItems.namesIn(list);
        List<Object> items = new ArrayList<>(names.size());
        Map<String, Integer> positions = new HashMap<>();
        for (String name : names) {
            Object item = earlier == null || changed.contains(new FieldName(name, Kind.DOCUMENT))
                    ? null
                    : earlier.itemWith(name);
            item = item != null ? item : reader.apply(name).orElse(null);
            if (item != null) {
                positions.put(name, items.size());
                items.add(item);
            }
        }
        list.reads().count(earlier == null ? items.size() : changed.size());
        return new KeptItems(SharedList.of(items), positions);
    }

    /** Returns these items with a placeholder for each changed one. */
    KeptItems without(Set<FieldName> changed) {
        SharedList rest = items;
        for (FieldName field : changed) {
            Integer position = field.kind() == Kind.DOCUMENT ? positions.get(field.name()) : null;
            rest = position == null ? rest : rest.with(position, Read.None.ABSENT);
        }
        return new KeptItems(rest, positions);
    }

    private @Nullable Object itemWith(String name) {
        Integer position = positions.get(name);
        return position == null ? null : items.get(position);
    }

    /* Returns null if an item has appeared, disappeared or moved.  */
    private @Nullable KeptItems withEdits(Set<FieldName> changed, Function<String, Optional<Object>> reader) {
        SharedList edited = items;
        for (FieldName field : changed) {
            Integer position = field.kind() == Kind.DOCUMENT ? positions.get(field.name()) : null;
            Object item = position == null ? null : reader.apply(field.name()).orElse(null);
            if (position == null || item == null) {
                return null;
            }
            edited = edited.with(position, item);
        }
        return new KeptItems(edited, positions);
    }
}
