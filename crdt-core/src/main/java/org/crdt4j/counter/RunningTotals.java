// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.util.Set;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.EventRenaming;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The state of a counter without dots. It has a running total for each replica, so a delta includes all earlier changes of its author.
 *
 * @param <S> the class that implements it
 */
@InternalApi
public interface RunningTotals<S> extends Reissuable<S> {

    /** Returns what each replica has counted beyond an earlier state. */
    S minus(S earlier);

    /** Returns the replicas that have counted more here than in a state. A delta speaks for these. */
    Set<ReplicaId> raisedBeyond(S state);

    /** Returns whether a replica has itself made a change that is here and not in a state. */
    default boolean hasChangeBy(ReplicaId author, S state) {
        return raisedBeyond(state).contains(author);
    }

    /** Returns a state with the same value, in which what a replica has counted since an earlier state has another replica ID. */
    S renamed(S before, ReplicaId old, ReplicaId next);

    @Override
    default S renamedBy(EventRenaming renaming, @Nullable S before) {
        if (before == null) {
            throw new EventRenaming.Unsupported();
        }
        return renamed(before, renaming.first().replica(), renaming.next());
    }
}
