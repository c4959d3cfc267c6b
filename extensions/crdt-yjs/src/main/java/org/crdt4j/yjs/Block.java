// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A run of adjacent items of a sequence, with totals over them. */
final class Block extends BlockNode {

    final Blocks blocks;
    Item first;
    int items;

    Block(Blocks blocks, Item first) {
        this.blocks = blocks;
        this.first = first;
    }

    /** Adds an item to the totals, or subtracts it if the sign is -1. */
    void count(Item item, int sign) {
        items += sign;
        add(sign * item.visible(), item.isActiveMark() ? sign : 0);
    }

    @Override
    void add(int moreVisible, int moreMarks) {
        if (moreVisible != 0) {
            blocks.resized(this);
        }
        super.add(moreVisible, moreMarks);
    }

    @Override
    Effect findEffect() {
        Map<String, @Nullable Object> last = new LinkedHashMap<>();
        for (Item item = first; item != null && item.block == this; item = item.right) {
            if (item.isActiveMark()) {
                last.put(item.mark().name(), item.mark().value());
            }
        }
        Effect effect = new Effect();
        last.forEach((name, value) -> {
            Marks.set(effect.begun(), name, value);
            if (!effect.begun().containsKey(name)) {
                effect.ended().add(name);
            }
        });
        return effect;
    }
}
