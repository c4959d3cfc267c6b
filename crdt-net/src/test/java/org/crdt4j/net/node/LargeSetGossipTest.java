// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The bytes sent to catch up with a few changes of a large set, with all messages between the two nodes. */
@Timeout(600)
final class LargeSetGossipTest {

    private static final int ELEMENTS = Scale.size(50_000);

    @Test
    void nodeThatWasAway_catchesUpWithTenChangesInLessThanTenKibibytes() throws Exception {
        try (Replica eu = Replica.builder("eu").open();
                Replica us = Replica.builder("us").open()) {
            eu.<Integer>set("large").addAll(IntStream.range(0, ELEMENTS).boxed().toList());
            eu.<Integer>set("large")
                    .removeAll(IntStream.range(0, ELEMENTS / 10)
                            .mapToObj(each -> 10 * each)
                            .toList());
            eu.deltasSince(us.version()).forEach(us::receive);
            for (int change = 0; change < 5; change++) {
                eu.set("large").add("new " + change);
                eu.set("large").remove(77 * change + 1);
            }
            try (GossipNode first = LiveNodes.patient(eu).start();
                    GossipNode second = LiveNodes.patient(us)
                            .seeds(first.address().toString())
                            .start()) {
                assertTrue(us.await(eu.version(), Duration.ofSeconds(100)));
                NodeStats stats = second.stats();
                long bytes = stats.bytesIn() + stats.bytesOut();
                System.out.println(ELEMENTS + " elements, 10 changes: " + bytes + " bytes between two nodes");
                assertTrue(bytes < 10 * 1024, bytes + " bytes");
                assertEquals(eu.set("large").size(), us.set("large").size());
            }
        }
    }
}
