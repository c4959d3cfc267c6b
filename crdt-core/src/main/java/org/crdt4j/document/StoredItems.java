// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.crdt4j.causality.DotMap;
import org.crdt4j.internal.Contents;
import org.crdt4j.map.KeyRole;
import org.crdt4j.map.KeyedStore;
import org.crdt4j.sequence.KeyOrder;
import org.crdt4j.sequence.MovableList;
import org.jspecify.annotations.Nullable;

/**
 * How a list that {@linkplain MergeById merges by id} is stored. It uses only kinds that replicas of every version merge.
 *
 * <p>The list is a nested document. It has a nested document for each item, named after the item's id, and a movable list of these names,
 * {@link #ORDER}. Only the addition of an item writes its register {@link #ADDED}. A removal therefore removes that register even if it is
 * concurrent with an edit or a move, and whatever these leave behind is not an item.
 *
 * <p>Removals by different replicas can arrive in any order, so for a while an item may lack its place in the order, or the list its order.
 * Such items come first, sorted by name.
 *
 * @param list the place of the list
 */
record StoredItems(Place list) {

    static final FieldName ORDER = new FieldName("@order", Kind.MOVABLE_LIST);

    /** Holds the name of the field with the id, by which items in JSON are recognised. No field of JSON gets this kind. */
    static final FieldName ADDED = new FieldName("@id", Kind.MULTI_VALUE);

    /** Returns the names of the items of a list's document, in their order. They may include those of removed items. */
    static Set<String> namesIn(Document fields) {
        KeyOrder order = orderIn(fields);
        return withUnordered(fields.keys(), order == null ? Set.of() : order.keys());
    }

    /** Returns the order in a list's document, for reading until the next change; null if it is absent. */
    static @Nullable KeyOrder orderIn(Document fields) {
        return fields.<MovableList<Object>, KeyOrder>readAt(List.of(ORDER.name()), ORDER.kind(), KeyOrder::new)
                .orElse(null);
    }

    private static Set<String> withUnordered(Set<?> fields, Set<String> ordered) {
        Set<String> unordered = new TreeSet<>();
        for (Object key : fields) {
            if (key instanceof FieldName field && field.kind() == Kind.DOCUMENT && !ordered.contains(field.name())) {
                unordered.add(field.name());
            }
        }
        if (unordered.isEmpty()) {
            return ordered;
        }
        Set<String> all = new LinkedHashSet<>(unordered);
        all.addAll(ordered);
        return all;
    }

    /** Returns whether a document is an item. Release 0.5.0 could write {@link #ADDED} beside a removal that took the id. */
    static boolean isItem(Document fields) {
        return fields.field(ADDED)
                .filter(added -> !fields.lacksDot()
                        || ((Set<?>) added.value())
                                .stream()
                                        .anyMatch(id -> id instanceof String name
                                                && !name.isEmpty()
                                                && !fields.kindsOf(name).isEmpty()))
                .isPresent();
    }

    /**
     * Returns whether a field of a document's store is what a concurrent edit has left of a removed item.
     *
     * @param other the store before or after the change that is being reported, which may alone show that the document is a list
     */
    static boolean isRemainder(
            DotMap<FieldName, KeyedStore<FieldStore>> store,
            DotMap<FieldName, KeyedStore<FieldStore>> other,
            FieldName field) {
        return field.kind() == Kind.DOCUMENT
                && !hasItem(store, field)
                && (store.containsKey(ORDER) || other.containsKey(ORDER) || hasItem(other, field));
    }

    private static boolean hasItem(DotMap<FieldName, KeyedStore<FieldStore>> store, FieldName field) {
        return additionOf(store, field) != null;
    }

    @SuppressWarnings("unchecked") // the store of a nested document
    private static @Nullable KeyedStore<FieldStore> additionOf(
            DotMap<FieldName, KeyedStore<FieldStore>> store, FieldName field) {
        KeyedStore<FieldStore> item = store.get(field);
        return item == null
                ? null
                : ((DotMap<FieldName, KeyedStore<FieldStore>>) item.child().content()).get(ADDED);
    }

    /** Returns the items of a document's {@linkplain Document#value value} by name and in their order; null if it is not such a list. */
    static @Nullable Map<String, Map<?, ?>> itemsIn(Map<?, ?> value) {
        if (value.isEmpty() || !(value.keySet().iterator().next() instanceof FieldName)) {
            return null;
        }
        Set<String> ordered = new LinkedHashSet<>();
        if (value.get(ORDER) instanceof List<?> order) {
            order.forEach(entry -> ordered.add(String.valueOf(entry)));
            ordered.remove("");
        }
        Map<String, Map<?, ?>> items = new LinkedHashMap<>();
        for (String name : withUnordered(value.keySet(), ordered)) {
            if (value.get(new FieldName(name, Kind.DOCUMENT)) instanceof Map<?, ?> item && item.containsKey(ADDED)) {
                items.put(name, item);
            }
        }
        return items.isEmpty() && !value.containsKey(ORDER) ? null : items;
    }

