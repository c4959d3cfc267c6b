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
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/** Tracks the retired replicas, so that a version can leave out the entries that follow from its other entries. Not thread-safe. */
public final class Retirements {

    /* A retirement is an ordinary event of a replica that had all events of the retired one up to a number. It is never pushed, so
     * another replica covers it only after a complete answer from one that covers it. That replica then has those events too (I4 in
     * ReplicaState), and its version need not list them. No agreement and no waiting are needed: events that appear later are an entry
     * again, until the next retirement covers them. docs/internals/design/replica.md compares this with a vote. */

    /** The name of the internal object that holds the retirements. */
    public static final String OBJECT = "\u0000retired";

    /**
     * One retirement.
     *
     * @param gone the retired replica
     * @param last the event up to which the author had all its events
     * @param by the author of the retirement
     * @param event the author's event
     * @param isProvisional whether it only shortens versions, so that the replica keeps its replica ID if it returns
     */
    public record Retirement(ReplicaId gone, long last, ReplicaId by, long event, boolean isProvisional) {

        static final Comparator<Retirement> ORDER = Comparator.comparing(Retirement::gone)
                .thenComparing(Retirement::by)
                .thenComparingLong(Retirement::event)
                .thenComparingLong(Retirement::last)
                .thenComparing(Retirement::isProvisional);

        /* Marks a provisional one. */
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
                Dot what = dot(parts[0], shared);
                Dot witness = dot(parts[1], shared);
                var parsed = new Retirement(
                        what.replica(),
                        what.counter(),
                        witness.replica(),
                        witness.counter(),
                        parts[0].contains(LEADING_ZERO));
                return parsed.last <= SyncRules.MAX_EVENTS && parsed.toText().equals(text) ? parsed : null;
            } catch (IllegalArgumentException | IndexOutOfBoundsException malformed) {
                return null;
            }
        }

        /* Each new retirement brings the texts of all, for which the parser of versions is too slow. */
        private static Dot dot(String text, UnaryOperator<ReplicaId> shared) {
            int equals = text.indexOf('=');
            int point = text.lastIndexOf('.', equals);
            long id = Long.parseUnsignedLong(text, 0, point < 0 ? equals : point, 16);
            int incarnation = point < 0 ? 0 : Integer.parseInt(text, point + 1, equals, 10);
            return new Dot(
                    shared.apply(new ReplicaId(id, incarnation)), Long.parseLong(text, equals + 1, text.length(), 10));
        }
    }

    private static final Comparator<Retirement> BY_AUTHOR = (one, other) -> {
        int order = one.by().compareTo(other.by());
        return order != 0 ? order : Long.compare(one.event(), other.event());
    };

    private RetirementTable table = RetirementTable.EMPTY;

    /* the rows of the table by author, in the order of its events */
    private List<Retirement> byAuthor = List.of();

    /* A short version that covers all retirements, as that of nearly every peer does. Null until it is needed; empty if there is none. */
    private @Nullable VersionVector coveringAll;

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
            coveringAll = null;
        }
    }

    /** Follows the object when the events of a replica from one on move to another replica ID. */
    public void rename(Dot first, ReplicaId next) {
        RetirementTable renamed = table.renamed(first, next);
        table = RetirementTable.EMPTY;
        addAll(renamed);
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

    /** Whether a replica has a final retirement, so that it must not use its replica ID any more. */
    public boolean contains(ReplicaId replica) {
        return !byAuthor.isEmpty() && finalOnes(replica).findAny().isPresent();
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

    private VersionVector complete(VersionVector version, @Nullable VersionVector reader) {
        if (coveringAll == null) {
            coveringAll = findCoveringAll();
        }
        boolean coversAll = !coveringAll.isEmpty() && version.covers(coveringAll);
        return coversAll && (reader == null || areCovered(reader))
                ? version.join(allRetiredEvents())
                : follow(version, reader);
    }

    /* the retirements that are not themselves retired events */
    private VersionVector findCoveringAll() {
        Map<ReplicaId, Long> latest = new HashMap<>();
        byAuthor.stream().filter(each -> each.event > last(each.by)).forEach(each -> latest.put(each.by, each.event));
        VersionVector found = VersionVector.copyOf(latest);
        return areCovered(follow(found, null)) ? found : VersionVector.empty();
    }

    /* not kept, since it would take memory for each retired replica */
    private VersionVector allRetiredEvents() {
        List<Retirement> rows = table.rows();
        CausalContext.Builder events = new CausalContext.Builder(rows.size());
        long last = 0;
        for (int at = 0; at < rows.size(); at++) {
            Retirement row = rows.get(at);
            last = Math.max(last, row.last);
            if (at + 1 == rows.size() || !rows.get(at + 1).gone.equals(row.gone)) {
                events.add(row.gone, 1, last);
                last = 0;
            }
        }
        return events.build().vector();
    }

    /* Computes the least fixpoint: one retirement may be covered only through another. Two that cover each other, which no correct
     * replica creates, add nothing. Retirements that the reader does not know are ignored. */
    private VersionVector follow(VersionVector version, @Nullable VersionVector reader) {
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
