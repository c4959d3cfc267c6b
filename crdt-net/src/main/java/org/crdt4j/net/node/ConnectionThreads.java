// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.net.message.Assembler;
import org.crdt4j.net.message.Frame;
import org.crdt4j.net.message.FrameDecoder;
import org.crdt4j.net.message.LinkMessage;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.RefusedException;
import org.crdt4j.net.reason.RejectReason;
import org.crdt4j.net.transport.AuthenticationException;
import org.crdt4j.net.transport.Credentials;
import org.crdt4j.net.transport.Transport;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Refusal;
import org.jspecify.annotations.Nullable;

/** A connection with its two threads, the reader and the writer. */
final class ConnectionThreads {
    private static final int READ_BUFFER = 16 << 10;
    private static final int WRITE_BUFFER = 64 << 10;

    private final Driver driver;
    private final Transport.Connection connection;
    private final Link link;
    private final Assembler assembler;
    private final byte[] pending = new byte[WRITE_BUFFER];
    private int pendingBytes;

    /* Frames of data that arrived together, and the whole messages among them: the engine and the replica each take them in one step. */
    private final List<Data> frames = new ArrayList<>();
    private final List<Data> arrived = new ArrayList<>();
    private volatile @Nullable Thread writer;
    private volatile boolean awake;
    private volatile boolean closed;

    ConnectionThreads(Driver driver, Transport.Connection connection, Link link) {
        this.driver = driver;
        this.connection = connection;
        this.link = link;
        assembler = new Assembler(driver.config().limits().messageBytes(), driver.unfinished());
    }

    // --- the reader

    /** Authenticates the peer, starts the writer, and reads until the connection ends. */
    void read() {
        try {
            Credentials credentials = connection.authenticate(driver.introduction());
            driver.step((engine, now) -> engine.authenticated(link, credentials));
            if (driver.start(this, this::write)) {
                readFrames();
            }
        } catch (AuthenticationException e) {
            refuse(e);
        } catch (IOException e) {
            // Closed here or broken at the other end: in both cases the link ends, which is reported below.
            driver.log().broken(link, e);
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            if (driver.isDefect("greeting " + link, e)) {
                refuse(RejectReason.INTERNAL);
            }
        } finally {
            assembler.release();
            end();
        }
    }

    private void refuse(AuthenticationException e) {
        if (e.isByPeer()) {
            driver.log().refusedBy(link, e.reason(), e.getMessage());
            driver.step((engine, now) -> engine.refusedByPeer(link, e.reason(), now));
            return;
        }
        driver.log().refused(link, e.reason(), e.getMessage());
        refuse(e.reason());
        try {
            // The other end may still be reading the reason. It has time until the engine closes the connection.
            byte[] ignored = new byte[1 << 10];
            int count = connection.read(ignored);
            while (count >= 0) {
                driver.counters().bytesIn.add(count);
                count = connection.read(ignored);
            }
        } catch (IOException after) {
            driver.log().broken(link, after);
        }
    }

    private void readFrames() throws IOException {
        FrameDecoder decoder = new FrameDecoder(Frame.GREETING_LIMIT);
        byte[] buffer = new byte[READ_BUFFER];
        int count = connection.read(buffer);
        while (count >= 0) {
            driver.counters().bytesIn.add(count);
            if (!driver.isEnding(link)) {
                decode(decoder, buffer, count);
            }
            count = connection.read(buffer);
        }
        if (decoder.isWithinFrame()) {
            refuse(RejectReason.TRUNCATED);
        }
    }

    private void decode(FrameDecoder decoder, byte[] buffer, int count) {
        try {
            decoder.feed(buffer, 0, count);
            try {
                takeAll(decoder);
            } finally {
                passOnFrames();
            }
        } catch (RefusedException e) {
            assembler.release();
            driver.log().refused(link, e.reason(), e.getMessage());
            refuse(e.reason());
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            assembler.release();
            if (driver.isDefect("reading " + link, e)) {
                refuse(RejectReason.INTERNAL);
            }
        }
    }

