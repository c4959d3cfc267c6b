// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import java.io.BufferedInputStream;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.text.Normalizer;
import java.util.OptionalInt;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.GZIPInputStream;

/** Decodes the text of a CSV file: detects compression, encoding and a declared separator. */
final class CsvText {

    /** The replacement character of Unicode. */
    static final char INVALID = '\ufffd';

    private static final int GZIP_MAGIC = 0x8b1f;
    private static final int BYTE_ORDER_MARK = 0xfeff;
    private static final int SWAPPED_BYTE_ORDER_MARK = 0xfffe;
    private static final char NO_BREAK_SPACE = '\u00a0';
    private static final int LONGEST_DECLARATION = 16;
    private static final Pattern DECLARATION =
            Pattern.compile("\\ufeff?\"?sep=([^\\r\\n])\"?(?=[\\r\\n])", Pattern.CASE_INSENSITIVE);

    private CsvText() {}

    /** Decompresses and decodes a file. Bytes that are invalid in its encoding are read as {@link #INVALID}. */
    static BufferedReader open(InputStream in, String name) throws IOException, InputException {
        var unpacked = new BufferedInputStream(unpacked(in));
        String advice = Form.advice(unpacked);
        if (advice != null) {
            throw new InputException(name + ": " + advice);
        }
        return decoded(unpacked);
    }

    private static InputStream unpacked(InputStream in) throws IOException {
        var buffered = new BufferedInputStream(in);
        return firstTwoBytes(buffered) == GZIP_MAGIC ? new GZIPInputStream(buffered) : buffered;
    }

    private static int firstTwoBytes(InputStream in) throws IOException {
        in.mark(2);
        int bytes = in.read() | in.read() << 8;
        in.reset();
        return bytes;
    }

    private static BufferedReader decoded(BufferedInputStream buffered) throws IOException {
        int start = firstTwoBytes(buffered);
        boolean isWide = start == BYTE_ORDER_MARK || start == SWAPPED_BYTE_ORDER_MARK;
        Charset charset = isWide ? StandardCharsets.UTF_16 : StandardCharsets.UTF_8;
        return new BufferedReader(new InputStreamReader(buffered, charset));
    }

    /**
     * Returns the separator that a first line such as {@code sep=;} declares, as Excel writes it, and skips that line; without such a line
     * the reader does not move.
     */
    static OptionalInt declaredSeparator(BufferedReader reader) throws IOException {
        reader.mark(LONGEST_DECLARATION);
        char[] start = new char[LONGEST_DECLARATION - 1];
        int length = Math.max(0, reader.read(start));
        Matcher declaration = DECLARATION.matcher(new String(start, 0, length));
        reader.reset();
        if (!declaration.lookingAt()) {
            return OptionalInt.empty();
        }
        reader.readLine();
        return OptionalInt.of(declaration.group(1).charAt(0));
    }

    /** Removes spaces around a text and normalises its letters and spaces, so that equal words have equal characters. */
    static String tidy(String text) {
        String plain = Normalizer.normalize(text, Normalizer.Form.NFC).replace(NO_BREAK_SPACE, ' ');
        int from = 0;
        int to = plain.length();
        while (from < to && plain.charAt(from) == ' ') {
            from++;
        }
        while (from < to && plain.charAt(to - 1) == ' ') {
            to--;
        }
        return plain.substring(from, to);
    }
}
