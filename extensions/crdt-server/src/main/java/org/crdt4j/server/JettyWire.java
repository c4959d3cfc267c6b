// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.server;

import java.nio.ByteBuffer;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.link.Link;
import org.crdt4j.spaces.socket.link.Links;
import org.crdt4j.spaces.socket.link.Wire;
import org.eclipse.jetty.util.Callback;
import org.eclipse.jetty.websocket.core.CloseStatus;
import org.eclipse.jetty.websocket.core.CoreSession;
import org.eclipse.jetty.websocket.core.Frame;
import org.eclipse.jetty.websocket.core.FrameHandler;
import org.eclipse.jetty.websocket.core.OpCode;
import org.jspecify.annotations.Nullable;

/** One socket of Jetty. It asks for the next frame when the last is handled, so a fast client waits instead of filling a queue. */
final class JettyWire implements FrameHandler, Wire {

    private final Links links;
    private final StalledSockets stalled;
    private @Nullable Handshake handshake;
    private volatile @Nullable CoreSession socket;
    private volatile @Nullable Link link;
    private volatile boolean writing;

    /* what the watch for stalled sockets reads */
    private volatile boolean awaitsFrame = true;
    private final AtomicLong frames = new AtomicLong();
    private final AtomicLong writes = new AtomicLong();

    /* whether the message that is arriving is a text; its further frames do not say so */
    private volatile boolean isInText;

    private final Callback whenWritten = Callback.from(this::written, failure -> lost());

    JettyWire(Links links, Handshake handshake, StalledSockets stalled) {
        this.links = links;
        this.stalled = stalled;
        this.handshake = handshake;
    }

    @Override
    public void onOpen(CoreSession opened, Callback callback) {
        socket = opened;
        link = links.link(this);
        awaitsFrame = false;
        try {
            callback.succeeded();
            link().open(Objects.requireNonNull(handshake));
            handshake = null;
            awaitsFrame = true;
            opened.demand();
        } catch (Error error) {
            link().failed(error);
        }
    }

    /* Jetty needs heap to close a socket after an error, and otherwise leaves it open and unread. */
    @Override
    public void onFrame(Frame frame, Callback callback) {
        awaitsFrame = false;
        frames.incrementAndGet();
        try {
            take(frame, callback);
        } catch (Error error) {
            link().failed(error);
        }
    }

    private void take(Frame frame, Callback callback) {
        switch (frame.getOpCode()) {
            case OpCode.BINARY, OpCode.TEXT, OpCode.CONTINUATION -> {
                if (frame.getOpCode() != OpCode.CONTINUATION) {
                    isInText = frame.getOpCode() == OpCode.TEXT;
                }
                if (!isInText) {
                    link().receive(payload(frame), frame.isFin(), () -> next(callback));
                    return;
                }
                link().receiveText();
            }
            case OpCode.PONG -> link().pong();
            case OpCode.PING -> {
                Callback next = Callback.from(() -> next(callback), callback::failed);
                socket().sendFrame(new Frame(OpCode.PONG, payload(frame)), next, false);
                return;
            }
            default -> {
                callback.succeeded(); // Jetty answers the close frame
                return;
            }
        }
        next(callback);
    }

    private void next(Callback handled) {
        awaitsFrame = true;
        handled.succeeded();
        socket().demand();
    }

    private static ByteBuffer payload(Frame frame) {
        return frame.hasPayload() ? frame.getPayload().slice() : ByteBuffer.allocate(0);
    }

    @Override
    public void onError(Throwable failure, Callback callback) {
        callback.succeeded(); // Jetty closes the socket next
    }

    @Override
    public void onClosed(CloseStatus status, Callback callback) {
        lost();
        stalled.remove(this);
        callback.succeeded();
    }

    @Override
    public void write(byte[] message) {
        write(message, /* mayWait= */ false);
    }

    @Override
    public void writeWithNext(byte[] message) {
        write(message, /* mayWait= */ true);
    }

    private void write(byte[] message, boolean mayWait) {
        writing = true;
        socket().sendFrame(new Frame(OpCode.BINARY, ByteBuffer.wrap(message)), whenWritten, mayWait);
    }

    private void written() {
        writing = false;
        writes.incrementAndGet();
        link().written();
    }

    boolean awaitsFrame() {
        return awaitsFrame;
    }

    boolean isWriting() {
        return writing;
    }

    /** Returns how many frames have arrived. */
    long frames() {
        return frames.get();
    }

    /** Returns how many messages have been written. */
    long writes() {
        return writes.get();
    }

    void lost() {
        Link opened = link;
        if (opened != null) {
            opened.lost();
        }
    }

    @Override
    public void ping() {
        socket().sendFrame(new Frame(OpCode.PING), Callback.NOOP, false);
    }

    @Override
    public void close(int code, String reason) {
        if (writing) {
            socket().abort(); // a close frame would wait behind what the client does not read
        } else {
            socket().close(code, reason, Callback.NOOP);
        }
    }

    private CoreSession socket() {
        return Objects.requireNonNull(socket);
    }

    private Link link() {
        return Objects.requireNonNull(link);
    }
}
