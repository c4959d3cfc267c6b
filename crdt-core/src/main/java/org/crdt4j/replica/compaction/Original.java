// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.compaction;

import java.time.Duration;
import java.util.function.Consumer;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Member;
import org.crdt4j.replica.store.ReplicaState;

/** The replica ID that a copied storage had. A restore replaces it, but a clone runs beside it, so it is retired only if it stays silent. */
final class Original {

    /* The retirement is provisional: an original that was only stopped returns with its replica ID and its rights. */

    private static final long SILENCE_MILLIS = Duration.ofHours(1).toMillis();

    private final ReplicaId id;
    private final Consumer<ReplicaId> retirement;

    /* when the copy had first caught up with a peer, 0 before */
    private long since;

    Original(ReplicaId id, Consumer<ReplicaId> retirement) {
        this.id = id;
        this.retirement = retirement;
    }

    /** Retires the replica ID if that is due; returns whether it is decided. */
    boolean decide(ReplicaState state, Members members, long now) {
        VersionVector ofPeer = state.counters().peerVersion();
        if (ofPeer.isEmpty() || !state.version().covers(ofPeer)) {
            return false;
        }
        since = since == 0 ? now : since;
        if (now - since < SILENCE_MILLIS) {
            return false;
        }
        Member member = members.get(id);
        if (member == null || member.reported() <= since) {
            retirement.accept(id);
        }
        return true;
    }
}
