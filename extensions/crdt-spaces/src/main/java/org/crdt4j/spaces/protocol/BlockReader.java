// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import java.io.ByteArrayOutputStream;
import java.nio.Buffer;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.function.Consumer;

/** Reads what {@link BlockWriter} writes, as it arrives. It throws a {@code CorruptDataException} for other bytes. Not thread-safe. */
public final class BlockReader {

    private final List<Block> held;
    private final Consumer<byte[]> arrived;
    private final Deque<ByteBuffer> blocks = new ArrayDeque<>();
    private ByteBuffer unread = ByteBuffer.allocate(0);
    private boolean hasBegun;

    /**
     * Creates a reader.
     *
     * @param held the blocks that the client has shown, in that order
     * @param arrived gets each other block when it is complete
     */
    public BlockReader(List<Block> held, Consumer<byte[]> arrived) {
        this.held = held;
        this.arrived = arrived;
    }

    /** Whether the changes that begin with some bytes come in blocks. */
    public static boolean isInBlocks(byte[] first) {
        return first.length > 0 && first[0] == BlockWriter.MARK;
    }

    /** Takes the next bytes of the changes. */
    public void take(byte[] data) {
        int from = hasBegun ? 0 : 1;
        hasBegun = true;
        unread = ByteBuffer.allocate(unread.remaining() + data.length - from)
                .put(unread)
                .put(data, from, data.length - from);
        ((Buffer) unread).flip(); // Android has this method only with the result type Buffer
        while (unread.remaining() >= Character.BYTES && unread.remaining() >= sizeOfNext()) {
            char length = unread.getChar();
            if (length == BlockWriter.HELD) {
                addHeld(unread.getInt(), unread.getInt());
            } else {
                byte[] block = new byte[length];
                unread.get(block);
                blocks.add(ByteBuffer.wrap(block));
                arrived.accept(block);
            }
        }
    }

    private int sizeOfNext() {
        char length = unread.getChar(unread.position());
        return length == BlockWriter.HELD ? BlockWriter.HELD_BYTES : Character.BYTES + length;
    }

    private void addHeld(int first, int count) {
        if (first < 0 || count < 1 || count > held.size() - first) {
            throw Input.damaged("a block that the client has not shown");
        }
        held.subList(first, first + count).forEach(block -> blocks.add(ByteBuffer.wrap(block.data())));
    }

    /** Returns the parts, once all bytes have come. The reader lets go of the blocks as they are read. */
    public Iterator<byte[]> parts() {
        if (unread.hasRemaining()) {
            throw Input.damaged("a block that is cut off");
        }
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return !blocks.isEmpty();
            }

            @Override
            public byte[] next() {
                return read(Integer.toUnsignedLong(
                        ByteBuffer.wrap(read(Integer.BYTES)).getInt()));
            }
        };
    }

    /* The memory follows the bytes that are there, and not the length that is claimed. */
    private byte[] read(long length) {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream((int) Math.min(length, Block.MAX_BYTES));
        while (bytes.size() < length) {
            ByteBuffer block = blocks.peek();
            if (block == null) {
                throw Input.damaged("a part that is cut off");
            }
            int count = (int) Math.min(block.remaining(), length - bytes.size());
            bytes.write(block.array(), block.arrayOffset() + block.position(), count);
            if (!((Buffer) block).position(block.position() + count).hasRemaining()) {
                blocks.remove();
            }
        }
        return bytes.toByteArray();
    }
}
