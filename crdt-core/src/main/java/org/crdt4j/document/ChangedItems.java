// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.BitSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.internal.Contents;
import org.crdt4j.sequence.KeyOrder;
import org.jspecify.annotations.Nullable;

/**
 * The items in which two versions of a list that {@linkplain MergeById merges by id} differ. An unchanged item costs one comparison, and
 * gets no name.
 */
final class ChangedItems {

    private static final int NEW = -1;

    /** The edited and the removed items as they were read, by name. */
    final Map<String, Object> read = new LinkedHashMap<>();

    /** The edited and the new items, by name and in their order. */
    final Map<String, Object> wanted = new LinkedHashMap<>();

    /** Places the new and the moved items; null if the ids and their order are the same. */
    @Nullable
    Consumer<KeyOrder> arrangement;

    private final ItemForm form;
    private final List<?> before;
    private final List<?> after;

    private ChangedItems(ItemForm form, List<?> before, List<?> after) {
        this.form = form;
        this.before = before;
        this.after = after;
    }

    /**
     * Compares two versions of a list.
     *
     * @param present gives the items that the document shows now, or null
     * @return null if all items have to be compared by name: if an id is there twice, or if the order has changed both in the document and
     *     in the second version
     */
    static @Nullable ChangedItems between(
            ItemForm form, List<?> before, List<?> after, Supplier<@Nullable KeptItems> present) {
        ChangedItems inPlace = new ChangedItems(form, before, after);
        if (inPlace.allPairsPass(after.iterator(), after.size(), inPlace::compareInPlace)) {
            return inPlace;
        }
        ChangedItems changes = new ChangedItems(form, before, after);
        KeptItems kept = present.get();
        boolean isCurrent = kept != null
                && kept.areAllOrdered()
                && changes.allPairsPass(kept.items().values(), kept.items().size(), form::haveOneId);
        return kept != null && isCurrent && changes.compareWith(kept) ? changes : null;
    }

    /** Returns whether these are the changes between the very same lists. */
    @SuppressWarnings("ReferenceEquality")
    boolean areBetween(List<?> one, List<?> other) {
        return before == one && after == other;
    }

    @SuppressWarnings("ReferenceEquality") // most unchanged items are the same object
    private boolean allPairsPass(Iterator<?> others, int size, BiPredicate<Object, Object> test) {
        if (before.size() != size) {
            return false;
        }
        for (Object old : before) {
            Object other = others.next();
            if (old != other && !test.test(old, other)) {
                return false;
            }
        }
        return true;
    }

    private boolean compareInPlace(Object old, Object now) {
        return form.haveOneId(old, now) && compare(old, now);
    }

    private boolean compare(Object old, Object now) {
        if (Contents.areSame(old, now)) {
            return true;
        }
        String name = form.nameOf(now);
        read.put(name, old);
        return wanted.put(name, now) == null;
    }

    /* Most items follow the one that they have followed before. Only the others are searched by name. */
    private boolean compareWith(KeptItems kept) {
        Object[] olds = before.toArray();
        Object[] items = after.toArray();
        int[] sources = new int[items.length];
        BitSet taken = new BitSet(olds.length);
        int next = 0;
        for (int index = 0; index < items.length; index++) {
            Object item = items[index];
            int source = next < olds.length && form.haveOneId(olds[next], item)
                    ? next
                    : Math.max(NEW, kept.indexOf(form.nameOf(item)));
            sources[index] = source;
            if (source == NEW
                    ? wanted.put(form.nameOf(item), item) != null
                    : taken.get(source) || !compare(olds[source], item)) {
                return false;
            } else if (source != NEW) {
                taken.set(source);
                next = source + 1;
            }
        }
        for (int gone = taken.nextClearBit(0); gone < olds.length; gone = taken.nextClearBit(gone + 1)) {
            read.put(form.nameOf(olds[gone]), olds[gone]);
        }
        arrangement = order -> order.arrange(
                sources,
                index -> form.nameOf(items[index]),
                name -> wanted.containsKey(name) || kept.indexOf(name) >= 0);
        return true;
    }
}
