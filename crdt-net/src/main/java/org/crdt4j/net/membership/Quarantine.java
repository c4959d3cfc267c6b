// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.internal.BoundedMap;

/**
 * Peers that have sent invalid data and are refused for a while. They are identified by replica, not by address: many may share an address,
 * and with TLS an identity is proven. Holds up to a thousand. Not thread-safe.
 */
public final class Quarantine {
    private static final int REMEMBERED = 1000;

    private final long nanos;
    private final Map<ReplicaId, Long> ends = new BoundedMap<>(REMEMBERED);

    /**
     * Starts empty.
     *
     * @param nanos how long a peer is refused
     */
    public Quarantine(long nanos) {
        this.nanos = nanos;
    }

    /**
     * Refuses a peer from now on.
     *
     * @param now the time
     */
    public void add(ReplicaId peer, long now) {
        ends.put(peer, now + nanos);
    }

    /**
     * Returns whether a peer is refused.
     *
     * @param now the time
     * @return true until its time is over
     */
    public boolean holds(ReplicaId peer, long now) {
        Long end = ends.get(peer);
        if (end != null && now >= end) {
            ends.remove(peer);
            return false;
        }
        return end != null;
    }
}
