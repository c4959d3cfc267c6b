// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.OnDemand;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.Opening;
import org.crdt4j.replica.message.Stamps;
import org.jspecify.annotations.Nullable;

/**
 * Records which opening of its storage has made each event of a replica. Two replicas that have one event number under different tags hold
 * different changes under it. Guarded by the replica's lock.
 *
 * <p>The record may have gaps: events of a replica without storage or of an older version have no tag, and older versions pass on rows without
 * tags. A gap proves nothing, so a conflict is never wrong.
 */
public final class Openings {

    /** The number of openings that are kept of each replica; older ones are forgotten. Those without events do not count. */
    public static final int MAX_KEPT = 64;

    /* how many openings before the one that a peer has reached are sent, so that it can find where its history has forked */
    private static final int EARLIER = 3;

    /* mutable, since each push extends one */
    private static final class Span {
        final long tag;
        long first;
        long last;

        Span(long tag, long first, long last) {
            this.tag = tag;
            this.first = first;
            this.last = last;
        }

        Opening of(ReplicaId origin) {
            return new Opening(origin, tag, first, last);
        }
    }

    private final LocalReplicaId replicaId;
    private final Received received;

    /* not empty, ascending and disjoint */
    private Map<ReplicaId, List<Span>> byOrigin = Collections.emptyMap();

    /* the tag of the present opening as the entry of this replica; empty without a storage */
    private VersionVector ownStamp = VersionVector.empty();
    private long ownTag;
    private long ownFirst;

    Openings(LocalReplicaId replicaId, Received received) {
        this.replicaId = replicaId;
        this.received = received;
    }

    /** Gives a tag to the events of the present replica ID from a number on, including those that exist. */
    public void begin(long tag, long first) {
        ownTag = tag;
        ownStamp = VersionVector.of(replicaId.id(), tag);
        ownFirst = first;
        noteLocalEvent();
    }

    /** Must be called after each local event. */
    public void noteLocalEvent() {
        if (ownTag != Stamps.UNKNOWN && replicaId.lastEvent() >= ownFirst) {
            add(replicaId.id(), ownTag, ownFirst, replicaId.lastEvent());
        }
    }

    /** Stamps the first row of the push of a local event that begins with a number. */
    public Message.Row stamp(Message.Row row, long first) {
        if (ownTag == Stamps.UNKNOWN) {
            return row;
        }
        return first == ownFirst
                ? Stamps.onFirstPush(row, ownStamp, tagAt(replicaId.id(), first - 1))
                : Stamps.onPush(row, ownStamp);
    }

    public boolean isEmpty() {
        return byOrigin.isEmpty();
    }

    /** Returns the tag of an event, or {@link Stamps#UNKNOWN}. */
    public long tagAt(ReplicaId origin, long event) {
        for (Span span : spansOf(origin)) {
            if (span.first <= event && event <= span.last) {
                return span.tag;
            }
        }
        return Stamps.UNKNOWN;
    }

    private List<Span> spansOf(ReplicaId origin) {
        return byOrigin.getOrDefault(origin, List.of());
    }

    /** Whether a push has no tag, or goes on with the latest opening that is known here. Nearly all pushes do, and need no other check. */
    public boolean isUsual(Message.AnyPush push) {
        long tag = Stamps.tagOf(push);
        if (tag == Stamps.UNKNOWN) {
            return true;
        }
        List<Span> spans = spansOf(push.origin());
        Span latest = spans.isEmpty() ? null : spans.get(spans.size() - 1);
        return latest != null && latest.tag == tag && latest.first < push.first();
    }

    /** Whether a push may be applied: it has no conflict, and if it is of a new opening, that is known to continue the history here. */
    public boolean admits(Message.AnyPush push) {
        if (isUsual(push)) {
            return true;
        }
        List<Span> spans = spansOf(push.origin());
        if (spans.isEmpty()) {
            return true;
        }
        long known = spans.get(spans.size() - 1).last;
        boolean mayHideFork = known < push.first() - 1 && known >= received.max(push.origin());
        return !mayHideFork && !conflictsWith(push);
    }

    /** Whether a push belongs to another history of its origin than the events here. */
    public boolean conflictsWith(Message.AnyPush push) {
        return !isUsual(push) && conflictWith(Stamps.of(push)) != null;
    }

    /** Returns an opening here that has an event of one of these under another tag; null if there is none. Of its origin, it is the earliest. */
    public @Nullable Opening conflictWith(List<Opening> theirs) {
        Opening found = null;
        for (Opening other : theirs) {
            Span span = conflictWith(other.origin(), other.tag(), other.first(), other.last());
            if (span != null && (found == null || precedes(other.origin(), span, found))) {
                found = span.of(other.origin());
            }
        }
        return found;
    }

