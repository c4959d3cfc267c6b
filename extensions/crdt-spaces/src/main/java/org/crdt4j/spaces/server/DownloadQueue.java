// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedList;
import java.util.Map;
import org.crdt4j.spaces.memory.HeapBudget;
import org.jspecify.annotations.Nullable;

/**
 * Serves downloads in turn, so that they stay within their share of the {@link HeapBudget}. Thread-safe; no other lock is taken under its monitor.
 *
 * <p>Two things are counted: the contents that are being made or sent, and what the sockets of their connections may have queued. A download
 * begins while each is below its limit, so a single one may be of any size. One whose content is in memory already only needs room for its
 * socket.
 *
 * <p>A turn is first waiting, then admitted with an estimate of its size, and then published with its content, until it leaves. For example, the
 * contents may take 10 MiB, and A, B and C ask in this order. A wants 12 MiB, and begins because nothing is counted yet. B wants the same content,
 * and waits until A has published it. It then shares that copy. C wants another content, and waits until both have left.
 */
final class DownloadQueue {

    /* so that one connection with many spaces leaves room for the others */
    private static final int TURNS_OF_A_CONNECTION = 2;

    /** One download, from its first wish until it is sent or given up. The monitor of its {@link DownloadQueue} guards it. */
    static final class Turn {
        private final Object connection;
        private final Runnable wake;
        private Content.Key key;

        /* the size of its content, or an estimate until that is made */
        private long bytes;
        private boolean isAdmitted;

        /* null while it waits or makes its content */
        private @Nullable Shared shared;

        /**
         * Creates a turn that does not wait yet.
         *
         * @param wake is called when it has waited and may begin; it must only add a task to a queue
         */
        Turn(Object connection, Runnable wake, Content.Key key) {
            this.connection = connection;
            this.wake = wake;
            this.key = key;
        }
    }

    private static final class Shared {
        final Content content;
        int users;

        Shared(Content content) {
            this.content = content;
        }
    }

    /** What one connection has. It stays until the socket has taken all. */
    private static final class Seat {
        int turns;
        long bytes;
        long socketBytes;
    }

    private final long mostContentBytes;
    private final long mostSocketBytes;
    private final long mostBytesOfAConnection;

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Deque<Turn> waiting = new LinkedList<>();

    @GuardedBy("this")
    private final Map<Content.Key, Shared> contents = new HashMap<>();

    @GuardedBy("this")
    private final Map<Object, Seat> seats = new HashMap<>();

    @GuardedBy("this")
    private long contentBytes;

    @GuardedBy("this")
    private long socketBytes;

    private volatile boolean isFull;
    private volatile Content.@Nullable Key lastWanted;

    /** Creates a queue whose contents may take some bytes. */
    DownloadQueue(long share, long mostBytesOfAConnection) {
        mostContentBytes = share;
        mostSocketBytes = HeapBudget.socketsOf(share);
        this.mostBytesOfAConnection = mostBytesOfAConnection;
    }

    /** Whether a download is waiting for room in the share. */
    boolean isFull() {
        return isFull;
    }

    /** Whether the last turn that has asked to begin was for some content. */
    boolean wasLastWanted(Content.Key key) {
        return key.equals(lastWanted);
    }

    /** Returns the content for a key if it is in memory. */
    synchronized @Nullable Content find(Content.Key key) {
        Shared shared = contents.get(key);
        return shared == null ? null : shared.content;
    }

    /**
     * Asks to begin, and returns false if the turn has to wait. A turn that was admitted for a content that no longer fits is the next one.
     *
     * @param bytes the size of the content, or an estimate
     */
    synchronized boolean enter(Turn turn, Content.Key key, long bytes) {
        lastWanted = key;
        if (turn.isAdmitted && turn.shared == null) {
            turn.key = key;
            return true;
        } else if (turn.isAdmitted && turn.key.equals(key)) {
            return true;
        } else if (turn.isAdmitted) {
            release(turn);
            waiting.addFirst(turn);
        } else {
            waiting.addLast(turn);
        }
        turn.key = key;
        turn.bytes = bytes;
        admit(turn);
        return turn.isAdmitted;
    }

