// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.events.Action;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.Stock;
import org.crdt4j.net.node.GossipNode;

/** The consumer and the timer's task of a warehouse, which run at each of the nodes "eu" and "us". */
final class WarehouseService {

    private static final System.Logger LOG = System.getLogger(WarehouseService.class.getName());

    private final GossipNode node;
    private final Stock stock;
    private final Action<Object> outbox;
    private final Consumer<Event> deadLetters;

    WarehouseService(GossipNode node, Action<Object> outbox, Consumer<Event> deadLetters) {
        this.node = node;
        this.stock = Stock.of(node.replica(), "stock", Lateness.of(Duration.ofHours(1)), Duration.ofDays(45))
                .withShipments(outbox);
        this.outbox = outbox;
        this.deadLetters = deadLetters;
    }

    // snippet: events-warehouse
    record Event(String type, String article, String id, int units, Instant time) {}

    void consume(Event e) { // acknowledge the event when this method has returned
        var arrival = switch (e.type()) {
            case "delivery" -> stock.deliver(e.article(), e.id(), e.units(), e.time());
            case "order" ->
                stock.order(e.article(), e.id(), e.units(), e.time()).arrival();
            case "cancellation" -> stock.cancel(e.article(), e.id(), e.time());
            default -> throw new IllegalArgumentException("Unknown event: " + e);
        };
        switch (arrival) {
            case NEW, REPEATED -> {}
            case TOO_LATE, TOO_FAR_AHEAD -> deadLetters.accept(e);
        }
    }

    void settle() { // call this every few seconds
        try {
            Instant complete = node.completeAsOf(List.of("eu", "us"), Duration.ofSeconds(10));
            stock.upkeep(complete, outbox);
        } catch (Throwable failure) { // an exception would end a scheduled task
            LOG.log(Level.WARNING, "The stock was not settled.", failure);
        }
    }
    // end

    long available(String article) {
        return stock.available(article);
    }
}
