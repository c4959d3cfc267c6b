// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.systems;

import java.time.Instant;
import java.util.function.Consumer;
import org.crdt4j.replica.ReplicaObjects;

/** A process in which an {@link Application} runs, such as a gossip node or an instance of Kafka's objects. */
public interface Site {

    ReplicaObjects objects();

    /** Runs a transaction that has the object with a name. */
    void atomically(String name, Consumer<ReplicaObjects> changes);

    /** Returns the time of its clock. */
    Instant now();

    /** Returns the time that its clock should show, which is {@link #now} unless that is far from the others. */
    Instant rightTime();

    Instant completeAsOf();

    /** Returns the time as of which it has all kept events. If its clock is far behind, its peers drop events that it would still show. */
    default Instant keptAsOf() {
        Instant ofPeers = rightTime().minus(Application.LATENESS.late()).plus(Application.LATENESS.ahead());
        return ofPeers.isAfter(now()) ? ofPeers : now();
    }

    default boolean hasWrongClock() {
        return !now().equals(rightTime());
    }
}
