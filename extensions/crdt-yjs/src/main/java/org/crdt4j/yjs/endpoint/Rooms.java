// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.threads.Shortage.isCauseOf;

import java.lang.System.Logger.Level;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Function;
import java.util.function.LongSupplier;
import org.crdt4j.threads.ThreadFailure;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.jspecify.annotations.Nullable;

/** The documents that are open here. The first editor loads a document, and only those of the same one wait for that. Thread-safe. */
final class Rooms {

    /* The first use of a literal needs heap. */
    private final String serving = "serving a browser";

    final ThreadFailure failure =
            new ThreadFailure("the editors", "Close the server for editors and start it again, or restart the process");
    final YLimits limits;
    final LongSupplier nanoTime;
    final WorkingMemory memory;
    final Newcomers newcomers = new Newcomers();

    /** Set within the constructor of the editors. */
    boolean isKeepingDeleted;

    private final Function<String, DocumentBackend> backends;
    private final Map<String, CompletableFuture<@Nullable Room>> byName = new ConcurrentHashMap<>();

    /* This includes rooms that have been replaced under their name, until their last session has left. */
    private final Set<Room> open = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean hasLoggedLargeAwareness = new AtomicBoolean();
    private final AtomicBoolean hasLoggedFullSocket = new AtomicBoolean();
    private final AtomicBoolean hasLoggedOldCopy = new AtomicBoolean();
    private final AtomicBoolean hasLoggedClosedName = new AtomicBoolean();

    Rooms(Function<String, DocumentBackend> backends, YLimits limits, LongSupplier nanoTime) {
        this.backends = backends;
        this.limits = limits;
        this.memory = new WorkingMemory(limits.heapBytes());
        this.nanoTime = nanoTime;
    }

    /** Returns a handle with the settings for all documents. */
    ReplicatedYDocument configured(ReplicatedYDocument document) {
        return isKeepingDeleted ? document.keepingDeleted() : document;
    }

    /** Notes an error after which the caller has closed whatever may have lost a message. Any but a shortage is thrown again. */
    void closedAfter(Error error) {
        failure.survived(serving, error);
        if (!isCauseOf(error)) {
            throw error;
        }
    }

    /** Notes a failure of work that is taken up again later. */
    void survived(Throwable thrown) {
        failure.survived(serving, thrown);
    }

    /** Adds a session to the room of a document, which is opened if necessary. */
    YSession enter(String name, Function<Room, YSession> sessions) {
        while (true) {
            CompletableFuture<@Nullable Room> mine = new CompletableFuture<>();
            CompletableFuture<@Nullable Room> present;
            try {
                present = byName.putIfAbsent(name, mine);
                if (present == null) {
                    return openRoom(name, mine, sessions);
                }
            } catch (RuntimeException | Error failure) {
                giveUp(name, mine, failure);
                throw failure;
            }
            Room room = await(present);
            if (room != null) {
                room.backend.refresh();
            }
            YSession session = room != null && room.isCurrent() ? room.enter(sessions) : null;
            if (room != null && session != null) {
                return joined(room, session);
            }
            byName.remove(name, present);
        }
    }

    /* The editors that wait share the failure. If there is no heap for that, each of them tries by itself. */
    private void giveUp(String name, CompletableFuture<@Nullable Room> opening, Throwable failure) {
        byName.remove(name, opening);
        try {
            opening.completeExceptionally(failure);
        } finally {
            opening.complete(null);
        }
    }

    private static YSession joined(Room room, YSession session) {
        try {
            room.backend.openedAgain();
            return session;
        } catch (RuntimeException | Error failure) {
            session.close();
            throw failure;
        }
    }

    private YSession openRoom(
            String name, CompletableFuture<@Nullable Room> future, Function<Room, YSession> sessions) {
        DocumentBackend backend = backends.apply(name);
        Room room = null;
        try {
            room = new Room(name, backend, this, () -> byName.remove(name, future));
            open.add(room);
            YSession session = Objects.requireNonNull(room.enter(sessions));
            future.complete(room);
            return session;
        } catch (RuntimeException | Error failure) {
            if (room != null) {
                room.closeIfEmpty();
            } else {
                backend.close();
            }
            throw failure;
        }
    }

    private static @Nullable Room await(CompletableFuture<@Nullable Room> loading) {
        try {
            return loading.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /** Returns the room of a document if it is open; does not wait for one that is being opened. */
    @Nullable
    Room find(String name) {
        CompletableFuture<@Nullable Room> room = byName.get(name);
        return room == null || !room.isDone() || room.isCompletedExceptionally() ? null : room.join();
    }

    int sessions(String name) {
        Room room = find(name);
        return room == null ? 0 : room.sessions.size();
    }

    void resume() {
        open.removeIf(room -> !room.resume());
    }

    void renewPresence(long now) {
        open.forEach(room -> room.renewPresenceIfDue(now));
    }

    /** Logs that a state was ignored. A browser repeats its state with each move of the cursor, so only the first is logged. */
    void logLargeAwareness(String name) {
        if (!hasLoggedLargeAwareness.getAndSet(true)) {
            YSession.LOGGER.log(
                    Level.WARNING,
                    () -> "others do not see the cursor of a user in the document '" + name
                            + "', because its awareness does not fit into the awarenessBytes of YLimits, which are "
                            + limits.awarenessBytes() + ". Further such states are not logged");
        }
    }

    /** Logs the first document that is refused because its socket has too many. Its name is not checked yet, so it is left out. */
    void logFullSocket() {
        if (!hasLoggedFullSocket.getAndSet(true)) {
            YSession.LOGGER.log(
                    Level.WARNING,
                    () -> "a document is refused and its edits are not stored, because a page has opened more than "
                            + limits.documentsPerSocket()
                            + " documents on one socket. Raise the documentsPerSocket of YLimits"
                            + " (--max-per-socket). Further such refusals are not logged");
        }
    }

    /** Logs the first page that is refused for the edits of a deleted document. */
    void logOldCopy(String name) {
        if (!hasLoggedOldCopy.getAndSet(true)) {
            YSession.LOGGER.log(
                    Level.INFO,
                    () -> "a page is refused with code 4410, because it has edits of the deleted document '" + name
                            + "'. It has to discard its local copy. If these edits are a template that each page applies,"
                            + " give that template to the server as first content. If the page restores saved bytes on purpose,"
                            + " restore them at the server, or call forgetDeletions first."
                            + " Further such refusals are not logged");
        }
    }

    /** Logs the first page that is refused because the name of its document is closed. */
    void logClosedName(String name) {
        if (!hasLoggedClosedName.getAndSet(true)) {
            YSession.LOGGER.log(
                    Level.WARNING,
                    () -> "all pages of the document '" + name + "' are refused with code 4410, because its space was"
                            + " deleted without a record of its edits. Use a new name, or call forgetDeletions, after which"
                            + " a local copy can bring the document back. A process that deletes documents leaves that record"
                            + " if it has crdt-yjs as a dependency. Further such refusals are not logged");
        }
    }

    void closed(Room room) {
        open.remove(room);
    }
}
