// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.net.message.LinkMessage.Ack;
import org.crdt4j.net.message.LinkMessage.Bye;
import org.crdt4j.net.message.LinkMessage.Data;
import org.crdt4j.net.message.LinkMessage.Graft;
import org.crdt4j.net.message.LinkMessage.Handshake;
import org.crdt4j.net.message.LinkMessage.Have;
import org.crdt4j.net.message.LinkMessage.Hello;
import org.crdt4j.net.message.LinkMessage.HelloAck;
import org.crdt4j.net.message.LinkMessage.Nack;
import org.crdt4j.net.message.LinkMessage.Ping;
import org.crdt4j.net.message.LinkMessage.PingRequest;
import org.crdt4j.net.message.LinkMessage.Pong;
import org.crdt4j.net.message.LinkMessage.Prune;
import org.crdt4j.net.message.LinkMessage.Pushes;
import org.crdt4j.net.message.LinkMessage.Reach;
import org.crdt4j.net.message.LinkMessage.Reject;
import org.crdt4j.net.reason.RejectReason;
import org.jspecify.annotations.Nullable;

/**
 * Decodes the byte stream of one connection, in pieces of any size, into messages. Not thread-safe.
 *
 * <p>The buffer grows with the bytes that have arrived, never with the length that a frame declares; it holds at most one incomplete frame.
 * An invalid frame is refused as soon as the bytes that show it have arrived. After a refusal the decoder must no longer be used.
 */
public final class FrameDecoder {
    /** The first bytes of TLS records: of an alert, and of a handshake. */
    private static final byte TLS_ALERT = 21;

    private static final byte TLS_HANDSHAKE = 22;

    private static final int SMALL = 1 << 10;

    /** A larger buffer is released when it is empty. */
    private static final int LARGE = 64 << 10;

    private byte[] buffer = new byte[SMALL];
    private int start;
    private int end;
    private int limit;

    /**
     * Creates the decoder of a new connection.
     *
     * @param limit the most bytes of a frame, header included
     */
    public FrameDecoder(int limit) {
        this.limit = limit;
    }

    /**
     * Sets the size limit, from the next frame on.
     *
     * @param bytes the most bytes of a frame, header included
     */
    public void limit(int bytes) {
        limit = bytes;
    }

    /**
     * Adds bytes. Call {@link #next()} until it returns null before the next piece, so that the buffer stays small.
     *
     * @param bytes the array that contains them
     * @param offset the index of the first one
     * @param length their number
     */
    public void feed(byte[] bytes, int offset, int length) {
        makeRoom(length);
        System.arraycopy(bytes, offset, buffer, end, length);
        end += length;
    }

    /**
     * Decodes the next message.
     *
     * @return the message, or null if bytes are missing
     * @throws RefusedException if the bytes are not a valid message
     */
    public @Nullable LinkMessage next() throws RefusedException {
        int available = end - start;
        checkStart(available);
        if (available < Frame.HEADER) {
            return null;
        }
        ByteBuffer header = ByteBuffer.wrap(buffer, start, Frame.HEADER);
        int type = header.get(start + 3);
        int length = header.getInt(start + 4);
        // As a long, because the sum of a length near the largest int and the header would overflow.
        if (length < 0 || (long) length + Frame.HEADER > limit) {
            throw new RefusedException(RejectReason.OVERSIZE, "a frame declares " + length + " bytes");
        }
        if (available < Frame.HEADER + length) {
            return null;
        }
        if (header.getInt(start + 8) != Frame.checksum(buffer, start, length)) {
            throw new RefusedException(RejectReason.BAD_CHECKSUM, "the checksum of a frame does not match");
        }
        byte[] payload = Arrays.copyOfRange(buffer, start + Frame.HEADER, start + Frame.HEADER + length);
        start += Frame.HEADER + length;
        return message(type, payload);
    }

