// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/**
 * Applies local changes of text attributes, within a transaction. An attribute is in effect from its mark to the next mark of the same
 * name. The edits of one instance must go from left to right.
 */
final class Marks {

    private final Store store;
    private final Branch branch;
    private final Editing editing;

    /* where the previous edit began, and the attributes there; so a series of edits passes the text once */
    private @Nullable Item passed;
    private Map<String, @Nullable Object> attributesThere = Map.of();

    Marks(Branch branch) {
        this.store = branch.store;
        this.branch = branch;
        this.editing = new Editing(branch);
    }

    /** Sets an attribute, or removes it if the value is null. */
    static void set(Map<String, @Nullable Object> attributes, String name, @Nullable Object value) {
        if (value == null || value == Values.UNDEFINED) {
            attributes.remove(name);
        } else {
            attributes.put(name, value);
        }
    }

    private Map<String, @Nullable Object> attributesAfter(@Nullable Item item) {
        if (!branch.hasMarks) {
            return new LinkedHashMap<>();
        }
        Item at = passed;
        if (at == null) {
            attributesThere = branch.blocks().attributesAfter(item);
        }
        while (at != null && at != item) {
            at = Objects.requireNonNull(at.right);
            if (at.isActiveMark()) {
                set(attributesThere, at.mark().name(), at.mark().value());
            }
        }
        passed = item;
        return new LinkedHashMap<>(attributesThere);
    }

    /** Inserts text, an embedded value or a shared type, with exactly these attributes. */
    void insert(int index, int kind, int length, @Nullable Object content, Map<String, @Nullable Object> attributes) {
        Item left = editing.cutAt(index);
        Map<String, @Nullable Object> now = attributesAfter(left);
        Map<String, @Nullable Object> wanted = new LinkedHashMap<>();
        now.keySet().forEach(name -> wanted.put(name, null));
        wanted.putAll(attributes);
        for (Item next = editing.after(left);
                next != null && (next.deleted || isWanted(next, wanted));
                next = next.right) {
            if (!next.deleted) {
                set(now, next.mark().name(), next.mark().value());
            }
            left = next;
        }
        Map<String, @Nullable Object> back = new LinkedHashMap<>();
        for (Map.Entry<String, @Nullable Object> entry : wanted.entrySet()) {
            Object before = now.get(entry.getKey());
            if (!Values.same(before, entry.getValue())) {
                back.put(entry.getKey(), before);
                left = insertMark(left, entry.getKey(), entry.getValue());
            }
        }
        restore(editing.insertAfter(left, kind, length, content), back);
    }

    private static boolean isWanted(Item item, Map<String, @Nullable Object> wanted) {
        return item.kind == Item.FORMAT
                && wanted.containsKey(item.mark().name())
                && Values.same(wanted.get(item.mark().name()), item.mark().value());
    }

    private Item insertMark(@Nullable Item left, String name, @Nullable Object value) {
        return editing.insertAfter(left, Item.FORMAT, 1, new Item.Mark(name, value));
    }

    /* Restores the attributes of the text that follows, except those that marks there set anyway. */
    private void restore(Item from, Map<String, @Nullable Object> back) {
        Item next = from.right;
        while (next != null && (next.deleted || next.kind == Item.FORMAT)) {
            if (!next.deleted) {
                back.remove(next.mark().name());
            }
            next = next.right;
        }
        Item left = from;
        for (Map.Entry<String, @Nullable Object> entry : back.entrySet()) {
            left = insertMark(left, entry.getKey(), entry.getValue());
        }
    }

    /** Changes the attributes of a part of the text; a null value removes one. */
    void format(int index, int count, Map<String, @Nullable Object> attributes) {
        editing.cutAt(index + count);
        Item left = editing.cutAt(index);
        Map<String, @Nullable Object> now = attributesAfter(left);
        Map<String, @Nullable Object> back = new LinkedHashMap<>();
        for (Map.Entry<String, @Nullable Object> entry : attributes.entrySet()) {
            Object before = now.get(entry.getKey());
            back.put(entry.getKey(), before);
            if (!Values.same(before, entry.getValue())) {
                left = insertMark(left, entry.getKey(), entry.getValue());
            }
        }
        int rest = count;
        while (rest > 0) {
            left = Objects.requireNonNull(editing.after(left));
            if (left.isActiveMark() && attributes.containsKey(left.mark().name())) {
                back.put(left.mark().name(), left.mark().value());
                store.transaction.delete(left);
            }
            rest -= left.visible();
        }
        back.entrySet().removeIf(entry -> Values.same(entry.getValue(), attributes.get(entry.getKey())));
        if (left != null) {
            restore(left, back);
        }
    }
}
