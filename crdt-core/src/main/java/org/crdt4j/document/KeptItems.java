// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.internal.SortedTree;
import org.crdt4j.sequence.KeyPlaces;
import org.crdt4j.sequence.KeyPlaces.Spot;

/**
 * The shown items of a list that {@linkplain MergeById merges by id}, as {@link org.crdt4j.map.KeptReads} keeps them.
 *
 * @param items the items by their places
 * @param places the order at the time of the read
 */
record KeptItems(SortedTree<Spot, Object> items, KeyPlaces places) {

    /** Reads all items of a list. */
    static KeptItems of(Document list, ItemForm form, int depth) {
        KeyPlaces places = KeyPlaces.NONE.in(StoredItems.orderIn(list), _ -> {});
        List<Map.Entry<Spot, Object>> items = new ArrayList<>();
        for (FieldName field : list.storedFields()) {
            Object item = field.kind() == Kind.DOCUMENT
                    ? form.read(list, field.name(), depth).orNull()
                    : null;
            if (item != null) {
                items.add(Map.entry(places.spotOf(field.name()), item));
            }
        }
        items.sort(Map.Entry.comparingByKey());
        list.reads().count(items.size());
        return new KeptItems(
                SortedTree.ofSorted(Comparator.<Spot>naturalOrder(), items, Map.Entry::getKey, Map.Entry::getValue),
                places);
    }

    /** Returns these items without those in some fields. */
    KeptItems without(List<FieldName> changed) {
        SortedTree<Spot, Object> rest = items;
        for (FieldName field : changed) {
            rest = field.kind() == Kind.DOCUMENT ? rest.without(places.spotOf(field.name())) : rest;
        }
        return new KeptItems(rest, places);
    }

    /** Returns these items in the present order of a list, with those that they {@linkplain #without lack}. */
    KeptItems with(List<FieldName> changed, Document list, ItemForm form, int depth) {
        Set<String> moved = new HashSet<>();
        KeyPlaces now = changed.contains(StoredItems.ORDER) ? places.in(StoredItems.orderIn(list), moved::add) : places;
        SortedTree<Spot, Object> all = items;
        for (String name : moved) {
            all = all.without(places.spotOf(name));
        }
        for (String name : moved) {
            Object item = items.get(places.spotOf(name));
            all = item == null ? all : all.with(now.spotOf(name), item);
        }
        for (FieldName field : changed) {
            Object item = field.kind() == Kind.DOCUMENT
                    ? form.read(list, field.name(), depth).orNull()
                    : null;
            all = item == null ? all : all.with(now.spotOf(field.name()), item);
        }
        list.reads().count(Math.max(0, all.size() - items.size()));
        return new KeptItems(all, now);
    }

    List<Object> asList() {
        return Collections.unmodifiableList(new SharedList(items));
    }

    /** Returns the index of the item with a name, or a negative number if none is shown. */
    int indexOf(String name) {
        return items.indexOf(places.spotOf(name));
    }

    /** Returns whether the order has the proper entry of each item. */
    boolean areAllOrdered() {
        return !places.hasCopies() && (items.isEmpty() || items.keyAt(0).isOrdered());
    }
}
