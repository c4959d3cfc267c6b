// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import org.crdt4j.yjs.wire.Values;
import org.jspecify.annotations.Nullable;

/** Applies local edits to one shared type, within a transaction. Items are created and placed as in Yjs. */
final class Editing {

    private final Store store;
    private final Branch branch;

    Editing(Branch branch) {
        this.store = branch.store;
        this.branch = branch;
    }

    /** Splits the item at an index, and returns the part before it; null for the beginning. */
    @Nullable
    Item cutAt(int index) {
        Blocks blocks = branch.blocks();
        if (index == 0) {
            return null;
        }
        Blocks.Place place = blocks.before(index);
        Item item = place.item();
        if (place.offset() < item.length) {
            checkWhole(index, place);
            store.endingAt(item.client, item.clock + place.offset() - 1);
        }
        return item;
    }

    /* Splitting a surrogate pair would destroy both halves, but only at this peer. */
    private static void checkWhole(int index, Blocks.Place place) {
        Item item = place.item();
        if (item.kind == Item.TEXT
                && place.offset() < item.length
                && Character.isHighSurrogate(item.text().charAt(place.offset() - 1))) {
            throw new IllegalArgumentException(
                    "index " + index + " is within a surrogate pair; use the index before or after it");
        }
    }

    @Nullable
    Item after(@Nullable Item left) {
        return left == null ? branch.start : left.right;
    }

    /* Text typed after deleted items creates fewer items than text before them. */
    private @Nullable Item behindDeleted(@Nullable Item first) {
        Item left = first;
        for (Item next = after(left); next != null && next.deleted; next = next.right) {
            left = next;
        }
        return left;
    }

    /** Inserts an item, and returns the item that contains its content. */
    Item insertAfter(@Nullable Item left, int kind, int length, @Nullable Object content) {
        Item right = after(left);
        ClientItems self = store.self();
        Item item = new Item(self, self.end(), kind, length, content);
        item.parent = branch;
        item.left = left;
        item.right = right;
        if (left != null) {
            item.setOrigin(left.client, left.end() - 1);
        }
        if (right != null) {
            item.rightOrigin = right.client;
            item.rightClock = right.clock;
        }
        if (store.placing.extendsLast(item)) {
            return Objects.requireNonNull(left);
        }
        store.placing.place(item);
        return item;
    }

    /** Inserts text with the attributes of the text before it. */
    void insertText(int index, String text) {
        insertAfter(behindDeleted(cutAt(index)), Item.TEXT, text.length(), text);
    }

    /** Inserts plain values. */
    void insertValues(int index, List<? extends @Nullable Object> values) {
        Item left = cutAt(index);
        List<@Nullable Object> plain = new ArrayList<>();
        for (Object value : values) {
            if (value instanceof byte[]) {
                left = insertPlain(left, plain);
                plain = new ArrayList<>();
                left = insertAfter(left, Item.BINARY, 1, value);
            } else {
                plain.add(value);
            }
        }
        insertPlain(left, plain);
    }

    private @Nullable Item insertPlain(@Nullable Item left, List<@Nullable Object> values) {
        return values.isEmpty() ? left : insertAfter(left, Item.VALUES, values.size(), values);
    }

    /** Inserts a new shared type. */
    Branch insertBranch(int index, int kind, @Nullable String name) {
        Branch inserted = new Branch(store, kind, name);
        insertAfter(cutAt(index), Item.TYPE, 1, inserted);
        return inserted;
    }

    void delete(int index, int count) {
        if (count == 0) {
            return;
        }
        checkWhole(index + count, branch.blocks().before(index + count));
        Item item = cutAt(index);
        int left = count;
        while (left > 0) {
            item = Objects.requireNonNull(after(item));
            int visible = item.visible();
            if (visible > left) {
                store.endingAt(item.client, item.clock + left - 1);
                visible = left;
            }
            if (visible > 0) {
                store.transaction.delete(item);
                left -= visible;
            }
        }
    }

    /** Sets the value of a key. */
    void set(String key, @Nullable Object value) {
        if (value instanceof byte[]) {
            set(key, Item.BINARY, value);
        } else {
            set(key, Item.VALUES, new ArrayList<>(Collections.singletonList(value)));
        }
    }

    /** Sets a new shared type as the value of a key. */
    Branch setBranch(String key, int kind) {
        Branch set = new Branch(store, kind, null);
        set(key, Item.TYPE, set);
        return set;
    }

    void set(String key, int kind, @Nullable Object content) {
        ClientItems self = store.self();
        Item item = new Item(self, self.end(), kind, 1, content);
        Item left = branch.map.get(key);
        item.parent = branch;
        item.key = key;
        item.left = left;
        if (left != null) {
            item.setOrigin(left.client, left.end() - 1);
        }
        store.placing.place(item);
    }

    void remove(String key) {
        Item item = branch.map.get(key);
        if (item != null) {
            store.transaction.delete(item);
        }
    }

    /** Returns the stored value of a key; {@link Values#UNDEFINED} if there is none. */
    static @Nullable Object get(Branch branch, String key) {
        Item item = branch.map.get(key);
        return item == null || item.deleted ? Values.UNDEFINED : item.lastValue();
    }
}
