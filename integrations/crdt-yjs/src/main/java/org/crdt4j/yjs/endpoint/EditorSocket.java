// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import java.util.concurrent.TimeUnit;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.yjs.wire.ByteInput;
import org.jspecify.annotations.Nullable;

/**
 * The WebSocket of a browser. Its first message tells the protocol: y-websocket begins with a sync message, the byte 0, and Hocuspocus with the
 * length of a name.
 */
final class EditorSocket implements SocketSession {

    /* Above this, a browser counts as slow. */
    private static final int READY_BYTES = 256 << 10;

    /* what surrounds a state vector in its message */
    private static final int ENVELOPE_BYTES = 8 << 10;

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(60);

    private final YEditors editors;
    private final Handshake handshake;
    private final SocketConnection connection;
    private final long openedAt;

    /* at most one is set */
    private @Nullable Visit single;
    private @Nullable HocuspocusSocket shared;

    EditorSocket(YEditors editors, Handshake handshake, SocketConnection connection) {
        this.editors = editors;
        this.handshake = handshake;
        this.connection = connection;
        this.openedAt = editors.rooms.nanoTime.getAsLong();
    }

    static boolean isReady(SocketConnection connection) {
        return connection.queuedBytes() < READY_BYTES;
    }

    /* A reader's limit is that of a writer: it may have edits from before, and sends them each time it connects. */
    @Override
    public int maxMessageBytes() {
        YLimits limits = editors.rooms.limits;
        return editors.strangers.contains(this)
                ? Math.min(limits.messageBytes(), limits.metadataBytes() + ENVELOPE_BYTES)
                : limits.messageBytes();
    }

    @Override
    public boolean mayWrite() {
        return shared != null ? shared.mayWrite() : single != null && single.mayWrite();
    }

    @Override
    public boolean isSlow(byte[] message) {
        return shared != null ? HocuspocusSocket.callsTheApplication(message) : single == null;
    }

    @Override
    public void receive(byte[] message) {
        if (!isReady(connection) && editors.strangers.contains(this)) { // it could fill the heap with refusals
            connection.close(YSession.RECONNECT, "the refusals are not read");
            return;
        }
        try {
            if (single == null && shared == null) {
                begin(new ByteInput(message).octet());
            }
            if (shared != null) {
                shared.receive(message);
            } else if (single != null) {
                ByteInput in = new ByteInput(message);
                single.receive(in.number(), in);
            }
        } catch (CorruptDataException invalid) {
            connection.close(YSession.INVALID, String.valueOf(invalid.getMessage()));
        }
    }

    private void begin(int firstByte) {
        if (firstByte != Messages.SYNC) {
            shared = new HocuspocusSocket(editors, handshake, connection, () -> editors.strangers.remove(this));
            return;
        }
        editors.strangers.remove(this);
        single = new Visit(editors, handshake.path(), handshake, Protocol.Y_WEBSOCKET, new Whole());
        single.authenticate(handshake.parameter("token").orElse(""));
    }

    /** Closes the socket if it has not been granted any document in time. */
    void tick(long now) {
        if (now - openedAt >= PATIENCE_NANOS) {
            connection.close(YSession.RECONNECT, "no document was opened");
            editors.strangers.remove(this);
        }
    }

    @Override
    public void closed() {
        editors.strangers.remove(this);
        if (shared != null) {
            shared.closed();
        } else if (single != null) {
            single.close();
        }
    }

    /** The socket as the channel of its only document. */
    private final class Whole implements Visit.Channel {

        @Override
        public void send(byte[] message) {
            connection.send(message);
        }

        @Override
        public boolean isReady() {
            return EditorSocket.isReady(connection);
        }

        @Override
        public void close(int code, String reason) {
            connection.close(code, reason);
        }
    }
}
