// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.message;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;

/**
 * The events that a replica has beyond its version, as a {@link Message.Pull} says them. Some have taken effect. Others wait for an event before
 * them on the same object, see {@link ProtocolLevel#GAPS}.
 */
public final class EventsAhead {

    /* The first release has one context for all of them. So those that wait are in it twice: the second time as events of a replica that does not exist,
     * whose incarnation is counted from the greatest one down. A peer that does not know this passes over them. */

    private EventsAhead() {}

    /**
     * What to say.
     *
     * @param version the version
     * @param effective all events that have taken effect
     * @param waiting those that wait
     */
    public static CausalContext of(VersionVector version, CausalContext effective, CausalContext waiting) {
        CausalContext early = waiting.minus(effective);
        MutableCausalContext beyond =
                new MutableCausalContext(effective.join(early).minus(CausalContext.of(version)));
        early.forEachInterval((origin, low, high) -> beyond.addInterval(mirrored(origin), low, high));
        return beyond.snapshot();
    }

    /** Those that have taken effect, of a peer that says which ones wait. */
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
