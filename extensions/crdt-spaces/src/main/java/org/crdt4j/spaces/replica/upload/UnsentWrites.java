// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.List;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.FutureWrites;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ObjectLookup;
import org.crdt4j.replica.write.Updates;

/**
 * Gives the present time to the writes of a device that its server would refuse. Each gets a new event, which would undo a removal of the
 * old one. That cannot happen to a write that no server has stored, so the caller should leave out those that a restore has lost.
 * This is for writes that the log has only as a part of a state; those of its pushes get {@link PresentTimes}.
 */
record UnsentWrites(ReplicaState state, Updates updates, ObjectLookup lookup) {

    private static final int MAX_WRITES_OF_AN_EVENT = 4_096;

    /** Corrects the writes beyond a version. */
    void bringToThePresent(VersionVector sent) {
        for (ObjectEntry<?, ?, ?> entry : List.copyOf(state.history().index().since(sent))) {
            correct(entry, sent);
        }
    }

    /** Returns the latest time that the writes to the object of a row keep. */
    HybridTimestamp latestThatStays(Message.Row row, VersionVector sent) {
        ObjectEntry<?, ?, ?> entry = state.objects().get(row.name(), row.type());
        return entry == null || !entry.isReadable()
                ? state.settings().clock().latestAcceptable()
                : latestThatStays(entry, sent);
    }

    /* A write that follows a future time of the server has to keep its place after it, and the server accepts that. */
    private HybridTimestamp latestThatStays(ObjectEntry<?, ?, ?> entry, VersionVector sent) {
        HybridTimestamp latest = state.settings().clock().latestAcceptable();
        HybridTimestamp known = FutureTimes.latest(entry, sent::covers);
        return known.millis() - latest.millis() < FutureTimes.MAX_MILLIS
                ? latest.max(HybridTimestamp.of(known.millis(), 0xFFFF))
                : latest;
    }

    private <T extends Crdt<D, C>, D extends Delta<D>, C> void correct(ObjectEntry<T, D, C> entry, VersionVector sent) {
        HybridTimestamp latest = latestThatStays(entry, sent);
        int most = MAX_WRITES_OF_AN_EVENT;
        while (FutureTimes.latest(entry, dot -> !sent.covers(dot)).compareTo(latest) > 0) {
            int portion = most;
            try {
                updates.update(
                        lookup.begin(),
                        draft -> draft.update(
                                entry.name(),
                                entry.type(),
                                crdt -> FutureWrites.retime((CausalCrdt<?, ?>) crdt, latest, portion, sent)));
            } catch (LimitExceededException tooLarge) { // nothing was changed
                if (most == 1) {
                    throw tooLarge;
                }
                most /= 2;
            }
        }
    }
}
