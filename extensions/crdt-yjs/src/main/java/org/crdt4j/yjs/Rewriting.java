// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** Gives shared types the content of those of another document, by local edits of what differs, within a transaction. */
final class Rewriting {

    private final Fingerprints fingerprints = new Fingerprints();
    private final boolean isEdited;

    private Rewriting(boolean isEdited) {
        this.isEdited = isEdited;
    }

    /** For an earlier version. An element with another ID and other content is another one: concurrent edits of it must not move over. */
    static Rewriting toEarlier() {
        return new Rewriting(false);
    }

    /** For an edited copy, which has no IDs. A similar element is taken for the same. */
    static Rewriting toEdited() {
        return new Rewriting(true);
    }

    void all(Branch present, Branch wanted) {
        all(present, wanted, 0);
    }

    private void all(Branch present, Branch wanted, int depth) {
        Plain.checkDepth(depth);
        entries(present, wanted, depth);
        if (present.length > 0 || wanted.length > 0) {
            sequence(present, wanted, depth);
        }
    }

    private void entries(Branch present, Branch wanted, int depth) {
        Editing editing = new Editing(present);
        Map<String, @Nullable Object> left = present.entries();
        wanted.entries().forEach((key, value) -> {
            boolean isThere = left.containsKey(key);
            Object stored = left.remove(key);
            if (!isThere || !Pairing.canStay(stored, value)) {
                Item item = Objects.requireNonNull(wanted.map.get(key));
                stored = copy(item, item.length - 1, item.length, present.store);
                editing.set(key, item.kind, stored);
            }
            if (stored instanceof Branch inside && value instanceof Branch model) {
                all(inside, model, depth + 1);
            }
        });
        left.keySet().forEach(editing::remove);
    }

    /** Rewrites the sequence and leaves the keys. */
    void sequence(Branch branch, Branch model, int depth) {
        Row present = new Row(branch);
        Row wanted = new Row(model);
        int[] partners = Pairing.of(present, wanted, fingerprints, isEdited);
        Marks marks = new Marks(branch);
        int next = 0; // the first present element that is neither kept nor deleted yet
        for (int at = 0; at < wanted.size(); ) {
            int index = partners[at];
            int count;
            if (index < 0) {
                count = insert(branch.store, marks, wanted, at, partners, depth);
            } else {
                new Editing(branch).delete(at, index - next);
                count = 1;
                while (at + count < wanted.size()
                        && partners[at + count] == index + count
                        && Values.same(present.marks(index + count), present.marks(index))
                        && Values.same(wanted.marks(at + count), wanted.marks(at))) {
                    count++;
                }
                format(marks, at, count, present.marks(index), wanted.marks(at));
                for (int i = 0; i < count; i++) {
                    if (wanted.item(at + i).kind == Item.TYPE) {
                        all(
                                present.item(index + i).branch(),
                                wanted.item(at + i).branch(),
                                depth + 1);
                    }
                }
                next = index + count;
            }
            at += count;
        }
        if (isEdited
                && wanted.size() == 0
                && branch.hasName()
                && present.size() == 1
                && present.item(0).content instanceof Branch text
                && text.kind == Branch.XML_TEXT) {
            new Editing(text)
                    .delete(0, text.length); // editors keep the empty text of a paragraph: someone may be typing in it
        } else {
            new Editing(branch).delete(wanted.size(), present.size() - next);
        }
    }

    /* Inserts the next wanted elements of one item; returns their number. */
    private int insert(Store store, Marks marks, Row wanted, int at, int[] partners, int depth) {
        Item item = wanted.item(at);
        int from = wanted.offset(at);
        int count = 1;
        while (from + count < item.length && partners[at + count] < 0) {
            count++;
        }
        Object content = copy(item, from, from + count, store);
        marks.insert(at, item.kind, count, content, wanted.marks(at));
        if (content instanceof Branch inside) {
            all(inside, item.branch(), depth + 1);
        }
        return count;
    }

    private static @Nullable Object copy(Item item, int from, int to, Store store) {
        return item.content instanceof Branch type ? new Branch(store, type.kind, type.name) : item.part(from, to);
    }

    private static void format(
            Marks marks,
            int position,
            int count,
            Map<String, @Nullable Object> present,
            Map<String, @Nullable Object> wanted) {
        Map<String, @Nullable Object> changes = new LinkedHashMap<>();
        present.keySet().forEach(name -> changes.put(name, null));
        changes.putAll(wanted);
        changes.entrySet().removeIf(change -> Values.same(change.getValue(), present.get(change.getKey())));
        if (!changes.isEmpty()) {
            marks.format(position, count, changes);
        }
    }
}
