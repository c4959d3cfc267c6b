// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import org.crdt4j.replica.Replica;

public class Carts {
    public static void main(String[] arguments) {
        // snippet: time-to-live
        try (var shop =
                Replica.builder("shop").timeToLive("cart/", Duration.ofDays(30)).open()) {
            // The cart is deleted 30 days after its last change.
            shop.counterMap("cart/ann").increment("tea", 2);
            // The entry is removed after 10 minutes, unless its worker renews it.
            shop.expiringMap("workers").put("worker-1", "idle", Duration.ofMinutes(10));

            shop.expire(); // removes what is due; a node calls this by itself
            IO.println(shop.names().size() + " objects"); // prints 2 objects
        }
        // end
    }
}
