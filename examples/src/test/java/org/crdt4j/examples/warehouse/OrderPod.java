// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/**
 * A service without a disk that books orders. It prints its address when it has the data, and leaves the cluster at SIGTERM. Each line of
 * its input has the number of an order, an article, the units, and how many peers must confirm it. It answers with the number.
 */
final class OrderPod {
    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private OrderPod() {}

    /** Starts a node, and waits until it has what its seeds have. */
    static GossipNode join(String cluster, List<String> seeds) {
        GossipNode node = GossipNode.builder(Replica.builder("pod").open())
                .cluster(cluster)
                .seeds(seeds)
                .start();
        node.catchUp(seeds.size(), TIMEOUT).join();
        return node;
    }

    /** The arguments are the name of the cluster and the addresses of the running pods. */
    public static void main(String[] arguments) throws IOException, InterruptedException {
        GossipNode node = join(arguments[0], List.of(arguments).subList(1, arguments.length));
        node.awaitData(TIMEOUT);
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            node.leave();
            System.out.println("unconfirmed " + node.unconfirmedAtClose());
        }));
        System.out.println(node.address());
        BufferedReader input = new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8));
        for (String line = input.readLine(); line != null; line = input.readLine()) {
            String[] order = line.split("\t", -1);
            node.replica().update(tx -> {
                tx.<Integer>set("orders").add(Integer.valueOf(order[0]));
                tx.counter("stock/" + order[1]).increment(Long.parseLong(order[2]));
            });
            CompletableFuture<Void> _ =
                    node.confirm(Integer.parseInt(order[3]), TIMEOUT).thenRun(() -> System.out.println(order[0]));
        }
    }
}
