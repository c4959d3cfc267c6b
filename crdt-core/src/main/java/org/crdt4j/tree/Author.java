// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.PositionPath;
import org.jspecify.annotations.Nullable;

/**
 * The replica for which a tree prepares operations, and the numbers that it has used. Paths with its replica ID keep the nodes that it inserts in
 * a row together. The order is correct without it, since the dots of operations order equal paths.
 */
final class Author {

    private static final ReplicaId UNKNOWN = ReplicaId.of(0);

    private final @Nullable ReplicaId replica;
    private long last;
    private long lastOrdered;

    /** Creates an author; null if the application tags the operations itself. The operations of all replicas then count as its own. */
    Author(@Nullable ReplicaId replica) {
        this.replica = replica;
    }

    Author withoutOperations() {
        return new Author(replica);
    }

    Author copy() {
        Author copy = new Author(replica);
        copy.last = last;
        copy.lastOrdered = lastOrdered;
        return copy;
    }

    /** Learns of an operation in the log. */
    void note(LoggedOperation<?, ?> logged) {
        Dot dot = logged.stamp().dot();
        if (replica == null || replica.equals(dot.replica())) {
            last = replica == null ? last + 1 : Math.max(last, dot.counter());
            if (logged.operation() instanceof OrderedMove) {
                lastOrdered = last;
            }
        }
    }

    /** Learns of the operations before the log. */
    void noteTruncated(VersionVector dots) {
        dots.forEach((origin, counter) -> last += replica == null || replica.equals(origin) ? counter : 0);
        lastOrdered = last;
    }

    /** Returns the path for the next operation. Renames and removals in between do not end a row. */
    PositionPath pathBetween(@Nullable PositionPath left, @Nullable PositionPath right) {
        return PositionPath.between(left, right, new Dot(replica == null ? UNKNOWN : replica, last + 1), lastOrdered);
    }
}
