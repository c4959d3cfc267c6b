// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.List;

/**
 * One step of a {@link Schedule}. Replicas are identified by index, parcels by the step that created them.
 *
 * <p>Steps are independent: a step has no effect if it needs a parcel that was never created. So any step can be removed.
 */
public sealed interface Step {

    /**
     * A replica performs a local operation; its delta becomes a parcel.
     *
     * @param parcel the name of the parcel
     * @param replica the replica
     * @param seed determines the operation
     * @param probed whether the states before and after are read, which makes the object copy data that it would otherwise edit in place
     */
    record Act(int parcel, int replica, long seed, boolean probed) implements Step {}

    /**
     * A replica's whole state becomes a parcel.
     *
     * @param parcel the name of the parcel
     * @param replica the replica
     */
    record Capture(int parcel, int replica) implements Step {}

    /**
     * Parcels arrive, for the first time or again, early or late; several are joined first.
     *
     * @param parcels the names of the parcels
     * @param to the receiver
     * @param probed whether the states before and after are read
     */
    record Deliver(List<Integer> parcels, int to, boolean probed) implements Step {

        /** Creates a step with a copy of the list. */
        public Deliver {
            parcels = List.copyOf(parcels);
        }
    }

    /**
     * A replica sends another one everything that it lacks. The delta becomes a parcel for the same receiver.
     *
     * @param parcel the name of the parcel
     * @param from the sender
     * @param to the receiver
     * @param probed whether the states before and after are read
     */
    record Exchange(int parcel, int from, int to, boolean probed) implements Step {}

    /** All replicas exchange everything. */
    record Meet() implements Step {}

    /** A replica compacts the events that are stable. */
    record Compact(int replica) implements Step {}

    /**
     * A replica's wall clock moves.
     *
     * @param replica the replica
     * @param millis the change in milliseconds; negative moves it back
     */
    record Pass(int replica, long millis) implements Step {}
}
