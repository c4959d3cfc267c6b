// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.hooks;

import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.ReplicaId;

/** Says how much of the lease of an entry has passed, for a replica that may not have had the entry from its start. */
@InternalApi
@FunctionalInterface
public interface LeaseAging {

    /**
     * Returns the milliseconds of a lease that have passed. A result below {@code countedMillis} has no effect.
     *
     * @param author the replica that made the newest write of the entry
     * @param event the number of that write
     * @param writtenMillis the time of that write, by the clock of its author
     * @param countedMillis how much of the lease this replica has counted so far
     */
    long passedMillis(ReplicaId author, long event, long writtenMillis, long countedMillis);
}
