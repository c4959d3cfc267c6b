// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: trees-replica
import java.util.List;
import org.crdt4j.replica.Replica;
import org.crdt4j.tree.MovableTree;

public class Folders {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("ann").open()) {
            var folders = replica.operations("folders", MovableTree.<String, String>type());
            folders.update(tree -> tree.addTop("f1", "Photos"));
            folders.update(tree -> tree.addTop("f2", "Holidays"));
            folders.update(tree -> tree.move("f2", "f1"));

            List<String> path = folders.read(tree -> tree.path("f2"));
            System.out.println(path); // prints [f1, f2]
        }
    }
}
// end
