// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.List;
import org.crdt4j.replica.Replica;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeNode;

public class Outline {
    public static void main(String[] arguments) {
        try (Replica desk = Replica.builder("desk").open();
                Replica phone = Replica.builder("phone").open()) {
            // snippet: trees-order
            var outline = desk.operations("outline", MovableTree.<String, String>type());
            outline.update(tree -> tree.addTop("trip", "Trip to Cork"));
            outline.update(tree -> tree.add("pack", "trip", 0, "Pack"));
            outline.update(tree -> tree.addAfter("drive", "pack", "Drive"));
            outline.update(tree -> tree.addAfter("book", "drive", "Book a room"));
            outline.update(tree -> tree.moveBefore("book", "pack"));
            List<String> lines = outline.read(tree -> tree.children("trip"));
            IO.println(lines); // prints [book, pack, drive]
            // end

            desk.deltasSince(phone.version()).forEach(phone::receive);
            outline.update(tree -> tree.remove("pack"));

            // The phone is offline, and adds a line below the removed one.
            phone.operations("outline", MovableTree.<String, String>type())
                    .update(tree -> tree.add("boots", "pack", 0, "Boots"));
            phone.deltasSince(desk.version()).forEach(desk::receive);

            List<TreeNode<String, String>> trash = outline.read(MovableTree::removed);
            IO.println(trash.stream().map(TreeNode::id).toList()); // prints [pack, boots]

            outline.update(tree -> tree.restore("pack"));
            List<TreeNode<String, String>> all = outline.read(MovableTree::value);
            IO.println(all.stream().map(TreeNode::id).toList()); // prints [trip, book, pack, boots, drive]

            outline.onChange(event -> {
                for (var moved : event.change().moved()) {
                    IO.println(moved.id() + " has moved"); // prints drive has moved
                }
            });
            outline.update(tree -> tree.move("drive", "trip", 0));

            outline.update(tree -> tree.remove("book"));
            desk.update(tx -> {
                var inTransaction = tx.operations("outline", MovableTree.<String, String>type());
                if (inTransaction.read(tree -> tree.contains("book"))) {
                    inTransaction.update(tree -> tree.rename("book", "Book a hotel"));
                }
            });
            boolean isBack = outline.read(tree -> tree.contains("book"));
            IO.println(isBack); // prints false
        }
    }
}
