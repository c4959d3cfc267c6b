// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.android;

import java.util.concurrent.CompletableFuture;
import okhttp3.Response;
import okhttp3.WebSocket;
import okhttp3.WebSocketListener;
import okio.ByteString;
import org.crdt4j.spaces.socket.ClientNetwork;
import org.crdt4j.spaces.socket.HandshakeRefusedException;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Shortage;
import org.jspecify.annotations.Nullable;

/** The receiving side of a WebSocket of OkHttp. Its reading and its writing thread call it, so the monitor orders the calls of the session. */
final class Incoming extends WebSocketListener {

    private static final int SWITCHING_PROTOCOLS = 101;

    final CompletableFuture<SocketConnection> opened = new CompletableFuture<>();
    private final SocketSession session;
    private final ClientNetwork timer;
    private volatile @Nullable Outgoing outgoing;
    private boolean isOver;

    /* whether a message was lost, so that no later one may pass */
    private boolean isBroken;
    private final Retry breakOff = new Retry(this::breakOff);

    Incoming(SocketSession session, ClientNetwork timer) {
        this.session = session;
        this.timer = timer;
    }

    @Override
    public void onOpen(WebSocket socket, Response response) {
        Outgoing connection = new Outgoing(socket, timer);
        outgoing = connection;
        if (!opened.complete(connection)) { // the caller has cancelled it
            socket.cancel();
        }
    }

    @Override
    public synchronized void onMessage(WebSocket socket, ByteString message) {
        if (isOver || isBroken) {
            return;
        } else if (message.size() > session.maxMessageBytes()) { // OkHttp cannot refuse it before it has all of it
            socket.cancel();
            end();
        } else {
            try {
                session.receive(message.toByteArray());
            } catch (Error failure) { // it would end the reading thread of OkHttp, and so the app
                Shortage.rethrowOthers(failure);
                isBroken = true;
                breakOff.run();
            }
        }
    }

    @Override
    public void onClosing(WebSocket socket, int code, String reason) {
        end();
    }

    @Override
    public void onFailure(WebSocket socket, Throwable failure, @Nullable Response response) {
        if (outgoing != null) {
            end();
        } else if (response == null || response.code() == SWITCHING_PROTOCOLS) {
            opened.completeExceptionally(failure);
        } else {
            opened.completeExceptionally(new HandshakeRefusedException(response.code(), failure));
        }
    }

    private void breakOff() {
        Outgoing connection = outgoing;
        if (connection != null) {
            connection.cancel.run();
            end();
        }
    }

    private synchronized void end() {
        Outgoing connection = outgoing;
        if (!isOver && connection != null) {
            connection.abandon();
            isOver = true;
            session.closed();
        }
    }
}
