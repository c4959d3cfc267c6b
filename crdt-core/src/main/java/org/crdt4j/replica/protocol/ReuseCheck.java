// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.objects.DottedEntry;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.objects.UnconfirmedEvents;
import org.jspecify.annotations.Nullable;

/** Finds out at the first contact with a peer whether it knows other events under the numbers of the {@link UnconfirmedEvents}. */
final class ReuseCheck {

    /* A peer that knows more events of this replica than it has made is a proof, which Synchronizer finds. A peer that knows events which were
     * never sent is not: it may have started from a copy of this storage. So this replica requests the objects that these events have changed,
     * and compares them with its own events. Until then it neither answers nor joins rows, since either would remove content. */

    private static final int MOST_REQUESTS = 10;

    private final ReplicaState state;
    private final UnconfirmedEvents events;
    private final Replies replies;
    private int requests;

    /* the messages without a contradiction, as answer and index */
    private final Set<List<Object>> compared = new HashSet<>();

    ReuseCheck(ReplicaState state, Replies replies) {
        this.state = state;
        this.events = state.unconfirmed;
        this.replies = replies;
    }

    /**
     * Looks at a message before it is handled.
     *
     * @return the response; null if the message is handled as usual
     * @throws DuplicateReplicaException if the peer has other events under this replica's numbers
     */
    @Nullable
    Response intercept(Message message) {
        if (!events.isOpen()) {
            return null;
        } else if (message instanceof Message.Digest digest) {
            return onVersion(digest.version());
        } else if (message instanceof Message.Pull pull) {
            return onVersion(pull.version());
        } else if (message instanceof Message.Check check) {
            return replies.matches(check) ? onVersion(state.version()) : null;
        } else if (message instanceof Message.Rows rows) {
            return onRows(rows);
        } else if (message instanceof Message.Advance end) {
            return onEnd(end);
        } else if (message instanceof Message.Piece piece) {
            confirm(piece.header());
        } else if (message instanceof Message.RangeDigest digest) {
            if (Audit.isAudit(digest.range())) {
                return onVersion(digest.range().header());
            }
            confirm(digest.range().header());
        }
        return null;
    }

    private @Nullable Response onVersion(VersionVector theirs) {
        if (isInDoubt(theirs) && requests++ < MOST_REQUESTS) {
            return Response.replying(List.of(replies.pullRows(events.without(state.shortVersion()))));
        }
        confirm(theirs);
        return null;
    }

    private boolean isInDoubt(VersionVector theirs) {
        long known = theirs.get(state.id());
        events.checkSeparate(known);
        return events.areUnsent() && known >= events.first() && known <= state.lastEvent();
    }

    /* a peer that lacks earlier events confirms nothing */
    private void confirm(VersionVector theirs) {
        long known = theirs.get(state.id());
        events.checkSeparate(known);
        if (known >= events.first() - 1 && known <= state.lastEvent()) {
            events.end();
        }
    }

    private @Nullable Response onRows(Message.Rows rows) {
        if (!isInDoubt(rows.header())) {
            return null;
        }
        for (Message.Row row : rows.rows()) {
            if (contradicts(row)) {
                throw new DuplicateReplicaException("a peer has other changes of '" + row.name()
                        + "' under the event numbers of replica " + state.id());
            }
        }
        if (requests == 0) {
            confirm(rows.header());
            return null;
        }
        compared.add(List.of(rows.answer(), rows.index()));
        return Response.NOTHING;
    }

    private @Nullable Response onEnd(Message.Advance end) {
        if (requests == 0 || !isInDoubt(end.header())) {
            confirm(end.header());
            return null;
        }
        if (compared.stream().filter(each -> each.contains(end.answer())).count() == end.total()) {
            events.end();
        }
        compared.clear();
        return events.isOpen() ? Response.NOTHING : Response.replying(List.of(replies.digest(false)));
    }

    /* compares the last event of this replica on the peer's object with the event that has this number here */
    private boolean contradicts(Message.Row row) {
        long number = row.clock().get(state.id());
        if (number < events.first()) {
            return false;
        }
        ObjectEntry<?, ?, ?> entry = state.find(row.name()).orElse(null);
        if (entry == null || entry.clock().contiguous(state.id()) < number) {
            return true;
        }
        Message.Fresh event = state.recentEvents().find(state.id(), number);
        if (event == null) {
            return false;
        }
        for (Message.Part part : event.parts()) {
            if (part.row().name().equals(row.name()) && part.last() == number) {
                return differs(entry, part.row(), row, number);
            }
        }
        return true;
    }

    /* later events of other replicas can change what is stored under a dot, such as the reset of a counter */
    private boolean differs(ObjectEntry<?, ?, ?> entry, Message.Row pushed, Message.Row row, long number) {
        try {
            return entry instanceof DottedEntry<?, ?, ?> dotted
                    && entry.clock().vector().covers(row.clock())
                    && dotted.differ(pushed, row, CausalContext.of(state.id(), number), state.codec());
        } catch (CrdtException unreadable) { // refused and counted when the row is joined
            return false;
        }
    }
}
