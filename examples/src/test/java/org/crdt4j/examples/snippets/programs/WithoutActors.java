// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;

public class WithoutActors {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open(); // instead of the replicator
                GossipNode node = GossipNode.builder(replica).start()) { // add seeds(...) to join a cluster
            ReplicatedSet<String> tags = replica.set("tags"); // instead of an ORSetKey
            tags.add("new"); // instead of Update with WriteLocal

            // instead of Get with ReadLocal
            System.out.println(tags.snapshot()); // prints [new]
            System.out.println(node.peers().size() + " peers"); // prints 0 peers
        }
    }
}
