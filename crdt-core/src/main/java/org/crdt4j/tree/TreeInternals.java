// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.tree.Branch.Node;

/** What the handles of trees need beyond the API. */
@InternalApi
public final class TreeInternals {

    private TreeInternals() {}

    /** Returns the number of nodes that have the same parent as a node of a tree, without listing them. */
    public static <N> int countSiblings(ReadableTree<N, ?> tree, N id) {
        Node<N, ?> node = Objects.requireNonNull(tree.forest().get(id));
        return Objects.requireNonNull(node.parent).countChildren() - 1;
    }
}
