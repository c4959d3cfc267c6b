// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/** Tracks the retired replicas, so that a version can leave out the entries that follow from its other entries. Not thread-safe. */
public final class Retirements {

    /* A retirement is an ordinary event of a replica that had all events of the retired one up to a number. It is never pushed, so
     * another replica covers it only after a complete answer from one that covers it. That replica then has those events too (I4 in
     * ReplicaState), and its version need not list them. No agreement and no waiting are needed: events that appear later are an entry
     * again, until the next retirement covers them. docs/decisions/0018 compares this with a vote. */

    /** The name of the internal object that holds the retirements. */
    public static final String OBJECT = "\u0000retired";

    /**
     * One retirement.
     *
     * @param gone the retired replica
     * @param last the event up to which the author had all its events
     * @param by the author of the retirement
     * @param event the author's event
     */
    public record Retirement(ReplicaId gone, long last, ReplicaId by, long event) {

        public String toText() {
            return VersionVector.of(gone, last).toText() + " "
                    + VersionVector.of(by, event).toText();
        }

        private static Optional<Retirement> parse(String text) {
            String[] parts = text.split(" ", -1);
            if (parts.length != 2) {
                return Optional.empty();
            }
            VersionVector what = VersionVector.parse(parts[0]);
            VersionVector witness = VersionVector.parse(parts[1]);
            ReplicaId gone = InternalSet.onlyOrigin(what);
            ReplicaId by = InternalSet.onlyOrigin(witness);
            return what.get(gone) > SyncRules.MAX_EVENTS
                    ? Optional.empty()
                    : Optional.of(new Retirement(gone, what.get(gone), by, witness.get(by)));
        }
    }

    /* by retired replica, and by author in the order of its events */
    private final Map<ReplicaId, List<Retirement>> ofGone = new HashMap<>();
    private final Map<ReplicaId, List<Retirement>> byAuthor = new HashMap<>();
    private int size;

    /** Returns the set that holds the retirements of a replica. It only grows. */
    public static InternalSet<Retirement> in(ObjectStore objects) {
        return new InternalSet<>(objects, OBJECT, Retirement::parse);
    }

    void add(Retirement retirement) {
        ofGone.computeIfAbsent(retirement.gone, gone -> new ArrayList<>()).add(retirement);
        List<Retirement> ofAuthor = byAuthor.computeIfAbsent(retirement.by, by -> new ArrayList<>());
        int at = ofAuthor.size();
        while (at > 0 && ofAuthor.get(at - 1).event > retirement.event) {
            at--;
        }
        ofAuthor.add(at, retirement);
        size++;
    }

    List<Retirement> all() {
        return byAuthor.values().stream().flatMap(List::stream).toList();
    }

    /** Returns the number of retirements. */
    public int size() {
        return size;
    }

    public boolean contains(ReplicaId replica) {
        return ofGone.containsKey(replica);
    }

    /** Whether a replica was retired by any incarnation of another one. */
    public boolean isBy(ReplicaId replica, ReplicaId by) {
        return ofGone.getOrDefault(replica, List.of()).stream().anyMatch(each -> each.by.id() == by.id());
    }

    /** Returns the last event of a replica that its latest retirement covers, 0 if it was not retired. */
    long last(ReplicaId replica) {
        long last = 0;
        for (Retirement each : ofGone.getOrDefault(replica, List.of())) {
            last = Math.max(last, each.last);
        }
        return last;
    }

    /** Whether another replica has retired it, but only up to an earlier event. */
    public boolean isOutdated(ReplicaId replica, ReplicaId by, long event) {
        return ofGone.getOrDefault(replica, List.of()).stream()
                .anyMatch(each -> each.by.equals(by) && each.last < event);
    }

    /** Whether a version covers a retirement of a replica. */
    public boolean isCovered(ReplicaId replica, VersionVector version) {
        for (Retirement each : ofGone.getOrDefault(replica, List.of())) {
            if (version.covers(each.by, each.event)) {
                return true;
            }
        }
        return false;
    }

    /** Whether a complete version covers all retirements. */
    boolean areCovered(VersionVector version) {
        for (Map.Entry<ReplicaId, List<Retirement>> each : byAuthor.entrySet()) {
            List<Retirement> retirements = each.getValue();
            if (!version.covers(each.getKey(), retirements.get(retirements.size() - 1).event)) {
                return false;
            }
        }
        return true;
    }

    /** Adds the entries that follow from a version, by the retirements known here. */
    public VersionVector complete(VersionVector version) {
        return byAuthor.isEmpty() ? version : complete(version, null);
    }

    /* Computes the least fixpoint: one retirement may be covered only through another. Two that cover each other, which no correct
     * replica creates, add nothing. Retirements that the reader does not know are ignored. */
    private VersionVector complete(VersionVector version, @Nullable VersionVector reader) {
        Map<ReplicaId, Long> more = new HashMap<>();
        Deque<ReplicaId> authors = new ArrayDeque<>();
        version.forEach((origin, event) -> authors.add(origin));
        while (!authors.isEmpty()) {
            ReplicaId author = authors.remove();
            long reached = Math.max(version.get(author), more.getOrDefault(author, 0L));
            long known = reader == null ? reached : Math.min(reached, reader.get(author));
            for (Retirement each : byAuthor.getOrDefault(author, List.of())) {
                if (each.event > known) {
                    break;
                }
                if (each.last > Math.max(version.get(each.gone), more.getOrDefault(each.gone, 0L))) {
                    more.put(each.gone, each.last);
                    authors.add(each.gone);
                }
            }
        }
        return more.isEmpty() ? version : version.join(VersionVector.copyOf(more));
    }

    /**
     * Removes the entries of a version that follow from the others.
     *
     * @param version a complete version
     * @param reader the complete version of the receiver, which knows the retirements that this covers
     * @return the shorter version, or the same if nothing can be left out
     */
    public VersionVector shorten(VersionVector version, VersionVector reader) {
        if (byAuthor.isEmpty()) {
            return version;
        }
        Map<ReplicaId, Long> left = new HashMap<>();
        version.forEach((origin, event) -> {
            if (lastKnown(origin, reader) != event) {
                left.put(origin, event);
            }
        });
        if (left.size() == version.size()) {
            return version;
        }
        VersionVector shorter = VersionVector.copyOf(left);
        return complete(shorter, reader).equals(version) ? shorter : version;
    }

    private long lastKnown(ReplicaId gone, VersionVector reader) {
        long last = 0;
        for (Retirement each : ofGone.getOrDefault(gone, List.of())) {
            if (each.last > last && reader.covers(each.by, each.event)) {
                last = each.last;
            }
        }
        return last;
    }

    @Override
    public String toString() {
        return ofGone.values().toString();
    }
}
