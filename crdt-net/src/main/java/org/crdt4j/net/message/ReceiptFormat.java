// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.message;

import java.nio.ByteBuffer;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.net.message.LinkMessage.Receipt;
import org.crdt4j.replica.ReadToken;

/** The bytes of a {@link Receipt}. */
final class ReceiptFormat {
    private static final int FIXED = 4 * Long.BYTES + 2;
    private static final int ENTRY = Frame.REPLICA + Long.BYTES;

    private ReceiptFormat() {}

    static byte[] write(Receipt receipt) {
        ReadToken token = receipt.token();
        int tokenBytes = token == null
                ? 0
                : 2 * Long.BYTES + ENTRY * (token.upTo().size() + token.gaps().size());
        ByteBuffer out = ByteBuffer.allocate(FIXED + tokenBytes);
        out.putLong(receipt.question())
                .putLong(receipt.heard())
                .putLong(receipt.held())
                .putLong(receipt.kept());
        out.put((byte) receipt.distance()).put((byte) (receipt.refuses() ? 1 : 0));
        if (token != null) {
            write(token.upTo(), out);
            write(token.gaps(), out);
        }
        return out.array();
    }

    private static void write(VersionVector vector, ByteBuffer out) {
        out.putLong(vector.size());
        vector.forEach((origin, event) ->
                out.putLong(origin.id()).putInt(origin.incarnation()).putLong(event));
    }

    static Receipt read(ByteBuffer in) throws RefusedException {
        long question = atLeast(0, in);
        long heard = atLeast(0, in);
        long held = atLeast(0, in);
        long kept = atLeast(0, in);
        Receipt numbers = withNumbers(question, heard, held, kept, in);
        return in.hasRemaining() ? numbers.with(ReadToken.of(vector(in), vector(in))) : numbers;
    }

    /** Reads the two bytes that follow the numbers of the questions, and returns a receipt without a token. */
    static Receipt withNumbers(long question, long heard, long held, long kept, ByteBuffer in) throws RefusedException {
        int distance = FrameDecoder.unsigned(in);
        int refuses = FrameDecoder.unsigned(in);
        if (held > heard || kept > held || distance > Receipt.NO_ROUTE || refuses > 1) {
            throw FrameDecoder.malformed("a number in a receipt is too large");
        }
        return new Receipt(question, heard, held, kept, distance, refuses == 1, null);
    }

    private static VersionVector vector(ByteBuffer in) throws RefusedException {
        NavigableMap<ReplicaId, Long> entries = new TreeMap<>();
        for (long left = atLeast(0, in); left > 0; left--) {
            ReplicaId origin = FrameDecoder.replica(in);
            if (entries.ceilingKey(origin) != null) {
                throw FrameDecoder.malformed("the replicas in a receipt are not in order");
            }
            entries.put(origin, atLeast(1, in));
        }
        return VersionVector.copyOf(entries);
    }

    private static long atLeast(long least, ByteBuffer in) throws RefusedException {
        long number = FrameDecoder.number(in);
        if (number < least) {
            throw FrameDecoder.malformed("a receipt has the number " + number);
        }
        return number;
    }
}
