// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** A run of adjacent items of a sequence, with totals over them. */
final class Block {

    final Blocks blocks;
    Item first;
    int items;
    int visible;
    int marks;

    @Nullable
    Block previous;

    @Nullable
    Block next;

    private @Nullable Map<String, @Nullable Object> attributes;

    Block(Blocks blocks, Item first) {
        this.blocks = blocks;
        this.first = first;
    }

    /** Adds an item to the totals, or subtracts it if the sign is -1. */
    void count(Item item, int sign) {
        items += sign;
        visible += sign * item.visible();
        if (item.isActiveMark()) {
            countMark(sign);
        }
    }

    void countMark(int sign) {
        marks += sign;
        attributes = null;
    }

    /** Returns the net effect of the marks in this block; a null value ends an attribute. */
    Map<String, @Nullable Object> attributes() {
        Map<String, @Nullable Object> known = attributes;
        if (known == null) {
            known = new LinkedHashMap<>();
            Item item = first;
            while (item != null && item.block == this) {
                if (item.isActiveMark()) {
                    known.put(item.mark().name(), item.mark().value());
                }
                item = item.right;
            }
            attributes = known;
        }
        return known;
    }

    Block previous() {
        return Objects.requireNonNull(previous);
    }

    Block next() {
        return Objects.requireNonNull(next);
    }
}