    /** Returns the value of an item without {@link #ADDED}. */
    static Map<?, ?> fieldsOf(Map<?, ?> item) {
        Map<?, ?> fields = new LinkedHashMap<>(item);
        fields.remove(ADDED);
        return fields;
    }

    boolean exists() {
        return list.has(Kind.DOCUMENT);
    }

    boolean isList() {
        return list.live(Kind.DOCUMENT)
                .filter(fields -> itemsIn(((Document) fields).value()) != null)
                .isPresent();
    }

    boolean has(String name) {
        return list.live(Kind.DOCUMENT)
                .filter(fields -> has((Document) fields, name))
                .isPresent();
    }

    /* An item that no removal has touched is recognised by its dots, without a view of its fields. */
    private static boolean has(Document list, String name) {
        FieldName field = new FieldName(name, Kind.DOCUMENT);
        return (list.hasDot(field) && KeyRole.WRITTEN.isIn(additionOf(list.frozenStore(), field)))
                || list.field(field).filter(item -> isItem((Document) item)).isPresent();
    }

    /** Removes the fields of an item. Its name still has to be removed from the order. */
    void discard(String name) {
        list.at(name).removeOnly(Kind.DOCUMENT);
    }

    void reorder(Consumer<KeyOrder> changes) {
        list.at(ORDER.name()).updateMovableList(order -> changes.accept(new KeyOrder(order)));
    }

    /** Moves an item before another one. */
    void moveBefore(String name, String next) {
        boolean isOrdered = list.document()
                .readAt(
                        list.at(ORDER.name()).names(),
                        ORDER.kind(),
                        (MovableList<Object> order) -> new KeyOrder(order).contains(next))
                .orElse(false);
        if (!isOrdered) {
            List<String> names =
                    new ArrayList<>(namesIn((Document) list.live(Kind.DOCUMENT).orElseThrow()));
            names.removeIf(other -> !has(other));
            reorder(order -> order.edit(names, names));
        }
        reorder(order -> order.moveBefore(name, next));
    }

    /** Goes with every edit, so that the document is still recognised as a list after a concurrent removal of the whole list. */
    void touch() {
        list.at(ORDER.name()).touch(ORDER.kind());
    }

    /** Changes the fields of one item. */
    interface ItemEdits<I> {

        /**
         * Adds the edits that change an item.
         *
         * @param before the item as it was read, null for a new one
         */
        void compare(String name, @Nullable I before, I after, WritePlan plan);
    }

    /**
     * Adds the edits that change the list from one value to another. Changes that have arrived since it was read stay, as concurrent ones
     * would.
     *
     * @param before the items as they were read, by name and in their order
     * @param after the new items
     */
    <I> void compare(Map<String, I> before, Map<String, I> after, ItemEdits<I> items, WritePlan plan) {
        List<String> wanted = new ArrayList<>(after.keySet());
        List<String> read = new ArrayList<>(before.keySet());
        if (wanted.equals(read)) {
            compare(before, after, items, null, plan);
            return;
        }
        Document stored = (Document) list.live(Kind.DOCUMENT).orElse(null);
        wanted.removeIf(name -> before.containsKey(name) && (stored == null || !has(stored, name)));
        compare(before, after, items, order -> order.edit(read, wanted), plan);
    }

    /**
     * Like the other form, for maps that need to have only the changed items.
     *
     * @param arrangement changes the order; null if the ids and their order are the same
     */
    <I> void compare(
            Map<String, I> before,
            Map<String, I> after,
            ItemEdits<I> items,
            @Nullable Consumer<KeyOrder> arrangement,
            WritePlan plan) {
        /* The trial of a write runs on an empty document, and has to check the edits of all items. */
        boolean isTrial = !exists() && plan.purpose != WritePlan.Purpose.LATE_CHANGE;
        after.forEach((name, item) -> {
            I old = before.get(name);
            if (old == null || (!Contents.areSame(old, item) && (isTrial || has(name)))) {
                items.compare(name, old, item, plan);
            }
        });
        if (arrangement == null) {
            plan.add(this::touch);
            return;
        }
        List<String> removed = new ArrayList<>(before.keySet());
        removed.removeIf(after::containsKey);
        removed.forEach(name -> plan.add(() -> discard(name)));
        plan.add(() -> reorder(arrangement.andThen(order -> removed.forEach(order::drop))));
    }
}