    /**
     * Returns whether the bytes so far end within a frame.
     *
     * @return true if a frame is incomplete
     */
    public boolean isWithinFrame() {
        return end > start;
    }

    /** Returns whether the bytes so far end within a frame that may belong to an answer. */
    public boolean isWithinAnswer() {
        int type = end - start < Frame.HEADER ? 0 : buffer[start + 3];
        return type == Frame.FRAGMENT || type == Frame.PART || type == Frame.END;
    }

    /**
     * Returns the bytes that belong to no decoded message yet.
     *
     * @return a copy
     */
    public byte[] rest() {
        return Arrays.copyOfRange(buffer, start, end);
    }

    /** Returns the size of the buffer, for tests of its bounds. */
    int capacity() {
        return buffer.length;
    }

    private void checkStart(int available) throws RefusedException {
        boolean magic = (available < 1 || buffer[start] == (byte) (Frame.MAGIC >> 8))
                && (available < 2 || buffer[start + 1] == (byte) Frame.MAGIC);
        if (!magic) {
            boolean tls = buffer[start] == TLS_ALERT || buffer[start] == TLS_HANDSHAKE;
            throw new RefusedException(
                    RejectReason.WRONG_MAGIC,
                    tls
                            ? "the other side speaks TLS, and this node does not"
                            : "the other side does not speak this protocol");
        }
        if (available > 2 && buffer[start + 2] != Frame.VERSION) {
            throw new RefusedException(
                    RejectReason.WRONG_VERSION, "the other side uses the frame format of version " + buffer[start + 2]);
        }
    }

    private void makeRoom(int length) {
        int held = end - start;
        if (held == 0) {
            start = 0;
            end = 0;
            if (buffer.length > LARGE) {
                buffer = new byte[SMALL];
            }
        }
        if (end + length > buffer.length) {
            byte[] target = buffer;
            if (held + length > buffer.length) {
                target = new byte[Math.max(held + length, Math.min(2 * buffer.length, limit))];
            }
            System.arraycopy(buffer, start, target, 0, held);
            buffer = target;
            start = 0;
            end = held;
        }
    }

    private static LinkMessage message(int type, byte[] payload) throws RefusedException {
        ByteBuffer in = ByteBuffer.wrap(payload);
        LinkMessage message = switch (type) {
            case Frame.FRAGMENT -> new Data(Data.Kind.FRAGMENT, body(payload, in));
            case Frame.PUSH -> new Data(Data.Kind.PUSH, body(payload, in));
            case Frame.PUSHES -> new Pushes(body(payload, in));
            case Frame.DIGEST -> new Data(Data.Kind.DIGEST, body(payload, in));
            case Frame.PART -> new Data(Data.Kind.PART, body(payload, in));
            case Frame.END -> new Data(Data.Kind.END, body(payload, in));
            case Frame.HELLO -> new Hello(unsigned(in), identity(in), number(in));
            case Frame.HELLO_ACK -> new HelloAck(unsigned(in), identity(in), number(in));
            case Frame.CAPABILITIES -> capabilities(in);
            case Frame.STATUS -> StatusFormat.read(in);
            case Frame.RECEIPT -> ReceiptFormat.read(in);
            case Frame.PACKED_RECEIPT -> new LinkMessage.PackedReceipt(body(payload, in));
            case Frame.FAREWELLS -> FarewellFormat.read(in);
            case Frame.PING -> new Ping(number(in));
            case Frame.PONG -> new Pong(number(in));
            case Frame.ACK -> new Ack(unsigned(in));
            case Frame.CHALLENGE -> new Handshake(Handshake.Step.CHALLENGE, body(payload, in));
            case Frame.ANSWER -> new Handshake(Handshake.Step.ANSWER, body(payload, in));
            case Frame.PROOF -> new Handshake(Handshake.Step.PROOF, body(payload, in));
            case Frame.CONFIRM -> new Handshake(Handshake.Step.CONFIRM, body(payload, in));
            case Frame.PING_REQUEST -> new PingRequest(number(in), replica(in));
            case Frame.NACK -> new Nack(number(in));
            case Frame.RUMOURS -> RumourFormat.read(in);
            case Frame.HAVE -> have(in);
            case Frame.GRAFT -> new Graft(number(in));
            case Frame.PRUNE -> new Prune();
            case Frame.REACH -> reach(in);
            case Frame.BYE -> new Bye();
            case Frame.REJECT -> new Reject(RejectReason.of(unsigned(in)));
            default -> throw malformed("there is no message of type " + type);
        };
        if (in.hasRemaining()) {
            throw malformed(in.remaining() + " bytes too many");
        }
        return message;
    }

