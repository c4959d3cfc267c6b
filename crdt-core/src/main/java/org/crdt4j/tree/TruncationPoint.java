// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.StaleReplicaException;
import org.jspecify.annotations.Nullable;

/**
 * The point up to which a log was truncated: the operations up to it are final and no longer in the log.
 *
 * @param last the last truncated operation; null if there is none
 * @param dots all truncated operations
 */
record TruncationPoint(@Nullable Stamp last, VersionVector dots) {

    static final TruncationPoint NONE = new TruncationPoint(null, VersionVector.empty());

    /** Returns whether this point is after another one. */
    boolean isAfter(TruncationPoint other) {
        return last != null && (other.last == null || last.compareTo(other.last) > 0);
    }

    /** Returns whether an operation was truncated; refuses it if that cannot be determined. */
    boolean covers(Stamp stamp) {
        boolean isKnown = dots.covers(stamp.dot());
        boolean isBefore = last != null && stamp.compareTo(last) <= 0;
        if (isBefore && !isKnown) {
            throw new StaleReplicaException("operation " + stamp + " arrived after all operations up to " + last
                    + " were declared stable, so it can no longer be applied: its author has to join the state of"
                    + " another replica under its next incarnation, and repeat its own changes");
        }
        if (!isBefore && isKnown) {
            throw new DuplicateReplicaException("operation " + stamp.dot() + " was made up to " + last
                    + " and again at " + stamp.time() + ": two replicas use one replica ID");
        }
        return isKnown;
    }

    /** Refuses a point that cannot precede this one in the same history. */
    void checkAfter(TruncationPoint earlier) {
        boolean isSame = !isAfter(earlier);
        if (isSame ? !dots.equals(earlier.dots) : !dots.covers(earlier.dots)) {
            throw new StaleReplicaException("of two states one was truncated at " + last + " with " + dots
                    + ", the other at " + earlier.last + " with " + earlier.dots
                    + ": operations were declared stable that some replicas had not received");
        }
    }
}
