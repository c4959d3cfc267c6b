// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;

/**
 * Rearranges rows of any bytes so that they compress better if they begin with similar counts, as the changes of one object do. The first
 * count of each row comes first, then the second, and so on, each less that of the row before. The rest of the rows follows.
 *
 * <p>A count ends with a byte below 128, with its eighth byte or with its row. The top bits stay, so a difference has the length of its count.
 */
final class Columns {

    /** About as many counts as precede the content of a change. */
    static final int MOST = 42;

    private static final int BITS = 7;
    private static final int DIGIT = 0x7F;
    private static final int MORE = 0x80;
    private static final int LONGEST = 8 * BITS;

    private Columns() {}

    /** Returns the bytes of all rows, with some of their counts in columns. */
    static byte[] join(List<byte[]> rows, int columns) {
        ByteBuffer joined =
                ByteBuffer.allocate(rows.stream().mapToInt(row -> row.length).sum());
        List<ByteBuffer> rests = rows.stream().map(ByteBuffer::wrap).toList();
        for (int column = 0; column < columns; column++) {
            long before = 0;
            for (ByteBuffer rest : rests) {
                before = rest.hasRemaining() ? move(rest, joined, -before) : before;
            }
        }
        rests.forEach(joined::put);
        return joined.array();
    }

    /** Reverses {@link #join}, given the lengths of the rows. */
    static List<byte[]> split(byte[] bytes, int[] lengths, int columns) {
        if (columns < 0
                || columns > MOST
                || Arrays.stream(lengths).asLongStream().sum() != bytes.length) {
            throw Bytes.damaged();
        }
        ByteBuffer joined = ByteBuffer.wrap(bytes);
        List<byte[]> rows = Arrays.stream(lengths).mapToObj(byte[]::new).toList();
        List<ByteBuffer> rests = rows.stream().map(ByteBuffer::wrap).toList();
        for (int column = 0; column < columns; column++) {
            long before = 0;
            for (ByteBuffer rest : rests) {
                int start = rest.position();
                long difference = move(joined, rest, before);
                int bits = BITS * (rest.position() - start);
                before = bits == 0 ? before : (before + difference) & ((1L << bits) - 1);
            }
        }
        for (ByteBuffer rest : rests) {
            while (rest.hasRemaining()) {
                rest.put(joined.get());
            }
        }
        return rows;
    }

    /* copies a count with something added to it, and returns it as it was */
    private static long move(ByteBuffer from, ByteBuffer to, long addend) {
        long count = 0;
        int next = MORE;
        for (int shift = 0;
                (next & MORE) != 0 && shift < LONGEST && from.hasRemaining() && to.hasRemaining();
                shift += BITS) {
            next = from.get();
            count |= (long) (next & DIGIT) << shift;
            to.put((byte) ((next & MORE) | (((count + addend) >>> shift) & DIGIT)));
        }
        return count;
    }
}
