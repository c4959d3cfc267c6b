// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.op.OpReplica;
import org.crdt4j.tree.MovableTree;

public class TreeCopies {
    public static void main(String[] arguments) {
        // snippet: trees-copies
        var ann = new OpReplica<>(MovableTree.<String, String>type());
        var bob = new OpReplica<>(MovableTree.<String, String>type());
        bob.receive(ann.update(tree -> tree.addTop("f1", "Photos")));
        bob.receive(ann.update(tree -> tree.addTop("f2", "Holidays")));

        // Each user changes the same folder before the other's operation arrives.
        byte[] fromAnn = ann.encode(ann.update(tree -> tree.move("f2", "f1")));
        byte[] fromBob = bob.encode(bob.update(tree -> tree.rename("f2", "Summer")));
        ann.receiveEncoded(fromBob);
        bob.receiveEncoded(fromAnn);

        System.out.println(bob.object().path("f2")); // prints [f1, f2]
        System.out.println(ann.object().name("f2").orElseThrow()); // prints Summer
        // end
    }
}
