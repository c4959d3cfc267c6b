// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

public class TwoNodes {
    public static void main(String[] arguments) throws InterruptedException {
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open();
                GossipNode first = GossipNode.builder(dublin).start(); // on 127.0.0.1, at a free port
                GossipNode second = GossipNode.builder(madrid)
                        .seeds(first.address().toString())
                        .start()) {
            CompletableFuture<Set<String>> heard = new CompletableFuture<>();
            madrid.<String>set("tags")
                    .onChange(event -> heard.complete(event.change().added()));

            dublin.<String>set("tags").add("new");

            System.out.println(heard.join()); // prints [new]
            System.out.println(second.awaitPeers(1, Duration.ofMinutes(1))); // prints true
        }
    }
}
