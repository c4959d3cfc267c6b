// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.io.IOException;
import org.crdt4j.inspector.Inspector;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

public class InspectedNode {
    public static void main(String[] arguments) throws IOException {
        try (Replica replica = Replica.builder("eu").open();
                GossipNode node = GossipNode.builder(replica).start();
                Inspector inspector = Inspector.attach(node).listen(0)) { // 0 takes any free port
            replica.<String>set("tags").add("new");
            System.out.println("open " + inspector.url() + " and press Enter to stop");
            System.in.read();
        }
    }
}
