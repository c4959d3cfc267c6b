// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.List;
import java.util.random.RandomGenerator;

/** A user of an outliner, who uses every method that prepares an operation. */
public final class Outliner {

    private Outliner() {}

    /** Returns a random operation on a node, which may be new, in the tree or removed. */
    public static TreeOperation<String, String> draw(
            MovableTree<String, String> tree, String id, RandomGenerator random) {
        boolean isNew = !tree.contains(id) && !tree.isRemoved(id);
        List<String> others = tree.value().stream()
                .map(TreeNode::id)
                .filter(other -> !tree.path(other).contains(id))
                .toList();
        int kind = random.nextInt(others.isEmpty() ? 3 : 9);
        if (kind == 0 && !isNew) {
            return tree.contains(id) && random.nextInt(8) > 0 ? tree.remove(id) : tree.restore(id);
        } else if (kind <= 1) {
            return isNew ? tree.addTop(id, id) : tree.moveToTop(id);
        } else if (kind == 2) {
            int index = anyIndex(tree.tops(), id, random);
            return isNew ? tree.addTop(id, index, id) : tree.moveToTop(id, index);
        }
        String other = others.get(random.nextInt(others.size()));
        int index = anyIndex(tree.children(other), id, random);
        return switch (kind) {
            case 3 -> isNew ? tree.add(id, other, id) : tree.move(id, other);
            case 4 -> isNew ? tree.add(id, other, index, id) : tree.move(id, other, index);
            case 5, 6 -> isNew ? tree.addBefore(id, other, id) : tree.moveBefore(id, other);
            default -> isNew ? tree.addAfter(id, other, id) : tree.moveAfter(id, other);
        };
    }

    private static int anyIndex(List<String> siblings, String id, RandomGenerator random) {
        return random.nextInt(siblings.size() + (siblings.contains(id) ? 0 : 1));
    }
}
