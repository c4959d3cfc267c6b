// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.lang.System.Logger.Level;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiConsumer;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.threads.ApplicationCode;
import org.crdt4j.yjs.DeletedDocumentException;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YDocument;
import org.crdt4j.yjs.deletion.DeletionRecord.Generation;
import org.jspecify.annotations.Nullable;

/**
 * Asks the application for the content of documents that are new or were deleted, and stores it once. Thread-safe.
 *
 * <p>The room of such a document opens at once, but synchronises no browser and takes no edit until that is done. So a hook that blocks or
 * fails keeps no thread of a socket, and closes no socket that other documents share.
 */
final class FirstContent {

    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    private record Call(Thread thread, String document) {}

    @SuppressWarnings("ArrayRecordComponent") // the array is neither copied nor compared
    private record Draft(byte[] update, String mark) {}

    private final Set<Call> calls = ConcurrentHashMap.newKeySet();
    private final BiConsumer<? super String, ? super YDocument> hook;
    private final Rooms rooms;
    private final Seats seats;
    private final Executor threads;
    private final FirstContentMarks marks;

    FirstContent(
            BiConsumer<? super String, ? super YDocument> hook,
            Rooms rooms,
            Seats seats,
            Executor threads,
            FirstContentMarks marks) {
        this.hook = hook;
        this.rooms = rooms;
        this.seats = seats;
        this.threads = threads;
        this.marks = marks;
    }

    /** Returns whether nothing was ever inserted. */
    static boolean isUnwritten(YDocument document) {
        return Messages.clocksOf(document.stateVector()).isEmpty();
    }

    /** Begins to get the content of a document whose room is being opened, if it needs any. */
    Request request(String name, Space space, Seats.Seat seat) {
        Request request = new Request(name, space, seat);
        request.resume();
        return request;
    }

    /**
     * Gives a document its content on the calling thread, before an edit of Java code. What the hook throws reaches that code.
     *
     * @return false if the present document stays unwritten, because there is no content or the hook itself is editing the document
     */
    boolean fill(String name, Space space) {
        if (calls.contains(new Call(Thread.currentThread(), name))) {
            return false;
        }
        Generation asked = generationOf(space);
        Draft content = askTheApplication(name);
        return content == null ? !generationOf(space).equals(asked) : store(space, asked, content);
    }

    private Generation generationOf(Space space) {
        return new Generation(
                seats.generation(space.name()),
                ReplicatedYDocument.of(space, SpaceBackend.OBJECT).generation());
    }

    /**
     * Stores a draft, unless the document has other content or was deleted since the application was asked.
     *
     * @return false if the document is still the same and unwritten, as it is if all edits of the draft wait for missing ones
     */
    private boolean store(Space space, Generation asked, Draft content) {
        try (Seats.Seat seat = seats.take(space.name())) {
            if (lacksContent(seat, asked)) {
                marks.add(space.name(), asked.ofSpace(), content.mark);
                if (asked.ofDocument() == 0) {
                    seats.initialize(
                            seat,
                            tx -> ReplicatedYDocument.of(tx, SpaceBackend.OBJECT)
                                    .apply(content.update));
                } else {
                    storeAfterDeletion(space, seat, asked, content);
                }
            }
            return !lacksContent(seat, asked);
        } catch (DeletedDocumentException again) {
            return true; // the next generation asks for its own content
        }
    }

    private static boolean lacksContent(Seats.Seat seat, Generation generation) {
        ReplicatedYDocument document = ReplicatedYDocument.of(seat.replica(), SpaceBackend.OBJECT);
        return !seat.isOver()
                && seat.generation() == generation.ofSpace()
                && document.read(content -> isUnwritten(content) && document.generation() == generation.ofDocument());
    }

    private void storeAfterDeletion(Space space, Seats.Seat seat, Generation asked, Draft content) {
        ReplicatedYDocument document =
                ReplicatedYDocument.of(space, SpaceBackend.OBJECT).untilDeleted();
        seat.awaitConfirmation(); // a claim must not outlast a deletion that is lost
        DraftClaim claim = marks.claimOf(space.name(), asked);
        Optional<byte[]> winner = claim.offer(content.update, () -> {
            seat.refresh();
            return lacksContent(seat, asked);
        });
        if (winner.isEmpty()) {
            return;
        }
        byte[] update = winner.orElseThrow();
        var _ = space.confirm(() -> document.apply(update))
                .thenRunAsync(() -> claim.stored(update), threads)
                .exceptionally(failure -> {
                    YSession.LOGGER.log(Level.DEBUG, "the draft of '" + space.name() + "' stays in its mark", failure);
                    return null;
                });
    }

