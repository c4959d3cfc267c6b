// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What replicas send each other over links that lose messages, on virtual time. */
@Tag("long")
final class LossyLinksTest {
    private static final int ARTICLES = 500;
    private static final double LOSS = 0.02;

    /* four shops sell from one stock, and write each sale down, as the warehouse example does */
    private static long bytesFor(int sales) {
        var cluster = new SimulatedCluster<>(
                1,
                port -> new Participant.Real(Replica.builder("shop-" + port)
                        .parts()
                        .id(ReplicaId.of(port))
                        .time(() -> Instant.EPOCH)
                        .open()));
        cluster.interval = Duration.ofMillis(200);
        var shops = cluster.mesh(4);
        cluster.run(Duration.ofSeconds(2));
        cluster.faults = cluster.faults.withLoss(LOSS);
        long before = cluster.bytes;
        for (int sale = 0; sale < sales; sale++) {
            Replica shop =
                    shops.get(cluster.random.nextInt(shops.size())).replica.replica();
            String article = "/" + cluster.random.nextInt(ARTICLES);
            long number = sale;
            shop.update(books -> {
                books.counter("stock" + article).increment(-1);
                books.<Long, String>map("journal" + article).put(number, "United Kingdom");
            });
            cluster.run(Duration.ofNanos(50_000));
        }
        assertTrue(cluster.runUntil(() -> agree(shops), Duration.ofMinutes(1)), "they never agree");
        return cluster.bytes - before;
    }

    private static boolean agree(List<SimulatedNode<Participant.Real>> shops) {
        var first = shops.get(0).replica.replica().version();
        return shops.stream().allMatch(shop -> shop.replica.replica().version().equals(first));
    }

    @Test
    void bytes_areInProportionToTheChanges() {
        long once = bytesFor(8_000);
        long twice = bytesFor(16_000);
        System.out.println("8,000 changes take " + once + " bytes, 16,000 take " + twice);
        assertTrue(twice < 2.2 * once, () -> once + " bytes for 8,000 changes, but " + twice + " for 16,000");
    }
}
