// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.unreadable;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ObjectEntry;
import org.crdt4j.replica.store.ReplicaState;

/**
 * Decides whether the kept messages of an object can be passed on. If they cannot, the object is withheld until a whole row has replaced
 * them. The caller holds the replica's lock.
 */
public final class Forwarding {

    /* That a peer has dropped an object is kept as an absence. It leaves no trace in a clock, so no receipt can prove that it has arrived.
     * Its effect has to be in a message without which the answer is incomplete: the receipt, or the range of a scan. */

    private Forwarding() {}

    /** Whether an answer with the changes since a version can have the object. The peer must need none of its absences. */
    public static boolean isSafeInAnswer(ReplicaState state, UnreadableEntry entry, VersionVector peerSaw) {
        return peerSaw.covers(removed(state, entry));
    }

    /** Whether the range of a scan that has the receipt also has the effect of the absences. */
    public static boolean isSafeInOneRange(ReplicaState state, UnreadableEntry entry) {
        KeptMessages messages = entry.messages();
        if (!messages.isOfEvents()) {
            return messages.hasRowAfterRemovals(
                    state.version().join(entry.clock().vector()));
        }
        /* The objects of a name that have no row share a range, which can only say what is true of each. */
        for (ObjectEntry<?, ?, ?> rival : state.objects().peekAll(entry.name())) {
            if (rival instanceof UnreadableEntry other
                    && other.messages().isOfEvents()
                    && !messages.gone().covers(removed(state, other))) {
                return false;
            }
        }
        return true;
    }

    /** Whether a new replica can get the whole object from this one. An absence is not sent if the name has several types. */
    public static boolean isWhole(ReplicaState state, UnreadableEntry entry) {
        return (!state.objects().hasRivals(entry.name()) || isSafeInOneRange(state, entry))
                && entry.messages().arePrerequisitesMet(state);
    }

    /** Returns the kept messages that a peer lacks. They belong to an answer that never completes. */
    public static List<Message> missingAt(
            ReplicaState state, KeptMessages messages, VersionVector peerSaw, Message.AnswerId unfinished) {
        List<Message> missing = messages.missingAt(
                peerSaw,
                unfinished,
                state.replicaId()::nextAnswer,
                event -> UnreadableObjects.alone(event, state.objects()));
        /* an empty range would say the same of the other types under the name */
        boolean hasRivals = state.objects().hasRivals(messages.name());
        return missing.stream()
                .filter(message -> !(hasRivals && message instanceof Message.RangeRows))
                .toList();
    }

    /** Returns the row that follows these messages, see {@link KeptMessages#receipt}. */
    public static Message.Row receipt(ReplicaState state, UnreadableEntry entry) {
        return entry.messages().receipt(entry.type().name(), entry.clock().vector(), state.version(), state.codec());
    }

    /* the events of the version whose effect on an object may be known only from an absence */
    private static VersionVector removed(ReplicaState state, UnreadableEntry entry) {
        return entry.removed().meet(state.version());
    }
}