    private static byte[] body(byte[] payload, ByteBuffer in) throws RefusedException {
        require(in, 1);
        in.position(in.limit());
        return payload;
    }

    private static LinkMessage capabilities(ByteBuffer in) throws RefusedException {
        Map<LinkCapability, byte[]> known = new EnumMap<>(LinkCapability.class);
        while (in.hasRemaining()) {
            LinkCapability capability = LinkCapability.of(unsigned(in));
            require(in, Integer.BYTES);
            int length = in.getInt();
            if (length < 0) {
                throw malformed("a parameter of " + length + " bytes");
            }
            require(in, length);
            byte[] parameter = new byte[length];
            in.get(parameter);
            if (capability != null) {
                known.put(capability, parameter);
            }
        }
        return new LinkMessage.Capabilities(known);
    }

    private static Have have(ByteBuffer in) throws RefusedException {
        int count = in.remaining() / Long.BYTES;
        if (count < 1 || count > Have.LIMIT) {
            throw malformed("there are " + count + " names");
        }
        List<Long> ids = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            ids.add(number(in));
        }
        return new Have(ids);
    }

    private static Reach reach(ByteBuffer in) throws RefusedException {
        int count = in.remaining() / Frame.REPLICA;
        if (count > Reach.LIMIT) {
            throw malformed("there are " + count + " peers");
        }
        List<ReplicaId> peers = new ArrayList<>(count);
        for (int i = 0; i < count; i++) {
            peers.add(replica(in));
        }
        return new Reach(peers);
    }

    private static Identity identity(ByteBuffer in) throws RefusedException {
        String cluster = name(in);
        ReplicaId replica = replica(in);
        return new Identity(cluster, replica, name(in), number(in));
    }

    static ReplicaId replica(ByteBuffer in) throws RefusedException {
        long id = number(in);
        require(in, Integer.BYTES);
        int incarnation = in.getInt();
        if (incarnation < 0) {
            throw malformed("incarnation " + incarnation);
        }
        return new ReplicaId(id, incarnation);
    }

    static String name(ByteBuffer in) throws RefusedException {
        int length = unsigned(in);
        require(in, length);
        byte[] bytes = new byte[length];
        in.get(bytes);
        String name = new String(bytes, StandardCharsets.UTF_8);
        // Malformed input decodes to the replacement character, which a valid name may contain too.
        if (name.indexOf('\uFFFD') >= 0 && !Arrays.equals(name.getBytes(StandardCharsets.UTF_8), bytes)) {
            throw malformed("a name is not UTF-8");
        }
        return name;
    }

    static long number(ByteBuffer in) throws RefusedException {
        require(in, Long.BYTES);
        return in.getLong();
    }

    static int unsigned(ByteBuffer in) throws RefusedException {
        require(in, 1);
        return Byte.toUnsignedInt(in.get());
    }

    private static void require(ByteBuffer in, int bytes) throws RefusedException {
        if (in.remaining() < bytes) {
            throw malformed("a payload ends too early");
        }
    }

    static RefusedException malformed(String what) {
        return new RefusedException(RejectReason.MALFORMED, what);
    }
}
