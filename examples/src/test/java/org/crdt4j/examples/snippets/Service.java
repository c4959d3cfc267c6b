// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

public class Service {
    /** The arguments are the addresses of other nodes, such as 127.0.0.1:7401. */
    public static void main(String[] seeds) throws InterruptedException {
        Replica replica = Replica.builder("eu").open();
        GossipNode node = GossipNode.builder(replica).seeds(seeds).start();
        // snippet: service
        var end = new Thread(() -> {
            node.leave(); // with a storage, call close() instead
            IO.println(node.unconfirmedAtClose() + " changes were not handed over");
            replica.close();
        });
        Runtime.getRuntime().addShutdownHook(end); // runs at SIGTERM and Ctrl-C
        while (!node.awaitData(Duration.ofSeconds(10)) && !node.isClosed()) { // before the first request
            IO.println("eu waits for the data of its cluster");
        }
        IO.println("eu listens on " + node.address());
        new CountDownLatch(1).await(); // without it the process would end here
        // end
    }
}
