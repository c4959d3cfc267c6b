// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.lang.System.Logger.Level;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.events.Action;
import org.crdt4j.events.ConsumerProgress;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.Stock;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** The consumer and the timer's task of a warehouse, which run at each of the nodes "eu" and "us". */
final class WarehouseService {

    private static final System.Logger LOG = System.getLogger(WarehouseService.class.getName());

    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(1));
    private static final Duration KEEP = Duration.ofDays(45);

    private final GossipNode node;
    private final Replica replica;
    private final Duration timeout;
    private final Action<Object> outbox;
    private final Consumer<Event> deadLetters;
    private final ConsumerProgress progress;

    WarehouseService(GossipNode node, Duration timeout, Action<Object> outbox, Consumer<Event> deadLetters) {
        this.node = node;
        this.replica = node.replica();
        this.timeout = timeout;
        this.outbox = outbox;
        this.deadLetters = deadLetters;
        // snippet: events-progress
        progress = ConsumerProgress.of(replica, "consumed", List.of("eu", "us"));
        // end
    }

    // snippet: events-warehouse
    record Event(String type, String article, String id, int units, Instant time) {}

    void consume(Event e) { // acknowledge the event when this method has returned
        var stock = Stock.of(replica, "stock", progress.extend(LATENESS), KEEP);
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

    void foundQueueEmpty(Instant startOfPoll) {
        progress.reached(startOfPoll);
    }

    void settle() { // call this every few seconds
        try {
            Instant complete = progress.completeAsOf(names -> node.completeAsOf(names, timeout));
            Stock.of(replica, "stock", LATENESS, KEEP).withShipments(outbox).upkeep(complete, outbox);
        } catch (Throwable failure) { // an exception would end a scheduled task
            LOG.log(Level.WARNING, "The stock was not settled.", failure);
        }
    }
    // end

    long available(String article) {
        return Stock.of(replica, "stock", LATENESS, KEEP).available(article);
    }
}
