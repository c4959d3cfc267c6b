// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.zip.Deflater;
import java.util.zip.DeflaterOutputStream;
import java.util.zip.InflaterInputStream;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.platform.InputStreams;

/** The bytes of a mark of the history: the format number 1, then counts, texts and data as a zlib stream. */
final class Bytes {

    private static final int FORMAT = 1;

    private Bytes() {}

    static CorruptDataException damaged() {
        return new CorruptDataException("the history is damaged, or was written by a newer version of crdt4j");
    }

    /** Returns the mark with some data. */
    static byte[] ofData(byte[] data) {
        return new Out().data(data).toMark();
    }

    /** Writes a mark. */
    static final class Out {

        private final ByteArrayOutputStream plain = new ByteArrayOutputStream();

        Out count(long number) {
            long rest = number;
            for (; (rest & ~0x7FL) != 0; rest >>>= 7) {
                plain.write((int) rest | 0x80);
            }
            plain.write((int) rest);
            return this;
        }

        Out data(byte[] data) {
            count(data.length);
            plain.write(data, 0, data.length);
            return this;
        }

        Out text(String text) {
            return data(text.getBytes(StandardCharsets.UTF_8));
        }

        byte[] toMark() {
            ByteArrayOutputStream mark = new ByteArrayOutputStream();
            mark.write(FORMAT);
            Deflater deflater = new Deflater(Deflater.BEST_COMPRESSION);
            try (DeflaterOutputStream out = new DeflaterOutputStream(mark, deflater)) {
                plain.writeTo(out);
            } catch (IOException impossible) {
                throw new UncheckedIOException(impossible);
            } finally {
                deflater.end();
            }
            return mark.toByteArray();
        }
    }

    /** Reads a mark. */
    static final class In {

        private final ByteBuffer plain;

        In(byte[] mark) {
            if (mark.length == 0 || mark[0] != FORMAT) {
                throw damaged();
            }
            try (InputStream in = new InflaterInputStream(new ByteArrayInputStream(mark, 1, mark.length - 1))) {
                plain = ByteBuffer.wrap(InputStreams.readUpTo(in, Integer.MAX_VALUE));
            } catch (IOException failure) {
                CorruptDataException damaged = damaged();
                damaged.initCause(failure);
                throw damaged;
            }
        }

        long count() {
            long number = 0;
            for (int shift = 0; shift < Long.SIZE && plain.hasRemaining(); shift += 7) {
                byte next = plain.get();
                number |= (next & 0x7FL) << shift;
                if (next >= 0) {
                    return number;
                }
            }
            throw damaged();
        }

        /** Reads the number of things that follow, each of which takes at least a byte. */
        int size() {
            long size = count();
            if (size < 0 || size > plain.remaining()) {
                throw damaged();
            }
            return (int) size;
        }

        byte[] data() {
            byte[] data = new byte[size()];
            plain.get(data);
            return data;
        }

        String text() {
            return new String(data(), StandardCharsets.UTF_8);
        }
    }
}
