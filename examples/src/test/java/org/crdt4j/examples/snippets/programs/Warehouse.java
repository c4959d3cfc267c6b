// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Duration;
import java.time.Instant;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.Replica;

public class Warehouse {
    public static void main(String[] arguments) {
        // snippet: events-stock
        var nine = Instant.parse("2026-03-02T09:00:00Z");
        var clock = new AtomicReference<>(nine); // lets this program skip two hours
        try (var replica = Replica.builder("eu").time(clock::get).open()) {
            var stock = Stock.of(replica, "stock", Lateness.of(Duration.ofHours(1)), Duration.ofDays(45))
                    .withShipments((key, _) -> IO.println("ship " + key));

            stock.order("tea", "o-2", 4, nine);
            stock.deliver("tea", "d-1", 5, nine.minusSeconds(60)); // late, and serves o-2
            stock.deliver("tea", "d-1", 5, nine.minusSeconds(60)); // repeated, and counts once
            stock.order("tea", "o-1", 3, nine.minusSeconds(30)); // was earlier, so o-2 is oversold
            IO.println(stock.available("tea")); // prints 2

            clock.set(nine.plus(Duration.ofHours(2)));
            stock.upkeep(clock.get(), (key, _) -> IO.println("apologise for " + key));
            // prints apologise for stock/tea/o-2/oversold
            // prints ship stock/tea/o-1/served
        }
        // end
    }
}
