// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;

/**
 * The members whose state is to be gossiped. It holds replica IDs, not rumours: the state is read when it is sent, so the newest one is
 * sent, and each member takes one entry. Members that were sent least often come first. Not thread-safe.
 */
final class RumourQueue {
    private final Map<ReplicaId, Integer> sends = new HashMap<>();
    private final SortedMap<Integer, LinkedHashSet<ReplicaId>> bySends = new TreeMap<>();

    /**
     * Returns how often a change is sent: once to each peer, or a number of times that grows with the logarithm of the number of members,
     * whichever is less.
     */
    static int sendsAmong(int members, int peers) {
        int bits = Integer.SIZE - Integer.numberOfLeadingZeros(members);
        return Math.min(peers, 2 * Math.max(1, bits));
    }

    /** Adds a member whose state has changed, and restarts its count. */
    void add(ReplicaId about) {
        remove(about);
        put(about, 0);
    }

    /** Removes a member. */
    void remove(ReplicaId about) {
        Integer sent = sends.remove(about);
        if (sent != null) {
            LinkedHashSet<ReplicaId> same = bySends.get(sent);
            if (same != null && same.remove(about) && same.isEmpty()) {
                bySends.remove(sent);
            }
        }
    }

    boolean isEmpty() {
        return sends.isEmpty();
    }

    /**
     * Takes the members whose state is to be sent to one peer; each is taken {@code times} times in all. Time is linear in the number
     * taken.
     */
    List<ReplicaId> take(int most, int times) {
        List<ReplicaId> taken = new ArrayList<>();
        for (LinkedHashSet<ReplicaId> same : bySends.values()) {
            Iterator<ReplicaId> each = same.iterator();
            while (each.hasNext() && taken.size() < most) {
                taken.add(each.next());
            }
        }
        for (ReplicaId about : taken) {
            int sent = sends.getOrDefault(about, 0) + 1;
            remove(about);
            if (sent < times) {
                put(about, sent);
            }
        }
        return taken;
    }

    private void put(ReplicaId about, int sent) {
        sends.put(about, sent);
        bySends.computeIfAbsent(sent, key -> new LinkedHashSet<>()).add(about);
    }
}
