// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.jspecify.annotations.Nullable;

/**
 * Tracks which events are <em>causally stable</em> at a replica: all members have delivered them, and every operation still to arrive here
 * was made after its author had delivered them. Metadata that only distinguishes such events from concurrent ones can then be dropped.
 *
 * <p>An event is stable when every member is known to have delivered it. This is learnt from a member's {@linkplain #delivered(Dot,
 * VersionVector) operations} and from the {@linkplain #observe versions that it reports}. A reported version counts as soon as the member's
 * own operations up to that moment have been delivered here, because until then one of them may be concurrent.
 *
 * <p><strong>One silent member blocks stability for all</strong>, since nothing is known of what it has delivered. {@link #lag} shows which
 * member is behind. A member that only reads has to report its version from time to time. A member that has left permanently has to be
 * {@linkplain #retire retired}. The set of members has to be complete: an unknown author becomes a member with its first operation, but
 * events that were stable before may be concurrent with it.
 *
 * <p>Report only versions that a member has stored, since it may go back to its snapshot after a crash.
 *
 * <p>Memory: one number for each pair of a member and an origin, at most two pending vectors for each member, and one number for each
 * retired member, which is never freed. Not thread-safe.
 *
 * <p>Baquero, Almeida, Shoker, "Pure Operation-Based Replicated Data Types", 2017.
 */
public final class CausalStability {

    /* Each origin has a column. A member's row holds, for each column, the last operation that the member is known to have delivered;
     * columns beyond the end of a row are 0. The row of this replica holds exactly what was delivered here. The stable vector is the
     * column-wise minimum of all rows and never decreases: a new member starts with a state that contains everything stable.
     *
     * A vector that a member reports is held until this replica's row reaches the member's own entry in it. Members may report faster than
     * their operations arrive, so the first pending vector is kept next to the latest: one of them will eventually count. */

    private final ReplicaId self;
    private final Map<ReplicaId, Integer> columns = new HashMap<>();
    private final List<ReplicaId> origins = new ArrayList<>();
    private final Map<ReplicaId, Row> rows = new HashMap<>();
    private final Map<ReplicaId, Long> retired = new TreeMap<>();
    private final Row own;
    private VersionVector stable = VersionVector.empty();

    /**
     * Creates a tracker that knows nothing of its members yet.
     *
     * @param self this replica, which is always a member
     * @param members all replicas that create operations or have to receive them
     */
    public CausalStability(ReplicaId self, Collection<ReplicaId> members) {
        this.self = Objects.requireNonNull(self, "self");
        own = row(self);
        members.forEach(this::row);
    }

    /**
     * Restores a tracker from a snapshot.
     *
     * @param snapshot the result of {@link #snapshot}
     */
    public CausalStability(ReplicaId self, Snapshot snapshot) {
        this(self, snapshot.members().keySet());
        stable = snapshot.stable();
        retired.putAll(snapshot.retired());
        snapshot.members().forEach((member, vector) -> raise(row(member), vector));
        settleRetired();
    }

    private Row row(ReplicaId member) {
        return rows.computeIfAbsent(member, ignored -> new Row());
    }

    /**
     * Records an operation that was delivered here. Its author had delivered its dependencies and the author's own earlier operations.
     *
     * @param dot the dot of the operation; operations come in causal order
     * @param dependencies its dependencies on other replicas
     */
    public void delivered(Dot dot, VersionVector dependencies) {
        ReplicaId author = dot.replica();
        Row member = retired.containsKey(author) ? rows.get(author) : row(author);
        if (member != null) {
            dependencies.forEach((origin, counter) -> member.raise(column(origin), counter));
            member.raise(column(author), dot.counter());
        }
        own.raise(column(author), dot.counter());
        release(author);
    }

    /**
     * Records the version that a member reports. Reports of other replicas are ignored.
     *
     * @param member the reporting member; this replica itself after it has joined a state
     * @param delivered what the member has delivered, its own operations included
     */
    public void observe(ReplicaId member, VersionVector delivered) {
        Row row = rows.get(member);
        if (row == null) {
            return;
        }
        if (row == own) {
            raise(own, delivered);
            List.copyOf(rows.keySet()).forEach(this::release);
        } else {
            row.hold(delivered);
            release(member);
        }
    }

    private void raise(Row row, VersionVector vector) {
        vector.forEach((origin, counter) -> row.raise(column(origin), counter));
    }

    private int column(ReplicaId origin) {
        Integer known = columns.get(origin);
        if (known != null) {
            return known;
        }
        columns.put(origin, origins.size());
        origins.add(origin);
        return origins.size() - 1;
    }

    /* applies vectors that were held back until the member's own operations had arrived */
    private void release(ReplicaId member) {
        Row row = rows.get(member);
        if (row == null || row == own) {
            return;
        }
        long reached = own.get(column(member));
        for (VersionVector due = row.take(member, reached); due != null; due = row.take(member, reached)) {
            raise(row, due);
        }
        Long last = retired.get(member);
        if (last != null && last <= reached) {
            rows.remove(member);
        }
    }

    private void settleRetired() {
        List.copyOf(retired.keySet()).forEach(this::release);
    }

