// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import org.crdt4j.crdt.WireInput;

/** Strings in strict UTF-8. Each string has exactly one form, and none is changed by encoding. */
final class Text {

    /* A Java string may contain half a surrogate pair, which UTF-8 cannot represent. Such strings are written as 16-bit units. They are
     * rare, but an element must not be lost or become equal to another one because of its encoding. */

    private static final int SHORT_LENGTHS = 0x100 - Tag.SHORT_TEXT;
    private static final char REPLACEMENT = '\uFFFD';

    /* shorter strings are written faster character by character */
    private static final int FEW = 12;

    private static final String[] SINGLE = new String[0x80];

    static {
        for (char character = 0; character < SINGLE.length; character++) {
            SINGLE[character] = String.valueOf(character);
        }
    }

    private Text() {}

    /** Writes a string with its tag. */
    static void write(String text, ByteWriter out) {
        if (text.length() <= FEW && out.writeAscii(Tag.SHORT_TEXT + text.length(), text)) {
            return;
        }
        out.require(text.length());
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        /* getBytes has replaced what UTF-8 cannot represent by question marks */
        if (Octets.contain(bytes, '?') && !isProper(text)) {
            writeUnits(text, out);
        } else if (bytes.length < SHORT_LENGTHS) {
            out.write(Tag.SHORT_TEXT + bytes.length, bytes);
        } else {
            out.write(Tag.TEXT);
            out.writeCounted(bytes);
        }
    }

    /* returns whether every surrogate has its other half */
    private static boolean isProper(String text) {
        for (int index = 0; index < text.length(); index++) {
            char unit = text.charAt(index);
            if (Character.isSurrogate(unit)) {
                index++;
                if (Character.isLowSurrogate(unit)
                        || index == text.length()
                        || !Character.isLowSurrogate(text.charAt(index))) {
                    return false;
                }
            }
        }
        return true;
    }

    private static void writeUnits(String text, ByteWriter out) {
        out.write(Tag.UTF16_TEXT);
        out.writeVarint(text.length());
        for (int index = 0; index < text.length(); index++) {
            out.writeFixed(text.charAt(index), 2);
        }
    }

    static boolean isText(int tag) {
        return tag >= Tag.SHORT_TEXT || tag == Tag.TEXT || tag == Tag.UTF16_TEXT;
    }

    /** Reads a string with its tag. */
    static String read(ByteReader in) {
        int tag = in.read();
        if (!isText(tag)) {
            throw WireInput.corrupt("a string was expected");
        }
        return read(tag, in);
    }

    /** Reads a string whose tag was already read. */
    static String read(int tag, ByteReader in) {
        if (tag >= Tag.SHORT_TEXT) {
            return readUtf8(tag - Tag.SHORT_TEXT, in);
        }
        long length = in.readCount();
        if (tag == Tag.UTF16_TEXT) {
            return readUnits(length, in);
        }
        if (length < SHORT_LENGTHS) {
            throw WireInput.corrupt("a short string in the form of a long one");
        }
        return readUtf8(length, in);
    }

    private static String readUtf8(long length, ByteReader in) {
        in.require(length);
        byte[] bytes = in.bytes();
        int start = in.position();
        in.skip((int) length);
        if (length == 1 && bytes[start] >= 0) {
            return SINGLE[bytes[start]];
        }
        if (Octets.areAscii(bytes, start, in.position())) {
            return new String(bytes, start, (int) length, StandardCharsets.ISO_8859_1);
        }
        String text = new String(bytes, start, (int) length, StandardCharsets.UTF_8);
        /* the constructor has replaced malformed input by replacement characters, which a valid string may contain too */
        return text.indexOf(REPLACEMENT) < 0 ? text : decode(ByteBuffer.wrap(bytes, start, (int) length));
    }

    private static String decode(ByteBuffer utf8) {
        try {
            return StandardCharsets.UTF_8.newDecoder().decode(utf8).toString();
        } catch (CharacterCodingException malformed) {
            throw WireInput.corrupt("a string that is not UTF-8");
        }
    }

    private static String readUnits(long length, ByteReader in) {
        in.require(Math.multiplyExact(Math.min(length, Integer.MAX_VALUE), 2L));
        char[] units = new char[(int) length];
        for (int index = 0; index < units.length; index++) {
            units[index] = (char) in.readFixed(2);
        }
        String text = new String(units);
        if (isProper(text)) {
            throw WireInput.corrupt("a well-formed string is encoded as UTF-16");
        }
        return text;
    }
}
