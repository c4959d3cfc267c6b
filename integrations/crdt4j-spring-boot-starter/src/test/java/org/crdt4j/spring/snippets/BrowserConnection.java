// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.snippets;

import jakarta.websocket.CloseReason;
import jakarta.websocket.Session;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Queue;
import org.crdt4j.yjs.endpoint.YConnection;

/** Sends one message after another, without waiting for the browser. */
public class BrowserConnection implements YConnection {
    private final Session socket;
    private final Queue<byte[]> waiting = new ArrayDeque<>();
    private boolean sending;

    public BrowserConnection(Session socket) {
        this.socket = socket;
    }

    @Override
    public synchronized void send(byte[] message) {
        waiting.add(message);
        if (!sending) {
            sendNext();
        }
    }

    private synchronized void sendNext() {
        byte[] next = waiting.poll();
        sending = next != null;
        if (sending) {
            socket.getAsyncRemote().sendBinary(ByteBuffer.wrap(next), result -> sendNext());
        }
    }

    @Override
    public synchronized boolean isReady() {
        return !sending;
    }

    @Override
    public void close(int code, String reason) {
        try {
            socket.close(new CloseReason(CloseReason.CloseCodes.getCloseCode(code), reason));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
