// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.time.Instant;
import java.util.Collections;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedMap;
import org.jspecify.annotations.Nullable;

/**
 * Tells all nodes when each of them last found its queue empty. No node settles a later time, so the events of a backlog
 * count as if they had been punctual. Thread-safe.
 */
final class QueueTimes {

    private final ReplicatedMap<String, Instant> published;
    private final String name;
    private final List<String> nodes;
    private volatile @Nullable Instant emptyAt;
    private Instant complete = Instant.EPOCH;

    QueueTimes(ReplicaObjects objects, String name, List<String> nodes) {
        published = objects.map("queues");
        this.name = name;
        this.nodes = nodes;
    }

    /** Notes that this node has recorded all events that were in its queue at a time. */
    void wasEmptyAt(Instant time) {
        emptyAt = time;
    }

    /** Returns when this node last found its queue empty, also before a restart. */
    Instant consumed() {
        Instant time = emptyAt;
        return time == null ? publishedBy(name) : time;
    }

    /**
     * Returns the time up to which this node has the events of all queues.
     *
     * @param catchUp fetches the changes of all other nodes, and returns whether that has succeeded
     */
    Instant complete(BooleanSupplier catchUp) {
        return complete(consumed(), catchUp);
    }

    /** Does the same, but gives all nodes a time for the queue of this node that may be before {@link #consumed}. */
    synchronized Instant complete(Instant own, BooleanSupplier catchUp) {
        // A limit takes no time back, since a node may have settled by it.
        if (own.isAfter(publishedBy(name)) || consumed().isBefore(publishedBy(name))) {
            published.put(name, own);
        }
        // The times are read first, since the time of a peer can arrive ahead of its events.
        Instant earliest = Collections.min(nodes.stream().map(this::publishedBy).toList());
        if (catchUp.getAsBoolean()) {
            complete = earliest;
        }
        return complete;
    }

    private Instant publishedBy(String node) {
        return published.get(node).orElse(Instant.EPOCH);
    }
}
