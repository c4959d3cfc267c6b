// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.membership;

import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Rumour;
import org.jspecify.annotations.Nullable;

/**
 * The other members that a node knows, up to a fixed number. Most need only their state; suspicions and times are stored separately for the
 * few that have them. Not thread-safe.
 */
final class MemberTable {
    /** How many retired members are remembered. */
    static final int MAX_RETIRED = 128;

    private final int limit;

    /** Ordered by replica ID. */
    private final List<Rumour> beliefs = new ArrayList<>();

    /** The timeouts of the suspects. */
    private final SortedMap<ReplicaId, Suspicion> suspicions = new TreeMap<>();

    /** When each absent member died or left. */
    private final SortedMap<ReplicaId, Long> gone = new TreeMap<>();

    /** The absent members that are no longer listed, the oldest first. Their states stay to overrule late rumours. */
    private final Set<ReplicaId> retired = new LinkedHashSet<>();

    private final Set<ReplicaId> watched = new TreeSet<>();

    /** The sum of the hashes of the present members. */
    private long hash;

    MemberTable(int limit) {
        this.limit = limit;
    }

    /* Returns the index of a member, or -1 minus the insertion point, like Collections.binarySearch. */
    private int find(ReplicaId member) {
        int low = 0;
        int high = beliefs.size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int order = beliefs.get(middle).replica().compareTo(member);
            if (order == 0) {
                return middle;
            }
            low = order < 0 ? middle + 1 : low;
            high = order < 0 ? high : middle - 1;
        }
        return -1 - low;
    }

    /** Returns the state of a member; null if it is unknown. */
    @Nullable
    Rumour get(ReplicaId member) {
        int index = find(member);
        return index < 0 ? null : beliefs.get(index);
    }

    /** Returns all states, ordered by replica ID. */
    List<Rumour> beliefs() {
        return Collections.unmodifiableList(beliefs);
    }

    /** Returns the states of the members that are not retired, ordered by replica ID. */
    List<Rumour> listed() {
        return retired.isEmpty()
                ? beliefs()
                : beliefs.stream()
                        .filter(belief -> !isRetired(belief.replica()))
                        .toList();
    }

    boolean isRetired(ReplicaId member) {
        return retired.contains(member);
    }

    /** Stops listing an absent member, until it is present again. */
    void retire(ReplicaId member) {
        retired.add(member);
        if (retired.size() > MAX_RETIRED) {
            remove(retired.iterator().next());
        }
    }

    /** Returns how many members are present. */
    int present() {
        return beliefs.size() - gone.size();
    }

    /** Sets whether this node itself monitors a member. */
    void watch(ReplicaId member, boolean watch) {
        if (watch) {
            watched.add(member);
        } else {
            watched.remove(member);
        }
    }

    boolean isWatched(ReplicaId member) {
        Rumour belief = watched.contains(member) ? get(member) : null;
        return belief != null && belief.state().isPresent();
    }

    /** Returns the monitored members, ordered by replica ID. */
    List<ReplicaId> watched() {
        return watched.stream().filter(this::isWatched).toList();
    }

    /**
     * Stores the state of a member unconditionally. If the table is full, a new member replaces the one that has been absent longest.
     * Returns false if all members in a full table are present.
     */
    boolean believe(Rumour rumour, long now) {
        int index = find(rumour.replica());
        if (index < 0 && beliefs.size() >= limit) {
            ReplicaId oldest = longestGone();
            if (oldest == null) {
                return false;
            }
            remove(oldest);
            index = find(rumour.replica());
        }
        if (index < 0) {
            beliefs.add(-1 - index, rumour);
        } else {
            uncount(beliefs.set(index, rumour));
        }
        if (rumour.state().isPresent()) {
            hash += hashOf(rumour);
            retired.remove(rumour.replica());
        } else {
            gone.put(rumour.replica(), now);
        }
        return true;
    }

    private void remove(ReplicaId member) {
        uncount(beliefs.remove(find(member)));
        retired.remove(member);
        suspicions.remove(member);
    }

    private void uncount(Rumour belief) {
        if (belief.state().isPresent()) {
            hash -= hashOf(belief);
        } else {
            gone.remove(belief.replica());
        }
    }

    private @Nullable ReplicaId longestGone() {
        return gone.entrySet().stream()
                .min(Map.Entry.comparingByValue())
                .map(Map.Entry::getKey)
                .orElse(null);
    }

    /** Removes and returns the members that have been absent since before a time. */
    List<ReplicaId> forget(long before) {
        List<ReplicaId> forgotten = gone.entrySet().stream()
                .filter(since -> since.getValue() <= before)
                .map(Map.Entry::getKey)
                .toList();
        forgotten.forEach(this::remove);
        return forgotten;
    }

    /** Returns since when the longest absent member has been absent; {@link Long#MAX_VALUE} if none is. */
    long goneSince() {
        return gone.values().stream().mapToLong(Long::longValue).min().orElse(Long.MAX_VALUE);
    }

    /** Returns the timeouts of all suspects. */
    SortedMap<ReplicaId, Suspicion> suspicions() {
        return suspicions;
    }

    /**
     * Returns a hash of the present members and their incarnations. Equal tables have equal hashes; different ones collide only by chance.
     */
    long hash(Rumour self) {
        return self.state().isPresent() ? hash + hashOf(self) : hash;
    }

    private static long hashOf(Rumour belief) {
        long hash =
                belief.replica().id() * 0x9E3779B97F4A7C15L + belief.replica().incarnation();
        hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L + belief.incarnation();
        hash = (hash ^ (hash >>> 32)) * 0xD6E8FEB86659FD93L;
        return hash ^ (hash >>> 32);
    }
}
