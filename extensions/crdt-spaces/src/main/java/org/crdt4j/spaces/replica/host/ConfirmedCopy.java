// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.upload.PushJoin;

/**
 * Rebuilds objects as a server has confirmed them, from a log that has unsent changes in a state. An object without unsent changes is taken from
 * the whole log. Any other is taken from the messages around such states, which are the answers of the server and the pushes that it has
 * stored. Used once, under the lock of the replica.
 */
final class ConfirmedCopy {
    private final UnsentQueue queue;
    private final VersionVector confirmed;
    private final Set<String> unedited;
    private final Set<String> edited;
    private final List<Message> kept = new ArrayList<>();

    /* the events whose content is in the kept messages */
    private VersionVector known = VersionVector.empty();

    /** Prepares a copy of some objects at a version that the replica covers. */
    ConfirmedCopy(UnsentQueue queue, Set<String> objects, VersionVector confirmed) {
        this.queue = queue;
        this.confirmed = confirmed;
        unedited = new HashSet<>(objects);
        unedited.removeAll(queue.changedSince(confirmed));
        edited = new HashSet<>(objects);
        edited.removeAll(unedited);
    }

    /**
     * Returns a new replica with the objects; empty if one of them has confirmed changes only in a state with unsent ones.
     *
     * @param initial the initial content that was written on the device, which the answers of a server leave out
     */
    Optional<Replica> read(List<Message> initial, List<Message> log, ReplicaBuilder settings) {
        if (!initial.stream().allMatch(this::take) || !log.stream().allMatch(this::take)) {
            return Optional.empty();
        }
        try (Replica whole = queue.read(unedited, log, settings);
                Replica withoutEdits = queue.read(edited, kept, settings)) {
            if (!whole.version().covers(confirmed) || !withoutEdits.version().covers(confirmed)) {
                return Optional.empty();
            }
            Replica copy = settings.open();
            ReplicaHost.of(copy).log().skipTo(confirmed);
            return ReplicaHost.of(copy).atomically(() -> {
                copy.parts().rewind(unedited, whole.parts().state().objects());
                copy.parts().rewind(edited, withoutEdits.parts().state().objects());
                return Optional.of(copy);
            });
        }
    }

    /* Returns false if the confirmed part of a message is needed and cannot be separated. */
    private boolean take(Message message) {
        List<Message.AnyPush> pushes = PushJoin.pushesIn(message);
        VersionVector header = PushJoin.headerOf(message);
        if (!pushes.isEmpty()) {
            return pushes.stream().allMatch(this::takePush);
        } else if (!confirmed.covers(header)) {
            Message.AnswerId skip = new Message.AnswerId(Message.AnswerId.NONE.sender(), kept.size() + 1L);
            kept.add(new Message.Advance(skip, 0, VersionVector.empty(), header.meet(confirmed)));
            return rowsIn(message).stream()
                    .allMatch(row -> !edited.contains(row.name())
                            || known.covers(row.clock().meet(confirmed)));
        }
        known = known.join(header);
        kept.add(
                message instanceof Message.Advance end
                        ? new Message.Advance(
                                end.answer(), end.total(), end.since().meet(confirmed), header)
                        : message);
        return true;
    }

    private boolean takePush(Message.AnyPush push) {
        if (confirmed.covers(push.origin(), push.last())) {
            known = known.join(VersionVector.empty().with(push.origin(), push.last()));
            kept.add(push);
            return true;
        }
        return !confirmed.covers(push.origin(), push.first());
    }

    private static List<Message.Row> rowsIn(Message message) {
        if (message instanceof Message.Rows rows) {
            return rows.rows();
        } else if (message instanceof Message.Piece piece) {
            return List.of(piece.row());
        }
        return message instanceof Message.RangeRows range ? range.rows() : List.of();
    }
}