    /**
     * Returns the causally stable operations. The result never decreases.
     *
     * @return for each replica the last of its operations that is stable; takes O(members * origins)
     */
    public VersionVector stable() {
        long[] least = new long[origins.size()];
        Arrays.fill(least, Long.MAX_VALUE);
        for (Row row : rows.values()) {
            for (int column = 0; column < least.length; column++) {
                least[column] = Math.min(least[column], row.get(column));
            }
        }
        stable = stable.join(vector(least));
        return stable;
    }

    private VersionVector vector(long[] numbers) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        for (int column = 0; column < numbers.length; column++) {
            entries.put(origins.get(column), numbers[column]);
        }
        return VersionVector.copyOf(entries);
    }

    /**
     * Returns how far a member is behind: the number of operations that some member is known to have delivered and this one is not.
     *
     * @return the number of operations, {@link Long#MAX_VALUE} if it does not fit; takes O(members * origins)
     * @throws IllegalArgumentException if the replica is not a member
     */
    public long lag(ReplicaId member) {
        Row behind = rows.get(member);
        if (behind == null) {
            throw new IllegalArgumentException(member + " is no member: " + members());
        }
        long lag = 0;
        for (int column = 0; column < origins.size(); column++) {
            long highest = 0;
            for (Row row : rows.values()) {
                highest = Math.max(highest, row.get(column));
            }
            lag += highest - behind.get(column);
            if (lag < 0) {
                return Long.MAX_VALUE;
            }
        }
        return lag;
    }

    /**
     * Returns the replicas that have to deliver an operation before it is stable.
     *
     * @return the members, this replica included, ascending
     */
    public Set<ReplicaId> members() {
        return new TreeSet<>(rows.keySet());
    }

    /**
     * Adds a member. It has to start with a state that contains everything that is {@linkplain #stable() stable} at any member by then.
     * Nothing more becomes stable until its first operation or report arrives.
     *
     * @param member the new member
     * @return whether it was not a member yet
     * @throws IllegalArgumentException if it has been retired; a replica that returns has to take its next incarnation
     */
    public boolean join(ReplicaId member) {
        if (retired.containsKey(member)) {
            throw new IllegalArgumentException(member + " has been retired; it has to take its next incarnation");
        }
        if (rows.containsKey(member)) {
            return false;
        }
        stable();
        row(member);
        return true;
    }

    /**
     * Removes a member permanently. It delays stability only until the last of its operations has been delivered here. Operations that it
     * makes after that one must never be delivered at any replica.
     *
     * @param member the member that has left
     * @param last the number of its last operation, 0 if it made none
     * @throws IllegalArgumentException if the member is this replica, or was retired with another number
     */
    public void retire(ReplicaId member, long last) {
        if (member.equals(self)) {
            throw new IllegalArgumentException("a replica cannot retire itself: " + member);
        }
        Long before = retired.putIfAbsent(member, last);
        if (before != null && before != last) {
            throw new IllegalArgumentException(
                    member + " was retired with " + before + " operations, so not with " + last);
        }
        release(member);
    }

    /**
     * Returns the data to store across a restart. Pending reports of members are left out, since members repeat them.
     *
     * @return an immutable copy
     */
    public Snapshot snapshot() {
        Map<ReplicaId, VersionVector> members = new TreeMap<>();
        rows.forEach((member, row) -> members.put(member, vector(row.numbers(origins.size()))));
        return new Snapshot(stable(), members, retired);
    }

    @Override
    public String toString() {
        return "CausalStability[" + stable() + " stable at " + members() + "]";
    }

    /** What one member is known to have delivered. */
    private static final class Row {

        private long[] numbers = {};
        private @Nullable VersionVector first;
        private @Nullable VersionVector latest;

        long get(int column) {
            return column < numbers.length ? numbers[column] : 0;
        }

        void raise(int column, long counter) {
            if (column >= numbers.length) {
                numbers = Arrays.copyOf(numbers, Math.max(column + 1, 2 * numbers.length));
            }
            numbers[column] = Math.max(numbers[column], counter);
        }

        long[] numbers(int length) {
            return Arrays.copyOf(numbers, length);
        }

        void hold(VersionVector announced) {
            if (first == null) {
                first = announced;
            } else {
                latest = latest == null ? announced : latest.join(announced);
            }
        }

        /* returns the next pending vector if it counts now, given the number of the member's operations delivered here */
        @Nullable
        VersionVector take(ReplicaId member, long reached) {
            VersionVector due = first;
            if (due == null || due.get(member) > reached) {
                return null;
            }
            first = latest;
            latest = null;
            return due;
        }
    }

    /**
     * The data to store across a restart.
     *
     * @param stable the stable operations
     * @param members what each member is known to have delivered
     * @param retired the number of the last operation of each retired member
     */
    public record Snapshot(VersionVector stable, Map<ReplicaId, VersionVector> members, Map<ReplicaId, Long> retired) {

        /** Copies the maps and refuses null. */
        public Snapshot {
            Objects.requireNonNull(stable, "stable");
            members = Map.copyOf(members);
            retired = Map.copyOf(retired);
        }
    }
}
