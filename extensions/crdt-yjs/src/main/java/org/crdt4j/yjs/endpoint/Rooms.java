// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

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
import org.crdt4j.yjs.ReplicatedYDocument;
import org.jspecify.annotations.Nullable;

/** The documents that are open here. The first editor loads a document, and only those of the same one wait for that. Thread-safe. */
final class Rooms {

    final YLimits limits;
    final LongSupplier nanoTime;
    final WorkingMemory memory;
    final Newcomers newcomers = new Newcomers();

    /** Set within the constructor of the editors. */
    boolean isKeepingDeleted;

    private final Function<String, DocumentBackend> backends;
    private final Map<String, CompletableFuture<Room>> byName = new ConcurrentHashMap<>();

    /* This includes rooms that have been replaced under their name, until their last session has left. */
    private final Set<Room> open = ConcurrentHashMap.newKeySet();

    private final AtomicBoolean hasLoggedLargeAwareness = new AtomicBoolean();
    private final AtomicBoolean hasLoggedFullSocket = new AtomicBoolean();
    private final AtomicBoolean hasLoggedOldCopy = new AtomicBoolean();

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

    /** Adds a session to the room of a document, which is opened if necessary. */
    YSession enter(String name, Function<Room, YSession> sessions) {
        while (true) {
            CompletableFuture<Room> mine = new CompletableFuture<>();
            CompletableFuture<Room> present = byName.putIfAbsent(name, mine);
            if (present == null) {
                return openRoom(name, mine, sessions);
            }
            Room room = await(present);
            YSession session = room.isCurrent() ? room.enter(sessions) : null;
            if (session != null) {
                return joined(room, session);
            }
            byName.remove(name, present);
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

    private YSession openRoom(String name, CompletableFuture<Room> future, Function<Room, YSession> sessions) {
        DocumentBackend backend = null;
        try {
            backend = backends.apply(name);
            Room room = new Room(name, backend, this, () -> byName.remove(name, future));
            YSession session = Objects.requireNonNull(room.enter(sessions));
            open.add(room);
            future.complete(room);
            return session;
        } catch (RuntimeException | Error failure) {
            byName.remove(name, future);
            future.completeExceptionally(failure);
            if (backend != null) {
                backend.close();
            }
            throw failure;
        }
    }

    private static Room await(CompletableFuture<Room> loading) {
        try {
            return loading.join();
        } catch (CompletionException failure) {
            throw failure.getCause() instanceof RuntimeException cause ? cause : failure;
        }
    }

    /** Returns the room of a document if it is open; does not wait for one that is being opened. */
    @Nullable
    Room find(String name) {
        CompletableFuture<Room> room = byName.get(name);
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
                            + " as from a trash bin, restore them at the server, or call forgetDeletions first."
                            + " Further such refusals are not logged");
        }
    }

    void closed(Room room) {
        open.remove(room);
    }
}
