// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Adjacent blocks, or adjacent groups of them. */
final class BlockGroup extends BlockNode {

    final List<BlockNode> children = new ArrayList<>();

    void insert(int position, BlockNode child) {
        children.add(position, child);
        child.parent = this;
        add(child.visible, child.marks);
    }

    void remove(BlockNode child) {
        children.remove(child);
        child.parent = null;
        add(-child.visible, -child.marks);
    }

    /** Returns the number of visible elements in the children before one. */
    int visibleBefore(BlockNode child) {
        int sum = 0;
        for (int position = 0; children.get(position) != child; position++) {
            sum += children.get(position).visible;
        }
        return sum;
    }

    /** Applies the marks of the whole sequence before a child. */
    void applyMarksBefore(BlockNode child, Map<String, @Nullable Object> attributes) {
        if (parent != null) {
            parent.applyMarksBefore(this, attributes);
        }
        for (int position = 0; children.get(position) != child; position++) {
            BlockNode earlier = children.get(position);
            if (earlier.marks > 0) {
                earlier.effect().applyTo(attributes);
            }
        }
    }

    @Override
    Effect findEffect() {
        Effect all = new Effect();
        for (BlockNode child : children) {
            if (child.marks > 0) {
                all.ended().addAll(child.effect().ended());
                child.effect().applyTo(all.begun());
            }
        }
        return all;
    }
}
