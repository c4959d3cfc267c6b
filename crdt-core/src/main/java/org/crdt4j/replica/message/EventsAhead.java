// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * Encodes the events that a replica has beyond its version, for a {@code Message.Pull}. Some were applied. Others wait for an earlier event on
 * the same object.
 */
public final class EventsAhead {

    /* A pull has one context for both kinds. So waiting events are listed twice, the second time under a fictitious replica whose
     * incarnation is counted down from the maximum. */

    private EventsAhead() {}

    /**
     * Returns the context to send.
     *
     * @param effective all applied events
     * @param waiting the waiting events
     */
    public static CausalContext of(VersionVector version, CausalContext effective, CausalContext waiting) {
        CausalContext early = waiting.minus(effective);
        MutableCausalContext beyond =
                new MutableCausalContext(effective.join(early).minus(CausalContext.of(version)));
        early.forEachInterval((origin, low, high) -> beyond.addInterval(mirrored(origin), low, high));
        return beyond.snapshot();
    }

    /** Returns the applied events in the context of a pull. */
    public static CausalContext effective(CausalContext beyond) {
        MutableCausalContext all = new MutableCausalContext();
        MutableCausalContext waiting = new MutableCausalContext();
        beyond.forEachInterval((origin, low, high) -> {
            if (origin.incarnation() > Integer.MAX_VALUE / 2) {
                waiting.addInterval(mirrored(origin), low, high);
            } else {
                all.addInterval(origin, low, high);
            }
        });
        return all.snapshot().minus(waiting.snapshot());
    }

    private static ReplicaId mirrored(ReplicaId origin) {
        return new ReplicaId(origin.id(), Integer.MAX_VALUE - origin.incarnation());
    }
}