    private void takeAll(FrameDecoder decoder) throws RefusedException {
        for (LinkMessage message = decoder.next(); message != null; message = decoder.next()) {
            if (message instanceof Data data) {
                frames.add(data);
                continue;
            }
            passOnFrames(); // the last message of a peer may announce that it leaves
            take(message);
            if (link.established) {
                decoder.limit(Frame.LIMIT);
            }
            if (driver.isEnding(link)) {
                return;
            }
        }
    }

    /* Such a peer identifies itself only for this log line; its refusal follows. */
    private boolean isOfOtherCluster(LinkMessage message) {
        String difference = link.dialed && message instanceof LinkMessage.HelloAck ack
                ? Members.difference(ack.identity(), driver.config().cluster())
                : null;
        if (difference != null) {
            driver.log().refusedBy(link, RejectReason.WRONG_CLUSTER, difference);
        }
        return difference != null;
    }

    private void take(LinkMessage message) throws RefusedException {
        if (!isOfOtherCluster(message)) {
            driver.stepFor((engine, now) -> engine.received(link, message, now));
        }
    }

    private void passOnFrames() throws RefusedException {
        if (frames.isEmpty()) {
            return;
        }
        try {
            for (Data frame : driver.stepFor(this::accepted)) {
                assemble(frame);
            }
        } finally {
            frames.clear();
            passOnMessages();
        }
    }

    private List<Data> accepted(Engine engine, long now) throws RefusedException {
        List<Data> accepted = new ArrayList<>(frames.size());
        for (Data frame : frames) {
            if (engine.received(link, frame, now) != null) {
                accepted.add(frame);
            }
        }
        return accepted;
    }

    private void assemble(Data frame) throws RefusedException {
        Data data = assembler.add(frame);
        if (data == null) {
            return;
        }
        driver.counters().messagesIn.increment();
        arrived.add(data);
        if (data != frame) { // its fragments count against the budget until it is processed
            passOnMessages();
            assembler.release();
        }
    }

    private void passOnMessages() throws RefusedException {
        List<Data> left = List.copyOf(arrived);
        arrived.clear();
        while (!left.isEmpty()) {
            left = left.subList(passToReplica(left), left.size());
        }
    }

    /* Returns how many messages were processed, at least one. */
    private int passToReplica(List<Data> messages) throws RefusedException {
        Data first = messages.get(0);
        try {
            List<Reaction> reactions = driver.participant()
                    .receiveAll(messages.stream().map(Data::body).toList());
            for (Reaction reaction : reactions) {
                for (Refusal refusal : reaction.refusals()) {
                    driver.log().refusedData(link, refusal.object(), refusal.reason());
                }
            }
            driver.step((engine, now) -> {
                for (int index = 0; index < reactions.size(); index++) {
                    engine.reacted(link, messages.get(index), reactions.get(index), now);
                }
            });
            return reactions.size();
        } catch (CorruptDataException e) {
            throw new RefusedException(RejectReason.CORRUPT_DATA, String.valueOf(e.getMessage()));
        } catch (CrdtException e) {
            RejectReason reason =
                    e instanceof LimitExceededException ? RejectReason.LIMIT_EXCEEDED : RejectReason.REFUSED_DATA;
            driver.log().refusedData(link, null, e);
            driver.log().refused(link, reason, e.getMessage());
            driver.step((engine, now) -> engine.dataRefused(link, first, reason, now));
            return 1;
        }
    }

    private void refuse(RejectReason reason) {
        driver.step((engine, now) -> engine.refuse(link, reason, now));
    }

    // --- the writer

    /** Writes what the engine has for this link until the engine ends the writing or the connection ends. */
    void write() {
        writer = Thread.currentThread();
        try {
            boolean more = true;
            while (more && !closed) {
                awake = false;
                List<Outgoing> batch = driver.stepFor((engine, now) -> poll(engine));
                for (Outgoing next : batch) {
                    more = write(next);
                }
                if (batch.isEmpty()) {
                    flush();
                    rest();
                }
            }
        } catch (IOException e) {
            driver.log().broken(link, e);
            close();
        } catch (RuntimeException | StackOverflowError | OutOfMemoryError e) {
            driver.log().defect("writing " + link, e);
            close();
        }
    }

