// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;

import java.io.IOException;
import java.time.Duration;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.Identity;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.PeerAddress;
import org.crdt4j.net.transport.Transport;
import org.jspecify.annotations.Nullable;

/** The other end of a connection with a node, controlled by a test, which can send any message at any time. */
final class RawPeer implements AutoCloseable {
    private final Transport.Connection connection;
    private final FrameDecoder decoder = new FrameDecoder(Frame.LIMIT);
    private final byte[] buffer = new byte[1 << 16];
    private boolean authenticated;

    RawPeer(Transport.Connection connection) {
        this.connection = connection;
    }

    static RawPeer dial(Transport transport, PeerAddress node) throws IOException {
        return new RawPeer(transport.connect(node, Duration.ofSeconds(30)));
    }

    static Identity identity(long id) {
        return new Identity("crdt4j", ReplicaId.of(id), "raw-" + id, Identity.nonceOf(1000 + id));
    }

    /** Dials and completes the handshake. */
    static RawPeer greeted(Transport transport, PeerAddress node, long id) throws IOException, RefusedException {
        RawPeer peer = dial(transport, node);
        peer.send(new LinkMessage.Hello(Frame.VERSION, identity(id), 1));
        assertEquals(LinkMessage.HelloAck.class, peer.receive().getClass());
        return peer;
    }

    void send(LinkMessage message) throws IOException {
        if (message instanceof LinkMessage.Hello hello) {
            authenticate(hello.identity());
        } else if (message instanceof LinkMessage.HelloAck ack) {
            authenticate(ack.identity());
        }
        send(Frame.encode(message));
    }

    /* With the first message, because only then the identity is known. */
    private void authenticate(Identity identity) throws IOException {
        if (!authenticated) {
            authenticated = true;
            connection.authenticate(Frame.introduction(identity));
        }
    }

    void send(byte[] bytes) throws IOException {
        authenticate(identity(66));
        connection.write(bytes, 0, bytes.length);
    }

    void finish() throws IOException {
        connection.finish();
    }

    /** Returns the next message other than rumours and capabilities; fails at the end of the connection. */
    LinkMessage receive() throws IOException, RefusedException {
        LinkMessage message = receiveOrEnd();
        while (message instanceof LinkMessage.Rumours || message instanceof LinkMessage.Capabilities) {
            message = receiveOrEnd();
        }
        assertNotNull(message, "the node has closed the connection");
        return message;
    }

    /** Returns the next message of a type, and skips all others; fails at the end of the connection. */
    <M extends LinkMessage> M await(Class<M> type) throws IOException, RefusedException {
        LinkMessage message = receiveOrEnd();
        while (!type.isInstance(message)) {
            assertNotNull(message, "the node has closed the connection");
            message = receiveOrEnd();
        }
        return type.cast(message);
    }

    private @Nullable LinkMessage receiveOrEnd() throws IOException, RefusedException {
        authenticate(identity(66));
        LinkMessage message = decoder.next();
        while (message == null) {
            int count = connection.read(buffer);
            if (count < 0) {
                return null;
            }
            decoder.feed(buffer, 0, count);
            message = decoder.next();
        }
        return message;
    }

    /** Reads to the end of the connection. Returns the reason that the node sent, or null if it sent none. */
    @Nullable
    RejectReason awaitEnd() throws RefusedException {
        RejectReason reason = null;
        try {
            LinkMessage message = receiveOrEnd();
            while (message != null) {
                if (message instanceof LinkMessage.Reject reject) {
                    reason = reject.reason();
                }
                message = receiveOrEnd();
            }
        } catch (IOException e) {
            // A reset also ends the connection.
            return reason;
        }
        return reason;
    }

    @Override
    public void close() throws IOException {
        connection.close();
    }
}
