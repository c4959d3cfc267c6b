// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.time.Duration;
import java.util.LinkedList;
import java.util.Queue;
import okhttp3.WebSocket;
import okio.ByteString;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.threads.Retry;

/**
 * The sending side of a WebSocket of OkHttp. OkHttp closes a socket whose queue overflows, which the uploads of a few large spaces would cause at
 * each attempt. So messages wait here until that queue has room. Thread-safe.
 */
final class Outgoing implements SocketConnection {

    /** The size of OkHttp's queue. */
    static final int MAX_QUEUED_BYTES = 16 << 20;

    /* OkHttp does not report that its queue has room again. */
    private static final Duration PAUSE = Duration.ofMillis(50);
    private static final Duration CLOSING_TIME = Duration.ofSeconds(5);
    private static final int NORMAL = 1000;

    private final WebSocket socket;
    private final ClientNetwork timer;

    /** Ends the connection at once. This needs no heap. */
    final Runnable cancel;

    /* The monitor guards these. */
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Queue<byte[]> waiting = new LinkedList<>();

    private long waitingBytes;
    private boolean isPausing;
    private boolean isClosing;

    Outgoing(WebSocket socket, ClientNetwork timer) {
        this.socket = socket;
        this.timer = timer;
        cancel = new Retry(socket::cancel);
    }

    @Override
    public synchronized void send(byte[] message) {
        if (!isClosing) {
            waiting.add(message);
            waitingBytes += message.length;
            handOver();
        }
    }

    private void handOver() {
        while (!waiting.isEmpty() && hasRoomFor(waiting.element())) {
            if (send(ByteString.of(waiting.element()))) {
                waitingBytes -= waiting.remove().length;
            } else {
                abandon();
            }
        }
        if (waiting.isEmpty() && isClosing) {
            socket.close(NORMAL, null);
        } else if (!waiting.isEmpty() && !isPausing) {
            timer.schedule(PAUSE, this::resume);
            isPausing = true;
        }
    }

    /* After an Error it is unknown what OkHttp has queued, so no later message may follow. */
    private boolean send(ByteString message) {
        try {
            return socket.send(message);
        } catch (Error failure) {
            isClosing = true;
            waiting.clear();
            waitingBytes = 0;
            cancel.run();
            throw failure;
        }
    }

    /* A message that is larger than the queue must not wait forever. OkHttp refuses it, which ends the connection. */
    private boolean hasRoomFor(byte[] message) {
        long queued = socket.queueSize();
        return queued == 0 || queued + message.length <= MAX_QUEUED_BYTES;
    }

    private synchronized void resume() {
        isPausing = false;
        handOver();
    }

    @Override
    public synchronized long queuedBytes() {
        return waitingBytes + socket.queueSize();
    }

    @Override
    public synchronized void close(int code, String reason) {
        if (!isClosing) {
            isClosing = true;
            timer.schedule(CLOSING_TIME, socket::cancel); // OkHttp would wait a minute for a silent server
        }
        handOver();
    }

    /** Closes the socket without the messages that wait. */
    synchronized void abandon() {
        waiting.clear();
        waitingBytes = 0;
        close(NORMAL, "");
    }
}
