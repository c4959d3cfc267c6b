// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.large;

import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.LocalReplicaId;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.Received;
import org.crdt4j.replica.store.ReplicaSettings;

/**
 * Stores updates of one object that are larger than a message. The storage gets the changes as the pieces of a row, and peers request them.
 * Guarded by the replica's lock.
 */
public final class LargeUpdates {

    private final ReplicaSettings settings;
    private final LocalReplicaId replicaId;
    private final Received received;

    public LargeUpdates(ReplicaSettings settings, LocalReplicaId replicaId, Received received) {
        this.settings = settings;
        this.replicaId = replicaId;
        this.received = received;
    }

    /**
     * Whether an update can be stored and sent in pieces. Each piece is encoded once as a trial and then discarded.
     *
     * @param entry the changed object
     * @param clockBefore this replica's previous event on it
     */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> boolean isDivisible(
            ObjectEntry<T, D, C> entry, D delta, long clockBefore) {
        try {
            Iterator<Message.Piece> pieces = pieces(entry, delta, clockBefore);
            while (pieces.hasNext()) {
                encode(pieces.next());
            }
            return true;
        } catch (IllegalArgumentException
                | CrdtException refusal) { // a single value that the earlier checks did not cover
            return false;
        }
    }

    /** Passes on the records of an update that is already applied. The journal must get each one before it returns. */
    public <T extends Crdt<D, C>, D extends Delta<D>, C> void store(
            ObjectEntry<T, D, C> entry, D delta, long clockBefore, Consumer<Supplier<byte[]>> journal) {
        Iterator<Message.Piece> pieces = pieces(entry, delta, clockBefore);
        while (pieces.hasNext()) {
            journal.accept(() -> encode(pieces.next()));
        }
    }

    private byte[] encode(Message.Piece piece) {
        return settings.codec().encode(MessageFormat.INSTANCE, piece);
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> Iterator<Message.Piece> pieces(
            ObjectEntry<T, D, C> entry, D delta, long clockBefore) {
        VersionVector before = seenBefore(entry, clockBefore);
        return new PieceStream(
                entry,
                replicaId.nextAnswer(),
                received.version(),
                entry.floor(),
                LargeRow.ofUpdate(entry, delta, before, settings.codec()),
                () -> null);
    }

    /* an update raises no other entry of a clock */
    private VersionVector seenBefore(ObjectEntry<?, ?, ?> entry, long clockBefore) {
        Map<ReplicaId, Long> entries = new HashMap<>();
        entry.clock().vector().forEach(entries::put);
        entries.put(replicaId.id(), clockBefore);
        entries.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(entries);
    }
}
