// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

public class ConfirmedOrder {
    public static void main(String[] arguments) {
        Duration timeout = Duration.ofSeconds(30);
        try (GossipNode eu = start("eu");
                GossipNode us = start("us", eu.address().toString());
                GossipNode asia = start("asia", eu.address().toString())) {
            // snippet: confirmed
            us.confirm(1, timeout, () -> us.replica().set("orders").add("o-17")).join();
            asia.catchUp(1, timeout).join();
            IO.println(asia.replica().set("orders").snapshot()); // prints [o-17]
            // end
        }
    }

    static GossipNode start(String name, String... seeds) {
        return GossipNode.builder(Replica.builder(name).open()).seeds(seeds).start();
    }
}