    /* As many pushes as fit into the buffer. Any other item ends the batch, since the engine has to know its outcome first. */
    private List<Outgoing> poll(Engine engine) {
        List<Outgoing> batch = new ArrayList<>();
        int bytes = pendingBytes;
        for (Outgoing next = engine.poll(link); next != null; next = engine.poll(link)) {
            batch.add(next);
            if (!(next instanceof Outgoing.Ready ready && ready.message() instanceof Data push)) {
                break;
            }
            bytes += Frame.HEADER + push.body().length;
            if (bytes >= WRITE_BUFFER) {
                break;
            }
        }
        return batch;
    }

    private void rest() {
        // The permit of park alone is not enough, because waiting for a lock may consume it.
        while (!awake && !closed) {
            LockSupport.park(this);
        }
    }

    private boolean write(Outgoing next) throws IOException {
        try {
            return writeNow(next);
        } catch (IllegalStateException e) {
            if (driver.participant().failure().isEmpty()) {
                throw e;
            }
            return true; // the replica has nothing more to send, but the node can still send its farewell
        }
    }

    private boolean writeNow(Outgoing next) throws IOException {
        if (next instanceof Outgoing.Ready ready) {
            LinkMessage message = ready.message();
            if (message instanceof Data data) {
                append(data.kind(), data.body());
            } else {
                append(Frame.encode(message));
            }
        } else if (next instanceof Outgoing.Digest) {
            append(Data.Kind.DIGEST, driver.participant().digest());
        } else if (next instanceof Outgoing.Part part) {
            writePart(part.parts());
        } else {
            flush();
            connection.finish();
            return false;
        }
        return true;
    }

    private void writePart(Iterator<byte[]> parts) throws IOException {
        byte[] body;
        try {
            body = parts.next();
        } catch (CrdtException e) {
            // Data that cannot be encoded, such as an object beyond the limits, must not block the rest.
            driver.log().defect("making an answer for " + link, e);
            driver.step((engine, now) -> engine.count(RejectReason.INTERNAL, link.remote));
            return;
        }
        boolean more = parts.hasNext();
        append(more ? Data.Kind.PART : Data.Kind.END, body);
        if (more) {
            driver.step((engine, now) -> engine.resume(link, parts));
        }
    }

    private void append(Data.Kind kind, byte[] body) throws IOException {
        if (body.length > driver.config().limits().messageBytes()) {
            // The peer would refuse it and close the link, again and again.
            driver.log().refused(link, RejectReason.TOO_LARGE, body.length + " bytes from the own replica");
            driver.step((engine, now) -> engine.count(RejectReason.TOO_LARGE, link.remote));
            return;
        }
        driver.counters().sent(kind);
        Frame.encode(kind, body, this::append);
    }

    /* Writes only whole frames at a time, so that a test network loses whole messages, never parts of one. */
    private void append(byte[] frame) throws IOException {
        if (pendingBytes + frame.length > WRITE_BUFFER) {
            flush();
        }
        if (frame.length > WRITE_BUFFER) {
            send(frame, frame.length);
        } else {
            System.arraycopy(frame, 0, pending, pendingBytes, frame.length);
            pendingBytes += frame.length;
        }
    }

    private void flush() throws IOException {
        if (pendingBytes > 0) {
            send(pending, pendingBytes);
            pendingBytes = 0;
        }
    }

    private void send(byte[] bytes, int length) throws IOException {
        link.writingSince = driver.now();
        driver.counters().bytesOut.add(length); // before the peer can have received them
        connection.write(bytes, 0, length);
        link.writingSince = Long.MAX_VALUE;
    }

    // --- both

    /** Notifies the writer that there may be something to write. */
    void wake() {
        if (!awake) {
            awake = true;
            LockSupport.unpark(writer);
        }
    }

    /** Closes the connection and reports that it is closed. */
    void end() {
        close();
        driver.ended(link);
    }

    void close() {
        closed = true;
        try {
            connection.close();
        } catch (IOException e) {
            driver.log().broken(link, e);
        }
        LockSupport.unpark(writer);
    }
}
