// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** The items of one shared type: a sequence, and the latest item of each key. */
final class Branch {

    /** A root whose kind is unknown until it is requested, since documents do not contain the kinds of their roots. */
    static final int UNKNOWN = -1;

    static final int ARRAY = 0;
    static final int MAP = 1;
    static final int TEXT = 2;
    static final int ELEMENT = 3;
    static final int FRAGMENT = 4;
    static final int HOOK = 5;
    static final int XML_TEXT = 6;

    final Store store;
    int kind;

    /** The name of a root or an element, otherwise null. */
    final @Nullable String name;

    /** The item that contains it, null for a root. */
    @Nullable
    Item item;

    @Nullable
    Item start;

    /** The latest item of each key, deleted or not. Only {@link #setLatest} changes it. */
    Map<String, Item> map = Map.of();

    int length;
    boolean hasMarks;

    /** Whether it only presents an element that is no shared type, and is no part of the document. */
    boolean isStandIn;

    /** Created when the first position is looked up. */
    @Nullable
    Blocks blocks;

    /** The object that applications use. */
    @Nullable
    YType view;

    Branch(Store store, int kind, @Nullable String name) {
        this.store = store;
        this.kind = kind;
        this.name = name;
    }

    boolean isText() {
        return kind == TEXT || kind == XML_TEXT;
    }

    boolean hasName() {
        return kind == ELEMENT || kind == HOOK;
    }

    String name() {
        return Objects.requireNonNull(name);
    }

    boolean isDeleted() {
        return item != null && item.deleted;
    }

    boolean isEmpty() {
        return length == 0 && !hasEntries();
    }

    boolean hasEntries() {
        return map.values().stream().anyMatch(latest -> !latest.deleted);
    }

    /** Returns the stored value of each key that has one, sorted. */
    Map<String, @Nullable Object> entries() {
        Map<String, @Nullable Object> entries = new TreeMap<>();
        map.forEach((key, latest) -> {
            if (!latest.deleted) {
                entries.put(key, latest.lastValue());
            }
        });
        return entries;
    }

    void setLatest(String key, Item latest) {
        if (map.isEmpty()) {
            map = new HashMap<>(4);
        }
        map.put(key, latest);
    }

    /** Returns the first item of the sequence, or of a key. */
    @Nullable
    Item first(@Nullable String key) {
        if (key == null) {
            return start;
        }
        Item first = map.get(key);
        while (first != null && first.left != null) {
            first = first.left;
        }
        return first;
    }

    Blocks blocks() {
        if (blocks == null) {
            blocks = new Blocks(this);
        }
        return blocks;
    }
}
