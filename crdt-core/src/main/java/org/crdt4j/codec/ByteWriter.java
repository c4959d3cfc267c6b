// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import java.util.Comparator;
import java.util.stream.IntStream;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.platform.ArrayComparison;

/** A growing byte array. */
final class ByteWriter {

    private static final int INITIAL = 128;
    private static final int MAX_TO_KEEP = 1 << 20;
    private static final byte[] NONE = {};

    /* room for up to ten bytes is reserved for a number, even if it needs only one */
    private static final int SLACK = 16;

    /* A value may exceed its limit by this much while it is written, since a record takes back the defaults at its end. */
    private static final int VALUE_SLACK = 1 << 16;

    private static final int NO_VALUE = -1;

    private final Limits limits;
    private byte[] bytes;
    private int size;
    private int items;
    private int valueStart = NO_VALUE;

    ByteWriter(Limits limits) {
        this.limits = limits;
        this.bytes = NONE;
    }

    /** Starts a new message in the same buffer, unless the buffer is very long. */
    void reset() {
        size = 0;
        items = 0;
        if (bytes.length > MAX_TO_KEEP) {
            bytes = NONE;
        }
    }

    Limits limits() {
        return limits;
    }

    int size() {
        return size;
    }

    byte[] toByteArray() {
        return Arrays.copyOf(bytes, size);
    }

    /** Returns the written bytes, compressed if that makes them shorter. */
    byte[] toCompressedArray() {
        return Compression.compress(bytes, size, limits);
    }

    private void reserve(int more) {
        if (more > bytes.length - size) {
            requireInValue(more);
            long wanted = Math.max(Math.max(INITIAL, (long) size + more), 2L * bytes.length);
            long most = (long) limits.maxMessageBytes() + SLACK;
            if ((long) size + more > most) {
                throw tooLong();
            }
            bytes = Arrays.copyOf(bytes, (int) Math.min(most, wanted));
        }
    }

    /** Throws an exception if a number of further bytes would make the message or the value too long, before memory is allocated for them. */
    void require(long more) {
        requireInValue(more);
        if (size + more > limits.maxMessageBytes()) {
            throw tooLong();
        }
    }

    /** Notes that a value of the application starts here, so that the buffer does not grow far beyond the limit of a value. */
    void beginValue() {
        valueStart = size;
    }

    /** Ends the value, and returns its length. */
    int endValue() {
        int length = size - valueStart;
        valueStart = NO_VALUE;
        return length;
    }

    private void requireInValue(long more) {
        long length = size + more - valueStart;
        if (valueStart != NO_VALUE && length - VALUE_SLACK > limits.maxValueBytes()) {
            throw valueTooLong("a value of at least " + (length - SLACK));
        }
    }

    /** Returns the refusal of a value, which the argument names together with its length. */
    LimitExceededException valueTooLong(String value) {
        return new LimitExceededException(value + " bytes, more than maxValueBytes = " + limits.maxValueBytes()
                + ": divide it, or raise the limit at every replica");
    }

    /** Checks the exact length, since {@link #reserve} permits some slack. */
    void checkSize() {
        if (size > limits.maxMessageBytes()) {
            throw tooLong();
        }
    }

    private LimitExceededException tooLong() {
        return new LimitExceededException("a message of more than maxMessageBytes = " + limits.maxMessageBytes()
                + ": send less at once, or raise the limit at every replica");
    }

    /** Counts items towards the limit of the message, like the reader. */
    void charge(int more) {
        if (more > limits.maxItems() - items) {
            throw new LimitExceededException("a message of more than maxItems = " + limits.maxItems()
                    + " items: send less at once, or raise the limit at every replica");
        }
        items += more;
    }

    /** Removes everything written after a position. */
    void truncate(int start) {
        size = start;
    }

    /** Removes everything written after a position, and returns it. */
    byte[] takeFrom(int start) {
        byte[] taken = Arrays.copyOfRange(bytes, start, size);
        size = start;
        return taken;
    }

    void write(int octet) {
        reserve(1);
        bytes[size++] = (byte) octet;
    }

    /** Writes a byte followed by a string if it is all ASCII; otherwise writes nothing and returns false. */
    boolean writeAscii(int first, String text) {
        int length = text.length();
        reserve(1 + length);
        bytes[size] = (byte) first;
        for (int index = 0; index < length; index++) {
            char character = text.charAt(index);
            if (character > 0x7F) {
                return false;
            }
            bytes[size + 1 + index] = (byte) character;
        }
        size += 1 + length;
        return true;
    }

    void write(byte[] source) {
        reserve(source.length);
        System.arraycopy(source, 0, bytes, size, source.length);
        size += source.length;
    }

    /** Writes a byte followed by an array. */
    void write(int first, byte[] rest) {
        reserve(1 + rest.length);
        bytes[size] = (byte) first;
        System.arraycopy(rest, 0, bytes, size + 1, rest.length);
        size += 1 + rest.length;
    }

    /** Writes a byte array with its length. */
    void writeCounted(byte[] source) {
        writeVarint(source.length);
        write(source);
    }

    void writeVarint(long number) {
        reserve(10);
        if ((number & ~0x7FL) == 0) {
            bytes[size++] = (byte) number;
            return;
        }
        long rest = number;
        while ((rest & ~0x7FL) != 0) {
            bytes[size++] = (byte) (rest | 0x80);
            rest >>>= 7;
        }
        bytes[size++] = (byte) rest;
    }

    /** Inserts a number before everything written after a position. */
    void insertVarint(int start, long number) {
        int end = size;
        writeVarint(number);
        int length = size - end;
        byte[] inserted = Arrays.copyOfRange(bytes, end, size);
        System.arraycopy(bytes, start, bytes, start + length, end - start);
        System.arraycopy(inserted, 0, bytes, start, length);
    }

    /** Returns whether the bytes between two positions are the same as those written after them. */
    boolean isRepeated(int start, int end) {
        return ArrayComparison.equals(bytes, start, end, bytes, end, size);
    }

    void writeZigzag(long number) {
        writeVarint(number << 1 ^ number >> 63);
    }

    /** Writes eight bytes, as {@link #writeFixed} does. */
    void writeLong(long number) {
        reserve(Long.BYTES);
        Octets.putBigEndian(bytes, size, number);
        size += Long.BYTES;
    }

    void writeFixed(long number, int octets) {
        reserve(octets);
        for (int shift = 8 * (octets - 1); shift >= 0; shift -= 8) {
            bytes[size++] = (byte) (number >>> shift);
        }
    }

    /**
     * Sorts the entries at the end of the written bytes by the bytes of their keys.
     *
     * @param starts the start of each entry, followed by the end of the last one
     * @param keyEnds the end of the key of each entry
     * @return whether all keys are different
     */
    boolean sortEntries(int[] starts, int[] keyEnds) {
        byte[] source = Arrays.copyOfRange(bytes, starts[0], size);
        int base = starts[0];
        Comparator<Integer> byKey = (one, other) -> ArrayComparison.compareUnsigned(
                source, starts[one] - base, keyEnds[one] - base, source, starts[other] - base, keyEnds[other] - base);
        Integer[] order =
                IntStream.range(0, keyEnds.length).boxed().sorted(byKey).toArray(Integer[]::new);
        int at = base;
        boolean distinct = true;
        for (int index = 0; index < order.length; index++) {
            int entry = order[index];
            int length = starts[entry + 1] - starts[entry];
            System.arraycopy(source, starts[entry] - base, bytes, at, length);
            at += length;
            distinct &= index == 0 || byKey.compare(order[index - 1], entry) != 0;
        }
        return distinct;
    }
}