    /* a conflict of this replica comes first, since it may be repaired */
    private boolean precedes(ReplicaId origin, Span span, Opening found) {
        return origin.equals(found.origin()) ? span.first < found.first() : origin.equals(replicaId.id());
    }

    /* An opening makes consecutive events, so it also has those between two ranges with its tag. */
    private @Nullable Span conflictWith(ReplicaId origin, long tag, long first, long last) {
        List<Span> spans = spansOf(origin);
        Span same = withTag(spans, tag);
        long low = same == null ? first : Math.min(first, same.first);
        long high = same == null ? last : Math.max(last, same.last);
        for (Span span : spans) {
            if (span.tag != tag && span.first <= high && low <= span.last) {
                return span;
            }
        }
        return null;
    }

    private static @Nullable Span withTag(List<Span> spans, long tag) {
        for (Span span : spans) {
            if (span.tag == tag) {
                return span;
            }
        }
        return null;
    }

    /** Records the opening of a push that is applied. */
    public void add(Message.AnyPush push) {
        long tag = Stamps.tagOf(push);
        if (tag != Stamps.UNKNOWN) {
            add(push.origin(), tag, push.first(), push.last());
        }
    }

    /** Records those of the openings that have no conflict. */
    public void addAll(List<Opening> openings) {
        openings.forEach(each -> add(each.origin(), each.tag(), each.first(), each.last()));
    }

    private void add(ReplicaId origin, long tag, long first, long last) {
        byOrigin = OnDemand.map(byOrigin);
        List<Span> spans = byOrigin.computeIfAbsent(origin, none -> new ArrayList<>(1));
        Span latest = spans.isEmpty() ? null : spans.get(spans.size() - 1);
        if (latest != null && latest.tag == tag && latest.first <= first) {
            latest.last = Math.max(latest.last, last);
        } else if (conflictWith(origin, tag, first, last) == null) {
            insert(spans, tag, first, last);
        }
    }

    private static void insert(List<Span> spans, long tag, long first, long last) {
        Span same = withTag(spans, tag);
        if (same != null) {
            same.first = Math.min(same.first, first);
            same.last = Math.max(same.last, last);
            return;
        }
        int at = spans.size();
        while (at > 0 && spans.get(at - 1).first > first) {
            at--;
        }
        spans.add(at, new Span(tag, first, last));
        if (spans.size() > MAX_KEPT) {
            spans.remove(0);
        }
    }

    /** Forgets the openings of a replica from an event on. */
    public void forget(ReplicaId origin, long first) {
        byOrigin = OnDemand.map(byOrigin);
        byOrigin.computeIfPresent(origin, (same, spans) -> {
            spans.removeIf(span -> span.first >= first);
            return spans.isEmpty() ? null : spans;
        });
    }

    /** Returns all openings, for the storage. */
    public List<Opening> all() {
        List<Opening> all = new ArrayList<>();
        byOrigin.forEach((origin, spans) -> spans.forEach(span -> all.add(span.of(origin))));
        return all;
    }

    /** Returns the present opening, which must have events. */
    public Opening own() {
        return new Opening(replicaId.id(), ownTag, ownFirst, replicaId.lastEvent());
    }

    /**
     * Returns the stamp for a message of an answer: the openings from those on that the peer has reached.
     *
     * @param since the peer's complete version
     * @param isFirst whether it is the first message, which also has earlier openings
     */
    public List<Opening> since(VersionVector since, boolean isFirst) {
        List<Opening> stamp = new ArrayList<>();
        byOrigin.forEach((origin, spans) -> {
            long reached = since.get(origin);
            int from = spans.size() - 1;
            if (reached >= spans.get(from).last && received.retirements().isCovered(origin, since)) {
                return;
            }
            while (from > 0 && spans.get(from).first > reached && (isFirst || reached > 0)) {
                from--;
            }
            spans.subList(Math.max(0, isFirst ? from - EARLIER : from), spans.size())
                    .forEach(span -> stamp.add(span.of(origin)));
        });
        return stamp;
    }

    /** Returns the tags of the last events in a version, as far as they are known. */
    public VersionVector tagsAt(VersionVector version) {
        Map<ReplicaId, Long> tags = new HashMap<>();
        byOrigin.keySet().forEach(origin -> tags.put(origin, tagAt(origin, version.get(origin))));
        tags.values().removeIf(tag -> tag == Stamps.UNKNOWN);
        return VersionVector.copyOf(tags);
    }
}
