// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.replica.HandleInternals;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedObject;
import org.jspecify.annotations.Nullable;

/**
 * The time up to which the consumers of all nodes have recorded the events of their queues. Thread-safe.
 *
 * <p>A timer that decides by the present time ships an order whose cancellation is still in the queue, and rejects a payment whose
 * confirmation is. With this class, an outage of the consumers or a restore only delays the decisions:
 *
 * <ol>
 *   <li>The consumer calls {@link #reached} whenever it finds its queue empty.
 *   <li>It records each event through a handle with the lateness from {@link #extend}, so that a backlog is not too late.
 *   <li>The timer passes the result of {@link #completeAsOf} to {@link Stock#upkeep} and {@link Cases#rejectOverdue}.
 * </ol>
 *
 * <p>Create one instance at each node, and share it between the consumer and the timer. The times are stored in the replica, so a backup
 * has those that fit its events. After a restore, rewind the queues to before the backup, and only then start the consumers.
 *
 * @since 4.0.0
 */
public final class ConsumerProgress {

    private final ReplicatedObject<?, ?, ?> object;
    private final ReplicatedMap<String, Instant> published;
    private final String self;
    private final List<String> nodes;
    private volatile @Nullable Instant reached;
    private volatile Instant complete = Instant.EPOCH;

    private ConsumerProgress(Replica replica, String name, List<String> nodes) {
        this.object = replica.object(name, LastWriterWinsMap.<String, Instant>type());
        this.published = replica.map(name);
        this.self = replica.name();
        this.nodes = nodes;
    }

    /**
     * Returns the progress that is kept in the map with a name.
     *
     * @param nodes the names of all replicas that take events, including this one. No time passes until each has called {@link #reached}
     *     and then {@link #completeAsOf}
     * @throws IllegalArgumentException if the list lacks the name of this replica, or has a name twice
     */
    public static ConsumerProgress of(Replica replica, String name, Collection<String> nodes) {
        List<String> names = List.copyOf(nodes);
        if (!names.contains(replica.name()) || new HashSet<>(names).size() < names.size()) {
            throw new IllegalArgumentException("the nodes " + names + " have to include '" + replica.name()
                    + "', and each needs a name of its own, under which the time of its consumer is kept");
        }
        return new ConsumerProgress(replica, name, names);
    }

    /**
     * Notes that this node has recorded all events that entered its queue before a time. It writes nothing, so call it as often as you like.
     *
     * @param time when the consumer began a poll that found the queue empty, while no event was in progress. If the queue is never empty
     *     and keeps its order, pass the time at which the last recorded event entered it
     */
    public void reached(Instant time) {
        reached = Objects.requireNonNull(time, "time");
    }

    /**
     * Returns a lateness that is longer by the time for which the consumer of this node is behind now. No node has decided for that time, so
     * the events of a backlog count as if they had been punctual. Get a handle with it for each event, and call no {@code upkeep} on that.
     */
    public Lateness extend(Lateness lateness) {
        Instant own = reached;
        Duration behind = Duration.between(own == null ? publishedBy(self) : own, now());
        return behind.isNegative() ? lateness : new Lateness(lateness.late().plus(behind), lateness.ahead());
    }

    /**
     * Tells the other nodes the time that this one has reached, and returns the time up to which it has the events of all queues. That time
     * stands still while a consumer is behind or a node is away. Call it from the timer of each node.
     *
     * @param catchUp gets the names of the nodes, and returns the time up to which the replica has all their changes, as {@code names ->
     *     node.completeAsOf(names, timeout)} does. Without peers, it returns the present time
     * @return the time; {@link Instant#EPOCH} until all nodes have been reached since this instance was created
     */
    public Instant completeAsOf(Function<? super List<String>, Instant> catchUp) {
        Instant own = reached;
        if (own != null && !own.equals(publishedBy(self))) {
            published.put(self, own);
        }
        // The times are read before the catch-up, since the time of a peer can arrive ahead of its events.
        List<Instant> times = new ArrayList<>();
        nodes.forEach(node -> times.add(publishedBy(node)));
        Instant start = now();
        if (!catchUp.apply(nodes).isBefore(start)) {
            complete = Collections.min(times);
        }
        return complete;
    }

    private Instant publishedBy(String node) {
        return published.getOrDefault(node, Instant.EPOCH);
    }

    private Instant now() {
        return Instant.ofEpochMilli(HandleInternals.wallMillis(object));
    }
}
