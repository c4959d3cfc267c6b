// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Set;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.ConsumerProgress;
import org.crdt4j.events.Lateness;
import org.crdt4j.net.node.GossipNode;
import org.crdt4j.replica.Replica;

/** The consumer and the timer's task of docs/guide/payments.md, which run at each of the nodes "eu" and "us". */
final class PaymentService {

    private static final Lateness LATENESS = Lateness.of(Duration.ofHours(1));
    private static final Duration KEEP = Duration.ofDays(180);

    private final GossipNode node;
    private final Replica replica;
    private final Duration timeout;
    private final Action<Object> outbox;
    private final ConsumerProgress progress;

    PaymentService(GossipNode node, Duration timeout, Action<Object> outbox) {
        this.node = node;
        this.replica = node.replica();
        this.timeout = timeout;
        this.outbox = outbox;
        progress = ConsumerProgress.of(replica, "consumed-payments", List.of("eu", "us"));
    }

    // snippet: events-timeout
    Cases<Integer> forNextEvent() { // the consumer opens, confirms or rejects through this handle
        return Cases.of(replica, "payments", progress.extend(LATENESS), KEEP);
    }

    void foundQueueEmpty(Instant startOfPoll) {
        progress.reached(startOfPoll);
    }

    void decide() { // from a timer
        Instant complete = progress.completeAsOf(names -> node.completeAsOf(names, timeout));
        Cases<Integer> payments = Cases.of(replica, "payments", LATENESS, KEEP);
        payments.rejectOverdue(Duration.ofHours(2), complete); // after 2 hours plus the lateness
        payments.withRefunds(outbox).upkeep(outbox);
    }
    // end

    Arrival open(String id, Instant time) {
        return forNextEvent().open(id, 990, Set.of("bank"), time);
    }
}
