// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.sync;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.UnreadableObjects;

/** Compares a peer's version with the local one, and requests or sends what one side lacks. Guarded by the replica's lock. */
final class DigestReceiver {

    private final ReplicaState state;
    private final Claims claims;
    private final Replies replies;
    private final Introductions introductions;
    private final UnreadableObjects unreadable;
    private final Comparison comparison;
    private final RefusalBackoff refusals;

    DigestReceiver(
            ReplicaState state,
            Claims claims,
            Replies replies,
            Introductions introductions,
            UnreadableObjects unreadable,
            Comparison comparison) {
        this.state = state;
        this.claims = claims;
        this.replies = replies;
        this.introductions = introductions;
        this.unreadable = unreadable;
        this.comparison = comparison;
        this.refusals = new RefusalBackoff(state.received(), state.counters());
    }

    Reaction onDigest(Message.Digest digest) {
        claims.check(digest.version());
        VersionVector theirs = claims.seenBy(digest.version());
        return introductions.onDigest(digest, compared(compare(digest, theirs), theirs));
    }

    Reaction onCheck(Message.Check check) {
        if (replies.matches(check)) {
            return compared(Reactions.NOTHING, state.version());
        }
        return Reactions.replying(List.of(replies.digest(false)));
    }

    Reaction onPull(Message.Pull pull) {
        claims.check(pull.version());
        VersionVector theirs = claims.seenBy(pull.version());
        var complete = new Message.Pull(theirs, pull.scan(), pull.beyond(), pull.wantsRows());
        return compared(introductions.onPull(pull, () -> replies.answer(complete)), theirs)
                .toPull();
    }

    private Reaction compared(Reaction reaction, VersionVector theirs) {
        state.counters().peerVersion(theirs);
        return Reactions.comparing(reaction, state.version(), theirs);
    }

    private Reaction compare(Message.Digest digest, VersionVector theirs) {
        VersionVector version = state.version();
        List<byte[]> answer = new ArrayList<>();
        boolean lacks = !version.covers(theirs) && refusals.isWorthAsking(theirs);
        if (lacks) {
            answer.add(replies.pull());
        }
        if (!theirs.covers(version) && !digest.reply()) {
            answer.add(replies.digest(true));
        }
        boolean differs = version.equals(theirs)
                && !state.objects().fingerprints().ofVisible().equals(digest.fingerprint());
        if (differs && digest.settled() && state.isSettled()) {
            return onDivergence(digest);
        } else if (differs) {
            onDifference(digest, answer);
        }
        if (!unreadable.needingWholeRows().isEmpty()) {
            answer.add(replies.pullRows()); // a range can only be requested from the sender of an answer
        }
        return new Reaction(false, answer.iterator(), lacks);
    }

    /* The versions are equal but the contents are not: one side has events beyond the version. They are requested too, since that is the
     * only way to get them if an earlier event was lost with its replica. */
    private void onDifference(Message.Digest digest, List<byte[]> answer) {
        if (!digest.settled()) {
            answer.add(replies.pullRows());
        }
        if (!state.isSettled() && !digest.reply()) {
            answer.add(replies.digest(true));
        }
    }

    /* Neither side has events beyond the version, so they have diverged. */
    private Reaction onDivergence(Message.Digest digest) {
        state.counters().add(Metric.DIVERGENCES);
        return comparison.isDue(state.objects().fingerprints().ofVisible(), digest.fingerprint())
                ? new Reaction(false, replies.comparison())
                : Reactions.NOTHING;
    }
}
