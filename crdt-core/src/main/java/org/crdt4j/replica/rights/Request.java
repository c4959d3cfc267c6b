// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.rights;

import java.util.Optional;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.store.InternalSet;

/**
 * A request for rights, as an element of the internal set.
 *
 * @param until the deadline for an answer, in milliseconds by the taker's clock
 */
record Request(ReplicaId giver, ReplicaId taker, long amount, long until, String counter) {

    boolean hasExpired(long now) {
        return now - HybridClock.DEFAULT_MAX_SKEW.toMillis() > until;
    }

    String toText() {
        return giver + " " + taker + " " + amount + " " + until + " " + counter;
    }

    static Optional<Request> parse(String text) {
        String[] parts = text.split(" ", 5);
        if (parts.length < 5) {
            return Optional.empty();
        }
        ReplicaId giver = InternalSet.replica(parts[0]);
        ReplicaId taker = InternalSet.replica(parts[1]);
        long amount = Long.parseLong(parts[2]);
        Request request = new Request(giver, taker, amount, Long.parseLong(parts[3]), parts[4]);
        return amount > 0 && !giver.equals(taker) ? Optional.of(request) : Optional.empty();
    }
}
