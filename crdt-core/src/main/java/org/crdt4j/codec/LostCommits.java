// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.RunningTotals;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalParts;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.platform.Logger;

/** Notices that a row lacks changes of its own replica ID. It only warns, since an exception would stop the merges that repair such rows. */
final class LostCommits {

    /* The set is static because an application may create a Column for each request. */
    private static final Set<List<String>> WARNED = ConcurrentHashMap.newKeySet();

    private LostCommits() {}

    /** Returns whether a state or delta has more changes of a row's replica ID than the object of that row. */
    @SuppressWarnings("unchecked") // both have the type of the column
    static boolean areIn(Delta<?> arriving, Crdt<?, ?> object, ReplicaId replicaId) {
        if (arriving instanceof Causal<?> causal && object instanceof CausalCrdt<?, ?>) {
            return causal.context().max(replicaId) > CausalParts.seenBy(object).max(replicaId);
        }
        return arriving instanceof RunningTotals<?> totals
                && ((RunningTotals<Object>) totals).hasChangeBy(replicaId, object.state());
    }

    static void warnOnce(String place, String type) {
        if (WARNED.add(List.of(place, type))) {
            Logger.named(Column.class.getName())
                    .log(
                            Logger.Level.WARNING,
                            "A row of type " + type + " at the place '" + place
                                    + "' lacks changes that it has made itself."
                                    + " The place has lost commits in a failover or a restore, or bytes were passed on before their commit."
                                    + " Give the place a new name now, and compare the rows that were changed since with their other copies:"
                                    + " merges can lose changes of these rows. Ignore this if the row was only outdated,"
                                    + " and its version column made the request fail. This is logged once for each place and type.");
        }
    }
}
