// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.identity;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.sync.IdentityGuard;
import org.crdt4j.replica.sync.Reactions;
import org.crdt4j.replica.sync.Replies;
import org.jspecify.annotations.Nullable;

/** Finds out at the first contact with a peer whether it knows other events under the numbers of the {@link UnconfirmedEvents}. */
public final class ReuseCheck implements IdentityGuard {

    /* A peer that knows more events of this replica than it has made is a proof, which Claims finds. A peer that knows events which were
     * never sent is not: it may have started from a copy of this storage. So this replica requests the objects that these events have changed,
     * and compares them with its own. Until then it neither answers nor joins rows, since either would remove content. */

    private static final int MAX_REQUESTS = 10;

    /* a message of an answer */
    private record Part(Message.AnswerId answer, int index) {}

    private final ReplicaState state;
    private final UnconfirmedEvents events;
    private final Contradictions contradictions;
    private final Replies replies;
    private final Set<Part> compared = new HashSet<>();
    private int requests;

    public ReuseCheck(ReplicaState state, UnconfirmedEvents events, Replies replies) {
        this.state = state;
        this.events = events;
        this.contradictions = new Contradictions(state, events);
        this.replies = replies;
    }

    @Override
    @Nullable
    public Reaction intercept(Message message) {
        VersionVector theirs = events.isOpen() ? versionIn(message) : null;
        if (theirs == null) {
            return null;
        }
        long known = theirs.get(state.id());
        events.checkSeparate(known);
        if (known < events.first() - 1 || known > state.identity().lastEvent()) {
            return null; // the peer lacks earlier events and confirms nothing, or it has the proof
        }
        Reaction reaction = known >= events.first() && events.areUnsent() ? examine(message) : null;
        if (reaction == null) {
            events.end();
        }
        return reaction;
    }

    @Override
    public boolean isAmbiguous(long event) {
        return events.areUnsent() && event >= events.first();
    }

    private @Nullable VersionVector versionIn(Message message) {
        if (message instanceof Message.Digest digest) {
            return digest.version();
        } else if (message instanceof Message.Pull pull) {
            return pull.version();
        } else if (message instanceof Message.Check check) {
            return replies.matches(check) ? state.version() : null;
        } else if (message instanceof Message.Rows rows) {
            return rows.header();
        } else if (message instanceof Message.Piece piece) {
            return piece.header();
        } else if (message instanceof Message.Advance end) {
            return end.header();
        } else if (message instanceof Message.RangeDigest digest) {
            return digest.range().header();
        }
        return message instanceof Message.RangeRows rows ? rows.seen() : null;
    }

    /* returns null if there is no proof, and nothing more to compare */
    private @Nullable Reaction examine(Message message) {
        if (message instanceof Message.Rows rows) {
            rows.rows().forEach(row -> check(row, true));
            return requests > 0 ? noted(rows) : null;
        } else if (message instanceof Message.Piece piece) {
            check(piece.row(), piece.isLast());
            Message closing = piece.closing();
            return requests == 0 ? null : closing == null ? Reactions.NOTHING : examine(closing);
        } else if (message instanceof Message.RangeRows rows) {
            rows.rows().forEach(row -> check(row, true));
            return requests == 0 ? null : finish(rows.range().high().isEmpty());
        } else if (message instanceof Message.Advance end) {
            long parts = compared.stream()
                    .filter(part -> part.answer.equals(end.answer()))
                    .count();
            compared.clear();
            return requests == 0 ? null : finish(parts == end.total());
        } else if (message instanceof Message.RangeDigest scan && !scan.range().isComparison() && requests > 0) {
            return Reactions.replying(List.of(replies.rangePull(scan.range())));
        }
        return requests++ < MAX_REQUESTS
                ? Reactions.replying(
                        List.of(replies.pullRows(events.without(state.received().shortVersion()))))
                : null;
    }

    private void check(Message.Row row, boolean isWhole) {
        if (contradictions.existIn(row, isWhole)) {
            throw new DuplicateReplicaException("a peer has other changes of '" + row.name()
                    + "' under the event numbers of replica " + state.id());
        }
    }

    private Reaction noted(Message.Rows rows) {
        compared.add(new Part(rows.answer(), rows.index()));
        return Reactions.NOTHING;
    }

    /* the rows were not joined, so a digest starts the exchange again */
    private Reaction finish(boolean isComplete) {
        if (!isComplete) {
            return Reactions.NOTHING;
        }
        events.end();
        return Reactions.replying(List.of(replies.digest(false)));
    }
}
