// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.message.LinkMessage.PackedReceipt;
import org.crdt4j.net.message.LinkMessage.Receipt;
import org.crdt4j.replica.ReadToken;
import org.jspecify.annotations.Nullable;

/**
 * Packs and unpacks the receipts of one end of a link. A packed receipt has only the entries of its token that have grown since the previous one,
 * so its size does not depend on the number of writers in the version. Not thread-safe.
 *
 * <p>A transport for tests may lose frames, so receipts are numbered. One that follows a lost one is read without its token, and the next
 * receipt in the other direction asks for a whole token.
 */
public final class ReceiptPacker {
    private static final int IS_WHOLE = 1;
    private static final int WANTS_WHOLE = 2;
    private static final int MAX_HEAD = 1 + Packing.COUNT_BYTES;

    private long sent;
    private long received;
    private @Nullable ReadToken lastSent;
    private @Nullable ReadToken lastReceived;
    private boolean wantsWhole;

    /** Starts a link on which no receipt was sent. */
    public ReceiptPacker() {}

    /** Packs the receipt that is sent next. */
    public PackedReceipt pack(Receipt receipt) {
        ReadToken before = lastSent;
        ReadToken token = receipt.token();
        byte[] growth = before != null && token != null && hasOnlyGrown(before, token)
                ? growth(receipt, before.upTo(), token.upTo())
                : null;
        byte[] rest = growth == null ? ReceiptFormat.write(receipt) : growth;
        ByteBuffer out = ByteBuffer.allocate(MAX_HEAD + rest.length);
        out.put((byte) ((growth == null ? IS_WHOLE : 0) | (wantsWhole ? WANTS_WHOLE : 0)));
        putCount(++sent, out);
        lastSent = token;
        return new PackedReceipt(written(out.put(rest)));
    }

    private static boolean hasOnlyGrown(ReadToken before, ReadToken token) {
        return token.upTo().size() == before.upTo().size()
                && token.upTo().covers(before.upTo())
                && token.gaps().equals(before.gaps());
    }

    private static byte[] growth(Receipt receipt, VersionVector before, VersionVector after) {
        ByteBuffer out = ByteBuffer.allocate(2 + Packing.COUNT_BYTES * (4 + 2 * after.size()));
        putCount(receipt.question(), out);
        putCount(receipt.heard(), out);
        putCount(receipt.held(), out);
        putCount(receipt.kept(), out);
        out.put((byte) receipt.distance()).put((byte) (receipt.refuses() ? 1 : 0));
        int unchanged = 0;
        for (ReplicaId origin : after.origins()) {
            long growth = after.get(origin) - before.get(origin);
            if (growth == 0) {
                unchanged++;
                continue;
            }
            if (unchanged > 0) {
                putCount(0, out);
                putCount(unchanged, out);
                unchanged = 0;
            }
            putCount(growth, out);
        }
        return written(out);
    }

    /** Unpacks the receipt that has arrived next. */
    public Receipt unpack(PackedReceipt packed) throws RefusedException {
        ByteBuffer in = ByteBuffer.wrap(packed.body);
        int flags = FrameDecoder.unsigned(in);
        long number = count(in);
        Receipt receipt;
        if (flags > (IS_WHOLE | WANTS_WHOLE)) {
            throw FrameDecoder.malformed("a packed receipt has unknown flags");
        } else if ((flags & IS_WHOLE) != 0) {
            receipt = ReceiptFormat.read(in);
            if (in.hasRemaining()) {
                throw FrameDecoder.malformed(in.remaining() + " bytes too many");
            }
        } else {
            receipt = ReceiptFormat.withNumbers(count(in), count(in), count(in), count(in), in);
            if (lastReceived != null && number == received + 1) {
                receipt = receipt.with(ReadToken.of(grown(lastReceived.upTo(), in), lastReceived.gaps()));
            }
        }
        received = number;
        lastReceived = receipt.token();
        wantsWhole = lastReceived == null;
        if ((flags & WANTS_WHOLE) != 0) {
            lastSent = null;
        }
        return receipt;
    }

    private static VersionVector grown(VersionVector before, ByteBuffer in) throws RefusedException {
        List<ReplicaId> origins = before.origins();
        Map<ReplicaId, Long> raised = new HashMap<>();
        int index = 0;
        while (in.hasRemaining()) {
            long growth = count(in);
            long entries = growth == 0 ? count(in) : 1;
            if (entries == 0 || entries > origins.size() - index) {
                throw FrameDecoder.malformed("a packed receipt does not match the entries of the previous one");
            }
            ReplicaId origin = origins.get(index);
            if (growth > Long.MAX_VALUE - before.get(origin)) {
                throw FrameDecoder.malformed("a number in a receipt is too large");
            }
            raised.put(origin, before.get(origin) + growth);
            index += (int) entries;
        }
        return before.join(VersionVector.copyOf(raised));
    }

    private static void putCount(long count, ByteBuffer out) {
        byte[] bytes = new byte[Packing.size(count)];
        out.put(bytes, 0, Packing.putCount(count, bytes, 0));
    }

    @SuppressWarnings("ByteBufferBackingArray") // the buffer wraps a whole array
    private static long count(ByteBuffer in) throws RefusedException {
        long count = Packing.countAt(in.array(), in.position());
        if (count < 0) {
            throw FrameDecoder.malformed("a packed receipt has a malformed number");
        }
        in.position(in.position() + Packing.size(count));
        return count;
    }

    private static byte[] written(ByteBuffer out) {
        byte[] bytes = new byte[out.position()];
        out.get(0, bytes);
        return bytes;
    }
}
