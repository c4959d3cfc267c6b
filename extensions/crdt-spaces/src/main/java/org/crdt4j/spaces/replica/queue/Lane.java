// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.message.Message;
import org.crdt4j.spaces.replica.upload.PushJoin;

/** The replica ID under which entries are issued, and their numbers: those that they have, or the next ones of a new replica ID. Not thread-safe. */
final class Lane {

    final Purpose purpose;
    final ReplicaId author;
    final boolean keepsNumbers;
    final List<Message.AnyPush> pushes = new ArrayList<>();

    /* the last number that is taken, and the last one that is in a push */
    private long last;
    private long pushed;

    private Lane(Purpose purpose, ReplicaId author, boolean keepsNumbers) {
        this.purpose = purpose;
        this.author = author;
        this.keepsNumbers = keepsNumbers;
    }

    /** Returns the lane of an entry that stays in its place. */
    static Lane inPlace(Purpose purpose, ReplicaId origin) {
        return new Lane(purpose, origin, true);
    }

    /** Returns a lane for finding out what a held-back entry would lose. The result must not be kept. */
    static Lane trial() {
        return new Lane(Purpose.HOLD_BACK, ReplicaId.of(0), true);
    }

    /** Returns the lane of a replica ID that has no events. */
    static Lane of(Purpose purpose, ReplicaId replicaId) {
        return new Lane(purpose, replicaId, false);
    }

    /** Returns the first of some new events. */
    Dot next(int count) {
        last += count;
        return new Dot(author, last - count + 1);
    }

    long last() {
        return last;
    }

    /** Returns the last event of a part, and takes one if the part has none after a given number. */
    long endOf(Message.Part part, long before) {
        return keepsNumbers ? part.last() : last > before ? last : next(1).counter();
    }

    /** Adds the push of an entry under a new replica ID, unless it has no parts. It includes the numbers of attempts that were given up. */
    Optional<Message.AnyPush> push(List<Message.Part> parts) {
        if (parts.isEmpty()) {
            return Optional.empty();
        }
        Message.AnyPush push = PushJoin.push(
                author,
                pushed + 1,
                parts.stream()
                        .map(part -> new Message.Part(pushed, part.last(), part.row()))
                        .toList());
        pushed = push.last();
        pushes.add(push);
        return Optional.of(push);
    }
}
