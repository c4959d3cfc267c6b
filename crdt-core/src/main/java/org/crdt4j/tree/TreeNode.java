// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.Objects;
import java.util.Optional;

/**
 * A node of a tree, with its parent and its name.
 *
 * @param <N> the ids of the nodes
 * @param <V> the names of the nodes
 * @param id the id of the node
 * @param parent its parent; empty if it is at the top
 * @param name its name; empty if it has none
 */
public record TreeNode<N, V>(N id, Optional<N> parent, Optional<V> name) {

    /** Refuses null. */
    public TreeNode {
        Objects.requireNonNull(id, "id");
        Objects.requireNonNull(parent, "parent");
        Objects.requireNonNull(name, "name");
    }
}