    /* Returns null if the hook has written nothing. */
    private @Nullable Draft askTheApplication(String name) {
        YDocument draft = new YDocument();
        if (rooms.isKeepingDeleted) {
            draft.keepDeleted();
        }
        byte[] empty = draft.encode();
        Call call = new Call(Thread.currentThread(), name);
        try {
            calls.add(call);
            ApplicationCode.run(() -> hook.accept(name, draft));
        } finally {
            calls.remove(call);
        }
        byte[] content = draft.encode();
        if (content.length > rooms.limits.documentBytes()) {
            throw new LimitExceededException("the content has " + content.length
                    + " bytes, but the limit for a document is " + rooms.limits.documentBytes());
        }
        return Arrays.equals(content, empty) ? null : new Draft(content, FirstContentMarks.nameOf(draft));
    }

    /** The first content of one room. */
    final class Request {

        private final String name;
        private final Space space;
        private final Seats.Seat seat;
        private final ReplicatedYDocument document;
        private final Generation generation;
        private final AtomicBoolean isRunning = new AtomicBoolean();
        private final AtomicLong openings = new AtomicLong(1);
        private volatile boolean isWritten;

        /* Only the running attempt writes these. The first counts the openings for which the hook has had no content. */
        private volatile long answered;
        private volatile long pause;
        private volatile long retryAt = rooms.nanoTime.getAsLong();

        private Request(String name, Space space, Seats.Seat seat) {
            this.name = name;
            this.space = space;
            this.seat = seat;
            this.document = ReplicatedYDocument.of(seat.replica(), SpaceBackend.OBJECT);
            this.generation = new Generation(seat.generation(), document.generation());
        }

        /** Returns whether the document has its content, or gets none until it is opened again. */
        boolean isDone() {
            return isWritten || answered == openings.get();
        }

        /** Asks again for a further editor, unless the document is written. The application may have got content since its last answer. */
        void openedAgain() {
            if (!noticeContent()) {
                openings.incrementAndGet();
                resume();
            }
        }

        private boolean noticeContent() {
            if (!isWritten
                    && (document.generation() != generation.ofDocument()
                            || !document.read(FirstContent::isUnwritten))) {
                isWritten = true;
            }
            return isWritten;
        }

        /** Notices content that another process has stored, or else begins an attempt if one is due and its answer can be stored. */
        void resume() {
            if (!isDone() && !noticeContent() && isRunning.compareAndSet(false, true)) {
                boolean hasBegun = false;
                try {
                    if (!isDone() && !seat.isOver() && rooms.nanoTime.getAsLong() - retryAt >= 0) {
                        threads.execute(this::attemptOrLeaveToTimer);
                        hasBegun = true;
                    }
                } finally {
                    if (!hasBegun) {
                        isRunning.set(false);
                    }
                }
            }
        }

        private void attemptOrLeaveToTimer() {
            try {
                attempt();
            } catch (OutOfMemoryError noHeap) {
                rooms.survived(noHeap);
            }
        }

        private void attempt() {
            long asked = openings.get();
            try {
                Draft content = askTheApplication(name);
                if (content != null && !seat.isOver()) {
                    boolean _ = store(space, generation, content);
                }
                if (!seat.isOver()) { // otherwise the room ends, and must not synchronise a browser with an empty
                    // document
                    if (content != null) {
                        isWritten = true;
                    }
                    answered = asked;
                    pause = 0;
                }
            } catch (Throwable failure) { // Kotlin code throws checked exceptions too
                boolean isFirst = pause == 0;
                pause = Math.max(FIRST_PAUSE_NANOS, Math.min(2 * pause, LONGEST_PAUSE_NANOS));
                retryAt = rooms.nanoTime.getAsLong() + pause;
                YSession.LOGGER.log(
                        isFirst ? Level.WARNING : Level.DEBUG,
                        "the first content of the document '" + name + "' is missing, and will be asked for again",
                        failure);
            } finally {
                isRunning.set(false);
            }
            Room room = rooms.find(name);
            if (room != null && (isWritten || answered == asked)) {
                boolean _ = room.resume();
            }
        }
    }
}
