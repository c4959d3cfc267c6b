// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.NoSuchElementException;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.objects.KeptMessages;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaState;
import org.jspecify.annotations.Nullable;

/** Messages that are made when they are asked for. */
abstract class Answer implements Iterator<byte[]> {

    /* An answer about so many objects says so at its beginning. */
    private static final int MANY_OBJECTS = 1_000;

    final Replies replies;
    final ReplicaState state;

    private Message.@Nullable Outline outline;
    private final Deque<Message> ready = new ArrayDeque<>();
    private Message.@Nullable AnswerId unfinished;
    private boolean finished;

    /* of a large object, as it was at one moment: they come before all others, and are made without the lock */
    private @Nullable PieceStream apart;

    Answer(Replies replies) {
        this.replies = replies;
        this.state = replies.state;
    }

    /* null if the messages of a large object come next */
    abstract @Nullable Message make();

    final void sendFirst(PieceStream messages) {
        apart = messages;
    }

    void withhold(ObjectEntry<?, ?, ?> entry, RuntimeException failure) {
        state.withheld().add(entry, failure);
    }

    /* what a peer has to have before the message that is being made; it counts as part of an answer that never ends */
    final void sendBefore(KeptMessages messages, VersionVector peerSaw) {
        unfinished = unfinished == null ? state.nextAnswer() : unfinished;
        ready.addAll(messages.missingAt(
                peerSaw, unfinished, state::nextAnswer, event -> UnreadableObjects.alone(event, state)));
    }

    final void announce(Message.AnswerId answer, VersionVector header, int objects) {
        outline = objects < MANY_OBJECTS ? null : new Message.Outline(answer, header, objects);
    }

    /* null if the object cannot be encoded */
    private byte @Nullable [] makeOf(PieceStream large) {
        Message.Piece piece = null;
        try {
            piece = large.next();
            byte[] encoded = replies.encode(piece);
            if (!large.hasNext()) {
                apart = null;
            }
            return encoded;
        } catch (
                RuntimeException failure) { // whatever the value of an application does: it must not hold up the others
            apart = null;
            synchronized (replies.lock) {
                withhold(large.entry(), failure);
            }
            /* the place that it had in its answer is not left empty */
            return piece != null && piece.closing() instanceof Message.Rows rows ? replies.encode(rows) : null;
        }
    }

    private byte @Nullable [] makeNext() {
        PieceStream large = apart;
        if (large != null) {
            return makeOf(large);
        }
        synchronized (replies.lock) {
            replies.checkOpen.run();
            Message message = finished && ready.isEmpty() ? nothing() : outlineOrNext();
            return message == null ? null : replies.encode(message);
        }
    }

    /* in place of what could not be made, if nothing else is left to say */
    private Message nothing() {
        return new Message.Rows(state.nextAnswer(), 0, state.shortVersion(), List.of());
    }

    private @Nullable Message outlineOrNext() {
        Message first = outline;
        outline = null;
        if (first != null) {
            return first;
        }
        if (ready.isEmpty()) {
            Message made = make();
            if (made != null) {
                ready.add(made);
            }
        }
        return ready.poll();
    }

    final void finish() {
        finished = true;
    }

    @Override
    public final boolean hasNext() {
        return apart != null || !finished || !ready.isEmpty();
    }

    @Override
    public final byte[] next() {
        if (!hasNext()) {
            throw new NoSuchElementException("the answer is complete");
        }
        byte[] message = makeNext();
        while (message == null) {
            message = makeNext();
        }
        replies.force.run();
        return message;
    }
}
