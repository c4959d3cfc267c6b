// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.ReplicatedTree;

/** A tree and the table of its records. An application changes both, so the calls go to either. */
record TreeOfRecords(ReplicatedTree<String, ?> tree, ReplicatedTable<String, ?> table) {

    /** Returns each node with its record and its children, in their order. */
    List<?> nodes() {
        return nodes(tree.tops());
    }

    private List<?> nodes(List<String> ids) {
        return ids.stream()
                .map(id -> List.of(id, tree.find(id), nodes(tree.children(id))))
                .toList();
    }
}
