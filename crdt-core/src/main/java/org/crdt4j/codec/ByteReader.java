// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import java.util.function.Supplier;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/** Reads bytes from an untrusted source. Every declared length is compared with the available bytes before memory is allocated. */
final class ByteReader {

    /* Reading stops at end: the end of the message, the end of a part with a declared length, or the point where a value becomes longer
     * than permitted. */

    private final Limits limits;
    private byte[] bytes;
    private int position;
    private int end;
    private boolean endIsLimit;
    private int items;

    ByteReader(byte[] bytes, Limits limits) {
        this(bytes, 0, bytes.length, limits);
    }

    /** Reads a message that is a part of an array. */
    ByteReader(byte[] bytes, int from, int to, Limits limits) {
        this.limits = limits;
        begin(bytes, from, to);
    }

    /** Begins with other bytes. */
    void begin(byte[] message) {
        begin(message, 0, message.length);
    }

    private void begin(byte[] message, int from, int to) {
        if (to - from > limits.maxMessageBytes()) {
            throw new LimitExceededException(
                    "a message of " + (to - from) + " bytes, more than maxMessageBytes = " + limits.maxMessageBytes());
        }
        bytes = message;
        position = from;
        end = to;
        endIsLimit = false;
        items = 0;
    }

    Limits limits() {
        return limits;
    }

    byte[] bytes() {
        return bytes;
    }

    int position() {
        return position;
    }

    int remaining() {
        return end - position;
    }

    /** Reads a value that must not be longer than {@link Limits#maxValueBytes}. */
    <T extends @Nullable Object> T limited(Supplier<T> part) {
        return within(position + limits.maxValueBytes(), true, part);
    }

    /** Returns whether the remaining bytes could contain a value beyond the limit, so that it has to be read with {@link #limited}. */
    boolean exceedsValue() {
        return limits.maxValueBytes() < remaining();
    }

    /** Reads a part that has to end exactly at a position before the current end. */
    <T extends @Nullable Object> T upTo(int partEnd, Supplier<T> part) {
        return within(partEnd, false, () -> {
            T value = part.get();
            checkConsumed();
            return value;
        });
    }

    private <T extends @Nullable Object> T within(int partEnd, boolean isLimit, Supplier<T> part) {
        int outerEnd = end;
        boolean outerIsLimit = endIsLimit;
        end = partEnd;
        endIsLimit = isLimit;
        T value = part.get();
        end = outerEnd;
        endIsLimit = outerIsLimit;
        return value;
    }

    void checkConsumed() {
        if (position != end) {
            throw WireInput.corrupt((end - position) + " bytes too many");
        }
    }

    private CrdtException missing(long octets) {
        return endIsLimit
                ? new LimitExceededException("a value of more than maxValueBytes = " + limits.maxValueBytes())
                : WireInput.corrupt(octets + " more bytes are declared, but " + remaining() + " are left");
    }

    /** Refuses the message unless a number of bytes is available. */
    void require(long octets) {
        if (octets < 0 || octets > end - position) {
            throw missing(octets);
        }
    }

    /** Checks a declared number of items, each of which takes at least one byte. */
    int checkSize(long size) {
        require(size);
        charge((int) size);
        return (int) size;
    }

    /** Counts items towards the limit of the message. */
    void charge(int more) {
        if (more > limits.maxItems() - items) {
            throw new LimitExceededException("a message of more than maxItems = " + limits.maxItems() + " items");
        }
        items += more;
    }

    /** Returns the number of items counted so far. */
    int items() {
        return items;
    }

    int read() {
        if (position == end) {
            throw missing(1);
        }
        return bytes[position++] & 0xFF;
    }

    /** Passes over a byte and the ASCII text after it, if they come next; else nothing changes. */
    boolean passes(int first, String text) {
        int length = text.length();
        if (remaining() <= length || bytes[position] != (byte) first) {
            return false;
        }
        for (int index = 0; index < length; index++) {
            if (bytes[position + 1 + index] != text.charAt(index)) {
                return false;
            }
        }
        position += 1 + length;
        return true;
    }

    long readVarint() {
        return position < end && bytes[position] >= 0 ? bytes[position++] : readLongVarint();
    }

    private long readLongVarint() {
        long number = 0;
        int at = position;
        for (int shift = 0; shift < 64; shift += 7) {
            if (at == end) {
                position = at;
                throw missing(1);
            }
            int octet = bytes[at++] & 0xFF;
            number |= (long) (octet & 0x7F) << shift;
            if (octet < 0x80) {
                if ((octet == 0 && shift > 0) || (shift == 63 && octet > 1)) {
                    throw WireInput.corrupt("a number that is not in its shortest form");
                }
                position = at;
                return number;
            }
        }
        throw WireInput.corrupt("a number of more than 64 bits");
    }

    long readCount() {
        long number = readVarint();
        if (number < 0) {
            throw WireInput.corrupt("a count of more than 63 bits");
        }
        return number;
    }

    /** Reads a count with a maximum. */
    long readCount(long greatest) {
        long number = readCount();
        if (number > greatest) {
            throw WireInput.corrupt(number + ", where " + greatest + " is the greatest");
        }
        return number;
    }

    /** Reads a signed 32-bit number. */
    int readInteger() {
        long number = readZigzag();
        if (number != (int) number) {
            throw WireInput.corrupt("the number " + number + " does not fit its type");
        }
        return (int) number;
    }

    long readZigzag() {
        long number = readVarint();
        return number >>> 1 ^ -(number & 1);
    }

    /** Reads eight bytes, as {@link #readFixed} does. */
    long readLong() {
        require(Long.BYTES);
        position += Long.BYTES;
        return Octets.bigEndian(bytes, position - Long.BYTES);
    }

    long readFixed(int octets) {
        require(octets);
        long number = 0;
        for (int index = 0; index < octets; index++) {
            number = number << 8 | (bytes[position++] & 0xFF);
        }
        return number;
    }

    /** Reads the length of the bytes that follow. */
    int readLength() {
        long length = readCount();
        require(length);
        return (int) length;
    }

    /** Reads a byte array with its length, and returns a copy. */
    byte[] readCounted() {
        return readBytes(readLength());
    }

    /** Reads a number of bytes, and returns a copy. */
    private byte[] readBytes(int length) {
        require(length);
        position += length;
        return Arrays.copyOfRange(bytes, position - length, position);
    }

    /** Reads all remaining bytes, and returns a copy. */
    byte[] readRest() {
        return readBytes(remaining());
    }

    /** Moves to a position that was already read, or to the end of a part that was read in another way. */
    void seek(int place) {
        position = place;
    }

    /** Returns an action that moves back to the present position, also after a part was refused. */
    Runnable mark() {
        int markedPosition = position;
        int markedEnd = end;
        boolean markedIsLimit = endIsLimit;
        int markedItems = items;
        return () -> {
            position = markedPosition;
            end = markedEnd;
            endIsLimit = markedIsLimit;
            items = markedItems;
        };
    }

    /** Returns the next byte, and stays before it. */
    int peek() {
        require(1);
        return bytes[position] & 0xFF;
    }

    /** Skips a number of bytes. */
    void skip(int length) {
        require(length);
        position += length;
    }
}
