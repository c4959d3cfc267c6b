// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.repair;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.compat.VersionMark;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.Metric;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.sync.Reactions;
import org.crdt4j.replica.sync.Replies;

/** Compares the values of two replicas with the same version, one range of names at a time. Digests compare only dots. */
final class Audit {

    /* The message is the range digest of a comparison whose header has a VersionMark. */

    /* a range ends after this many elements, since it is read under the replica's lock */
    private static final int ENOUGH = 20_000;

    private final ReplicaState state;
    private final Replies replies;
    private String low = "";

    Audit(ReplicaState state, Replies replies) {
        this.state = state;
        this.replies = replies;
    }

    static boolean isAudit(Message.Range range) {
        return range.isComparison() && VersionMark.isIn(range.header());
    }

    /** Returns the message for the next range; empty while this replica has events beyond its version. */
    Optional<byte[]> next() {
        if (!state.isSettled()) {
            return Optional.empty();
        }
        ValueHash hash = new ValueHash(state.settings(), state.objects());
        String high = "";
        for (ObjectEntry<?, ?, ?> entry : state.objects().between(low, "")) {
            if (hash.work() >= ENOUGH && state.objects().get(entry.name()) == entry) { // rivals stay in one range

                high = entry.name();
                break;
            }
            hash.add(entry);
        }
        VersionVector header = VersionMark.ofAudit(state.received().shortVersion());
        Message.Range range = new Message.Range(state.identity().nextAnswer(), low, high, header, 1);
        low = high;
        return Optional.of(
                replies.encode(new Message.RangeDigest(range, state.openings().tagsAt(header), hash.sum())));
    }

    /** Compares a range with that of a peer at the given version, and requests its objects if they differ. */
    Reaction receive(Message.Range range, VersionVector version, Fingerprint theirs) {
        if (!version.equals(state.version()) || !state.isSettled()) {
            return Reactions.NOTHING;
        }
        ValueHash hash = new ValueHash(state.settings(), state.objects());
        state.objects().between(range.low(), range.high()).forEach(hash::add);
        if (hash.sum().equals(theirs)) {
            return Reactions.NOTHING;
        }
        state.counters().add(Metric.DIVERGENCES);
        return Reactions.replying(
                List.of(replies.rangePull(new Message.Range(range.answer(), range.low(), range.high(), version, 1))));
    }
}
