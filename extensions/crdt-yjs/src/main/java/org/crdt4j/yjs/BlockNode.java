// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** A node in the tree of {@link Blocks}, with totals over the items below it. */
abstract sealed class BlockNode permits Block, BlockGroup {

    /**
     * The net effect of some marks. An attribute that ends and begins again is in both collections, because that moves it to the end of
     * the attributes, whose order decides the order of new marks.
     */
    record Effect(Set<String> ended, Map<String, @Nullable Object> begun) {

        Effect() {
            this(new HashSet<>(), new LinkedHashMap<>());
        }

        void applyTo(Map<String, @Nullable Object> attributes) {
            ended.forEach(attributes::remove);
            attributes.putAll(begun);
        }
    }

    @Nullable
    BlockGroup parent;

    int visible;
    int marks;

    private @Nullable Effect effect;

    /** Changes the totals of this node and of all above it. */
    void add(int moreVisible, int moreMarks) {
        for (BlockNode node = this; node != null; node = node.parent) {
            node.visible += moreVisible;
            if (moreMarks != 0) {
                node.marks += moreMarks;
                node.effect = null;
            }
        }
    }

    /** Returns the effect of the marks below this node. The caller must not change it. */
    final Effect effect() {
        if (effect == null) {
            effect = findEffect();
        }
        return effect;
    }

    abstract Effect findEffect();
}
