// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.util.Arrays;
import java.util.zip.DataFormatException;
import java.util.zip.Deflater;
import java.util.zip.Inflater;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;

/** The compressed form of a message: a marker, the length of the message, and the message as a zlib stream (RFC 1950). */
final class Compression {

    /* Messages of replicas consist mainly of keys: identifiers that have little in common except their alphabet. Deflate finds accidental
     * repetitions of three characters in them, whose references take more bits than the characters. FILTERED avoids the short ones: it
     * saves a tenth on UUIDs as text, and loses a hundredth on prose. Above level 5, time doubles for a few percent. If nothing repeats,
     * compressing without any search gives the same size nine times as fast; a sample determines whether that is the case. */

    /** The first byte of a compressed message, which is never used as a version number. */
    static final int MARK = 0x80;

    /** The minimum length of messages that are compressed. */
    static final int MIN = 256;

    private static final int LEVEL = 5;
    private static final int SAMPLE = 16 << 10;
    private static final int MIN_TO_SAMPLE = 4 * SAMPLE;
    private static final int SAMPLE_GAIN = 50;

    /* deflate encodes at most 258 bytes in two bits */
    private static final int GREATEST_RATIO = 1_032;
    private static final int USUAL_RATIO = 8;

    private Compression() {}

    /** Returns the compressed form of the message at the start of a buffer, or a copy of the message if that is not longer. */
    static byte[] compress(byte[] buffer, int length, Limits limits) {
        if (length >= MIN) {
            ByteWriter header = new ByteWriter(limits);
            header.write(MARK);
            header.writeVarint(length);
            Deflater deflater = new Deflater(LEVEL);
            try {
                byte[] target = new byte[Math.min(length, length / 2 + MIN)];
                deflater.setStrategy(strategy(deflater, buffer, length, target));
                deflater.setInput(buffer, 0, length);
                deflater.finish();
                byte[] compressed = deflate(deflater, header.toByteArray(), target, length);
                if (compressed.length < length) {
                    return compressed;
                }
            } finally {
                deflater.end();
            }
        }
        return Arrays.copyOf(buffer, length);
    }

    /* returns the header and the compressed message, or an array of the maximum length if compression saves nothing */
    private static byte[] deflate(Deflater deflater, byte[] header, byte[] buffer, int most) {
        byte[] target = buffer;
        System.arraycopy(header, 0, target, 0, header.length);
        int size = header.length;
        while (!deflater.finished() && size < most) {
            if (size == target.length) {
                target = Arrays.copyOf(target, most);
            }
            size += deflater.deflate(target, size, target.length - size);
        }
        return Arrays.copyOf(target, size);
    }

    private static int strategy(Deflater deflater, byte[] buffer, int length, byte[] scratch) {
        if (length < MIN_TO_SAMPLE) {
            return Deflater.FILTERED;
        }
        int withSearch = sizeOfSample(deflater, Deflater.FILTERED, buffer, length, scratch);
        int without = sizeOfSample(deflater, Deflater.HUFFMAN_ONLY, buffer, length, scratch);
        return without - withSearch > without / SAMPLE_GAIN ? Deflater.FILTERED : Deflater.HUFFMAN_ONLY;
    }

    /* Samples the middle, since the beginning holds the dots, which are not typical. */
    private static int sizeOfSample(Deflater deflater, int strategy, byte[] buffer, int length, byte[] scratch) {
        deflater.setStrategy(strategy);
        deflater.setInput(buffer, (length - SAMPLE) / 2, SAMPLE);
        deflater.finish();
        int size = 0;
        while (!deflater.finished()) {
            size += deflater.deflate(scratch);
        }
        deflater.reset();
        return size;
    }

    static boolean isCompressed(byte[] message) {
        return message.length > 0 && (message[0] & 0xFF) == MARK;
    }

    /** Returns a reader of the message in a part of an array, which is decompressed if necessary. */
    static ByteReader open(byte[] bytes, int from, int to, Limits limits) {
        if (from == to || (bytes[from] & 0xFF) != MARK) {
            return new ByteReader(bytes, from, to, limits);
        }
        return new ByteReader(
                expand(to - from == bytes.length ? bytes : Arrays.copyOfRange(bytes, from, to), limits), limits);
    }

    /** Decompresses a message. Memory is allocated in proportion to the data actually decompressed, not to the declared length. */
    static byte[] expand(byte[] compressed, Limits limits) {
        ByteReader in = new ByteReader(compressed, limits);
        in.skip(1);
        long length = in.readCount();
        if (length > limits.maxMessageBytes()) {
            throw new LimitExceededException("a compressed message of " + length
                    + " bytes, more than maxMessageBytes = " + limits.maxMessageBytes());
        }
        if (length == 0 || length > (long) GREATEST_RATIO * in.remaining()) {
            throw WireInput.corrupt(in.remaining() + " bytes that claim to be " + length);
        }
        Inflater inflater = new Inflater();
        try {
            inflater.setInput(compressed, in.position(), in.remaining());
            byte[] message =
                    inflate(inflater, (int) length, (int) Math.min(length, (long) USUAL_RATIO * in.remaining()));
            checkEnd(inflater);
            if (isCompressed(message)) {
                throw WireInput.corrupt("a message that was compressed twice");
            }
            return message;
        } catch (DataFormatException damage) {
            throw new CorruptDataException("no valid message: the compressed data is damaged", damage);
        } finally {
            inflater.end();
        }
    }

    private static byte[] inflate(Inflater inflater, int length, int usual) throws DataFormatException {
        byte[] message = new byte[usual];
        int size = 0;
        while (size < length) {
            if (size == message.length) {
                message = Arrays.copyOf(message, (int) Math.min(length, 2L * size));
            }
            int more = inflater.inflate(message, size, message.length - size);
            if (more == 0) {
                throw WireInput.corrupt("a compressed message that ends after " + size + " of " + length + " bytes");
            }
            size += more;
        }
        return message;
    }

    /* the checksum is only verified by a further call of inflate */
    private static void checkEnd(Inflater inflater) throws DataFormatException {
        if (inflater.inflate(new byte[1]) > 0) {
            throw WireInput.corrupt("a compressed message that is longer than it claims to be");
        }
        if (!inflater.finished()) {
            throw WireInput.corrupt("a compressed message without its end");
        }
        if (inflater.getRemaining() > 0) {
            throw WireInput.corrupt(inflater.getRemaining() + " bytes too many");
        }
    }
}
