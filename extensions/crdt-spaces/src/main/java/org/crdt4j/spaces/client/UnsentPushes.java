// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.replica.host.UnsentQueue;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.snapshot.TemporaryReplicas;
import org.jspecify.annotations.Nullable;

/**
 * The changes in the log of a device that its server lacks. A client can withdraw a single one only while it has them as they were made. So a
 * snapshot has the state of the confirmed changes, and these pushes follow it.
 */
final class UnsentPushes {

    /** The events of the work that has returned after a revocation since the last snapshot. */
    final CausalContext returned;

    private final TemporaryReplicas copies;
    private final String space;
    private final LogRead whole;
    private final UnsentQueue.Parts parts;

    private UnsentPushes(
            TemporaryReplicas copies, String space, LogRead whole, UnsentQueue.Parts parts, CausalContext returned) {
        this.returned = returned;
        this.copies = copies;
        this.space = space;
        this.whole = whole;
        this.parts = parts;
    }

    /** Returns those of a whole log; null if there are none, or if they are known only as a state or are not worth their size. */
    static @Nullable UnsentPushes of(Settings settings, String space, LogRead whole, VersionVector confirmed) {
        UnsentQueue.Parts parts;
        CausalContext returned;
        try (Replica reader = settings.replica(space).open()) {
            UnsentQueue queue = ReplicaHost.of(reader).unsent();
            parts = queue.divide(whole.messages(reader), confirmed).orElse(null);
            returned = queue.eventsOf(whole.messagesOf(DeviceLog.RETURNED));
        }
        if (parts == null || parts.unsent().isEmpty()) {
            return null;
        }
        TemporaryReplicas copies = new TemporaryReplicas(settings);
        long bytes = Replay.size(parts.unsent());
        return bytes <= DeviceLog.UNSENT_BYTES || Unconfirmed.isWorthKeeping(bytes, copies.stateOf(space, whole))
                ? new UnsentPushes(copies, space, whole, parts, returned)
                : null;
    }

    /** Whether they are so much of the log that a snapshot would save little before they are sent. */
    boolean areMostOfTheLog() {
        return 2 * Replay.size(parts.unsent()) > whole.changeBytes;
    }

    /** Returns the content of a snapshot that keeps them. */
    List<byte[]> snapshot(Consumer<Replica> compaction) {
        List<byte[]> state = copies.stateOf(space, LogRead.ofState(space, whole.head, parts.confirmed()), compaction);
        return Stream.concat(state.stream(), parts.unsent().stream()).toList();
    }
}
