// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import java.time.Instant;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class ForgetRemovals {
    public static void main(String[] arguments) {
        // snippet: forgetting
        try (var shop = Replica.builder("shop")
                .forgetAfter(Duration.ofDays(30))
                .onLateChange(late -> IO.println("please check " + late.object()))
                .open()) {
            ReplicatedMap<String, Integer> prices = shop.map("prices");
            prices.put("tea", 350);
            prices.remove("tea"); // leaves a tombstone for 30 days

            Instant lastWeek = Instant.now().minus(Duration.ofDays(7));
            prices.put("tea", 300, lastWeek); // a write that arrives a week late
            IO.println(prices.snapshot()); // prints {}
        }
        // end
    }
}