    /** Replaces the estimate of an admitted turn by a content. Returns the content to send, which is an equal one if that is in memory. */
    synchronized Content publish(Turn turn, Content made) {
        Shared before = turn.shared;
        Shared shared = contents.computeIfAbsent(made.key, key -> new Shared(made));
        contentBytes += shared.users++ == 0 ? made.bytes : 0;
        releaseContent(turn, before);
        turn.shared = shared;
        turn.key = made.key;
        seat(turn).bytes += shared.content.bytes - turn.bytes;
        turn.bytes = shared.content.bytes;
        admit(null);
        return shared.content;
    }

    /** Ends a turn, whether it waits or runs. */
    synchronized void leave(Turn turn) {
        if (turn.isAdmitted) {
            release(turn);
        } else {
            waiting.remove(turn);
        }
        admit(null);
    }

    /** Notes that the socket of a connection has taken all, or is closed. */
    synchronized void drained(Object connection) {
        Seat seat = seats.get(connection);
        if (seat != null && seat.turns == 0) {
            seats.remove(connection);
            socketBytes -= seat.socketBytes;
            admit(null);
        }
    }

    @GuardedBy("this")
    private Seat seat(Turn turn) {
        return seats.computeIfAbsent(turn.connection, connection -> new Seat());
    }

    @GuardedBy("this")
    private void release(Turn turn) {
        Seat seat = seat(turn);
        seat.turns--;
        seat.bytes -= turn.bytes;
        releaseContent(turn, turn.shared);
        turn.shared = null;
        turn.isAdmitted = false;
    }

    /* A content stays for the next turn if that needs it, although the turn may have to wait for a socket. */
    @GuardedBy("this")
    private void releaseContent(Turn turn, @Nullable Shared shared) {
        if (shared == null) {
            contentBytes -= turn.bytes;
        } else if (--shared.users == 0) {
            contentBytes -= shared.content.bytes;
        }
    }

    /* Admits turns in the order of their arrival. The one that is asking learns the result from its call. */
    @GuardedBy("this")
    private void admit(@Nullable Turn asking) {
        Turn blocked = null;
        for (Iterator<Turn> turns = waiting.iterator(); blocked == null && turns.hasNext(); ) {
            Turn turn = turns.next();
            if (waitsForItsConnection(turn)) {
                continue;
            } else if (!hasRoomFor(turn)) {
                blocked = turn;
                continue;
            }
            turns.remove();
            begin(turn);
            if (turn != asking) {
                turn.wake.run();
            }
        }
        isFull = blocked != null;
        Content.Key next = blocked == null ? null : blocked.key;
        contents.values().removeIf(shared -> shared.users == 0 && !shared.content.key.equals(next));
    }

    @GuardedBy("this")
    private boolean waitsForItsConnection(Turn turn) {
        Seat seat = seats.get(turn.connection);
        return seat != null
                && seat.turns > 0
                && (seat.turns >= TURNS_OF_A_CONNECTION || seat.bytes + turn.bytes > mostBytesOfAConnection);
    }

    @GuardedBy("this")
    private boolean hasRoomFor(Turn turn) {
        Seat seat = seats.get(turn.connection);
        boolean hasSocket = socketBytes < mostSocketBytes || (seat != null && seat.socketBytes >= Session.QUEUED_BYTES);
        return hasSocket && (contentBytes < mostContentBytes || contents.containsKey(turn.key));
    }

    @GuardedBy("this")
    private void begin(Turn turn) {
        Shared shared = contents.get(turn.key);
        turn.isAdmitted = true;
        turn.shared = shared;
        turn.bytes = shared == null ? turn.bytes : shared.content.bytes;
        contentBytes += shared == null || shared.users++ == 0 ? turn.bytes : 0;
        Seat seat = seat(turn);
        long more = Math.min(turn.bytes, Session.QUEUED_BYTES - seat.socketBytes);
        seat.turns++;
        seat.bytes += turn.bytes;
        seat.socketBytes += more;
        socketBytes += more;
    }
}
