// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.replica.message.Message;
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
     * @param isProvisional whether it only shortens versions, so that the replica keeps its identity if it returns
     */
    public record Retirement(ReplicaId gone, long last, ReplicaId by, long event, boolean isProvisional) {

        /* Marks a provisional one. 0.1.0 and 0.2.0 read the number as usual, so they can complete the versions that it shortens. */
        private static final String LEADING_ZERO = "=0";

        /** Creates a final retirement. */
        public Retirement(ReplicaId gone, long last, ReplicaId by, long event) {
            this(gone, last, by, event, false);
        }

        public String toText() {
            return gone + (isProvisional ? LEADING_ZERO : "=") + last + " " + by + "=" + event;
        }

        /** Returns null unless the text is exactly that of a possible retirement. */
        static @Nullable Retirement parse(String text, UnaryOperator<ReplicaId> shared) {
            String[] parts = text.split(" ", -1);
            if (parts.length != 2) {
                return null;
            }
            try {
                VersionVector what = VersionVector.parse(parts[0]);
                VersionVector witness = VersionVector.parse(parts[1]);
                ReplicaId gone = shared.apply(InternalSet.onlyOrigin(what));
                ReplicaId by = shared.apply(InternalSet.onlyOrigin(witness));
                var parsed = new Retirement(gone, what.get(gone), by, witness.get(by), parts[0].contains(LEADING_ZERO));
                return parsed.last <= SyncRules.MAX_EVENTS && parsed.toText().equals(text) ? parsed : null;
            } catch (CorruptDataException malformed) {
                return null;
            }
        }
    }

    private static final Comparator<Retirement> BY_AUTHOR =
            Comparator.comparing(Retirement::by).thenComparingLong(Retirement::event);

    private RetirementTable table = RetirementTable.EMPTY;

    /* the rows of the table by author, in the order of its events */
    private List<Retirement> byAuthor = List.of();

    /** Returns the object that holds the retirements of a replica, for a change. A new one becomes part of the replica with its first event. */
    public static ObjectEntry<RetirementTable.Live, RetirementTable, Void> in(ObjectStore objects) {
        ObjectEntry<?, ?, ?> present = objects.get(OBJECT);
        return present == null ? objects.prepare(OBJECT, RetirementTable.TYPE) : present.as(RetirementTable.TYPE);
    }

    /** Adds the retirements that the object holds now. */
    void addAll(RetirementTable held) {
        RetirementTable before = table;
        table = held == before ? held : held.join(before);
        if (table != before) {
            byAuthor = table.rows().stream().sorted(BY_AUTHOR).toList();
        }
    }

    List<Retirement> all() {
        return byAuthor;
    }

    /** Returns the number of retirements. */
    public int size() {
        return byAuthor.size();
    }

    private List<Retirement> ofGone(ReplicaId replica) {
        return range(table.rows(), Retirement::gone, replica);
    }

    private Stream<Retirement> finalOnes(ReplicaId replica) {
        return ofGone(replica).stream().filter(each -> !each.isProvisional);
    }

    private static List<Retirement> range(List<Retirement> sorted, Function<Retirement, ReplicaId> key, ReplicaId id) {
        int low = 0;
        int high = sorted.size();
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (key.apply(sorted.get(middle)).compareTo(id) < 0) {
                low = middle + 1;
            } else {
                high = middle;
            }
        }
        while (high < sorted.size() && key.apply(sorted.get(high)).equals(id)) {
            high++;
        }
        return low == high ? List.of() : sorted.subList(low, high);
    }

    /** Whether a replica has a final retirement, so that it must not use its identity any more. */
    public boolean contains(ReplicaId replica) {
        return !byAuthor.isEmpty() && finalOnes(replica).findAny().isPresent();
    }

    /** Whether one of the events is of a replica with any retirement. 0.1.0 and 0.2.0 refuse such events, and take them only in rows. */
    public boolean includeAnAuthorOf(List<Message.AnyPush> events) {
        return events.stream().anyMatch(event -> last(event.origin()) > 0);
    }

    /** Whether a replica was finally retired by any incarnation of another one. */
    public boolean isBy(ReplicaId replica, ReplicaId by) {
        return finalOnes(replica).anyMatch(each -> each.by.id() == by.id());
    }

    /** Returns the last event of a replica that its latest retirement covers, 0 if it was not retired. */
    long last(ReplicaId replica) {
        long last = 0;
        for (Retirement each : ofGone(replica)) {
            last = Math.max(last, each.last);
        }
        return last;
    }

    /** Whether another replica has finally retired it, but only up to an earlier event. */
    public boolean isOutdated(ReplicaId replica, ReplicaId by, long event) {
        return !byAuthor.isEmpty() && finalOnes(replica).anyMatch(each -> each.by.equals(by) && each.last < event);
    }

    /** Whether a version covers a final retirement of a replica. */
    public boolean isCovered(ReplicaId replica, VersionVector version) {
        return finalOnes(replica).anyMatch(each -> version.covers(each.by, each.event));
    }

    /** Whether a complete version covers all retirements. */
    boolean areCovered(VersionVector version) {
        return byAuthor.stream().allMatch(each -> version.covers(each.by, each.event));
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
            for (Retirement each : range(byAuthor, Retirement::by, author)) {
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
        for (Retirement each : ofGone(gone)) {
            if (each.last > last && reader.covers(each.by, each.event)) {
                last = each.last;
            }
        }
        return last;
    }

    @Override
    public String toString() {
        return table.toString();
    }
}
