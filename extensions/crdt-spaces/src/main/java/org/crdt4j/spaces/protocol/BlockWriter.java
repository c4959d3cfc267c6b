// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;

/**
 * Cuts the parts of a large download into blocks, and encodes these for a client. The last 64 bytes decide where a block ends. So data that is
 * inserted or removed changes only the blocks around it. Not thread-safe.
 */
public final class BlockWriter {

    /** The first byte of changes that come in blocks. Plain changes begin with the length of a message, which is never 0. */
    static final byte MARK = 0;

    /** In place of the length of a block, this announces the index and the number of blocks that the client holds. */
    static final char HELD = 0;

    static final int HELD_BYTES = Character.BYTES + 2 * Integer.BYTES;

    private static final int LEAST_BYTES = 2 << 10;

    /* Beyond the least size, one position in 8,192 ends a block. */
    private static final int ZERO_BITS = 13;

    /* Servers that use other numbers only find fewer blocks that a client holds. */
    private static final long[] NUMBER_OF_A_BYTE =
            new SplittableRandom(1).longs(1 << Byte.SIZE).toArray();

    private final List<Block> blocks = new ArrayList<>();
    private final byte[] open = new byte[Block.MAX_BYTES];
    private int size;
    private long hash;

    /** Creates a writer without blocks. */
    public BlockWriter() {}

    /** Adds the next part. */
    public void add(byte[] part) {
        write(ByteBuffer.allocate(Integer.BYTES).putInt(part.length).array());
        write(part);
    }

    private void write(byte[] bytes) {
        for (byte next : bytes) {
            open[size++] = next;
            hash = (hash << 1) + NUMBER_OF_A_BYTE[next & 0xFF];
            if (size == open.length || (size >= LEAST_BYTES && hash >>> (Long.SIZE - ZERO_BITS) == 0)) {
                endBlock();
            }
        }
    }

    private void endBlock() {
        if (size > 0) {
            blocks.add(Block.of(Arrays.copyOf(open, size)));
            size = 0;
        }
    }

    /** Returns the blocks of all parts. */
    public List<Block> finish() {
        endBlock();
        return blocks;
    }

    /** Returns the changes for a client that holds some blocks already. They share the bytes of the blocks. */
    public static Changes encode(List<Block> blocks, List<Block.Key> held) {
        Map<Block.Key, Integer> indexes = new HashMap<>();
        for (int index = 0; index < held.size(); index++) {
            indexes.putIfAbsent(held.get(index), index);
        }
        Changes changes = new Changes();
        changes.add(new byte[] {MARK});
        int next = 0;
        while (next < blocks.size()) {
            Block block = blocks.get(next);
            Integer first = indexes.get(block.key());
            int run = 1;
            if (first == null) {
                changes.add(ByteBuffer.allocate(Character.BYTES)
                        .putChar((char) block.data().length)
                        .array());
                changes.add(block.data());
            } else {
                int most = Math.min(blocks.size() - next, held.size() - first);
                while (run < most && blocks.get(next + run).key().equals(held.get(first + run))) {
                    run++;
                }
                changes.add(ByteBuffer.allocate(HELD_BYTES)
                        .putChar(HELD)
                        .putInt(first)
                        .putInt(run)
                        .array());
            }
            next += run;
        }
        return changes;
    }
}
