// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.queue;

import java.util.List;
import java.util.Optional;
import org.crdt4j.causality.DeviceEdit.Purpose;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.unreadable.KnownTypes;
import org.crdt4j.replica.write.ReplicaLock;
import org.crdt4j.spaces.replica.upload.EmptyEvents;
import org.crdt4j.spaces.replica.upload.Review;

/**
 * Shows a server each entry of an upload as its device will issue it without the refused ones. So one answer names all refused entries, also
 * if each builds on the one before, as the increments of a counter do. It changes only copies of the objects. Used once, by one thread.
 */
public final class ServerReplay implements Review.Separation {

    private final ReplicaState state;
    private final ReplicaLock lock;
    private final Replays replays;

    public ServerReplay(ReplicaState state, ReplicaLock lock, KnownTypes types) {
        this.state = state;
        this.lock = lock;
        replays = new Replays(state, state, types, List.of());
    }

    @Override
    public Review.Separated next(Message.AnyPush push) {
        QueuedEntry<Void> entry = new QueuedEntry<>(push);
        QueuedEntry.Attempt attempt = lock.reading(() -> {
            entry.take(replays);
            return entry.issue(Lane.inPlace(Purpose.SEND, push.origin()));
        });
        return new Review.Separated(
                attempt.needed().isEmpty()
                        ? Optional.of(EmptyEvents.keeping(push, attempt.parts(), state.codec()))
                        : Optional.empty(),
                () -> lock.reading(attempt::keep),
                () -> entry.edits.forEach(edit -> edit.leaveOut(false)));
    }
}
