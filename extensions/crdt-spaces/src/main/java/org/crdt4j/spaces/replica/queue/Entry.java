// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.Set;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;

/**
 * A change or a transaction that a server lacks.
 *
 * @param objects the names of the application's objects that it changes; none if only its numbers are left
 * @param bytes the size of its content
 * @param isTooLarge whether it has a value that no upload can take
 * @param buildsOn the replica IDs whose events it may refer to. They are known only for the objects that were asked about
 */
@InternalApi
public record Entry(
        CausalContext events, Set<String> objects, long bytes, boolean isTooLarge, Set<ReplicaId> buildsOn) {

    /** Returns the replica ID that has made it. */
    public ReplicaId origin() {
        return events.origin(0);
    }

    /** Returns whether it changes nothing. */
    public boolean isEmpty() {
        return objects.isEmpty();
    }
}
