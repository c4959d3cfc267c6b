// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import org.crdt4j.crdt.PositionPath;
import org.jspecify.annotations.Nullable;

/**
 * A position that can be compared with those of its siblings.
 *
 * @param label the label of its anchor; null if it has none
 */
record SortKey<N>(@Nullable PositionPath label, ChildPosition<N> position) implements Comparable<SortKey<N>> {

    @Override
    public int compareTo(SortKey<N> other) {
        int byAnchor = (label == null || other.label == null)
                ? Boolean.compare(label != null, other.label != null)
                : label.compareTo(other.label);
        return byAnchor != 0 ? byAnchor : position.compareLevels(other.position);
    }
}
