// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Formats values as JSON, with exactly the same characters as browsers. */
public final class Json {

    private static final String ESCAPED = "\"\\\b\f\n\r\t";
    private static final String ESCAPES = "\"\\bfnrt";

    private Json() {}

    /** Formats a value. */
    public static String write(@Nullable Object value) {
        StringBuilder out = new StringBuilder();
        write(value, out);
        return out.toString();
    }

    /** Parses a value; invalid JSON is refused. */
    public static @Nullable Object read(String json) {
        return read(json, Values.DEPTH);
    }

    /** Parses a value with at most so many levels. */
    public static @Nullable Object read(String json, int levels) {
        return new JsonParser(json, levels).parse();
    }

    private static void write(@Nullable Object value, StringBuilder out) {
        if (value == null || value == Values.UNDEFINED) {
            out.append("null");
        } else if (value instanceof String text) {
            quote(text, out);
        } else if (value instanceof Number number) {
            double number64 = number.doubleValue();
            out.append(Double.isFinite(number64) ? number(number64) : "null");
        } else if (value instanceof List<?> list) {
            writeList(list, out);
        } else if (value instanceof Map<?, ?> map) {
            writeMap(map, out);
        } else if (value instanceof byte[] octets) {
            writeOctets(octets, out);
        } else {
            out.append(value);
        }
    }

    private static void writeList(List<?> list, StringBuilder out) {
        String gap = "";
        out.append('[');
        for (Object element : list) {
            write(element, out.append(gap));
            gap = ",";
        }
        out.append(']');
    }

    private static void writeMap(Map<?, ?> map, StringBuilder out) {
        String gap = "";
        out.append('{');
        for (Map.Entry<?, ?> entry : map.entrySet()) {
            if (entry.getValue() != Values.UNDEFINED) {
                quote((String) entry.getKey(), out.append(gap));
                write(entry.getValue(), out.append(':'));
                gap = ",";
            }
        }
        out.append('}');
    }

    /* In browsers, an array of bytes becomes an object with the indexes as keys. */
    private static void writeOctets(byte[] octets, StringBuilder out) {
        out.append('{');
        for (int i = 0; i < octets.length; i++) {
            out.append(i == 0 ? "\"" : ",\"").append(i).append("\":").append(octets[i] & 0xff);
        }
        out.append('}');
    }

    private static void quote(String text, StringBuilder out) {
        out.append('"');
        for (int i = 0; i < text.length(); i++) {
            char c = text.charAt(i);
            int escape = ESCAPED.indexOf(c);
            if (escape >= 0) {
                out.append('\\').append(ESCAPES.charAt(escape));
            } else if (c < 0x20 || isHalfAPair(text, i)) {
                out.append(String.format("\\u%04x", (int) c));
            } else {
                out.append(c);
            }
        }
        out.append('"');
    }

    private static boolean isHalfAPair(String text, int at) {
        char c = text.charAt(at);
        if (Character.isHighSurrogate(c)) {
            return at + 1 == text.length() || !Character.isLowSurrogate(text.charAt(at + 1));
        }
        return Character.isLowSurrogate(c) && (at == 0 || !Character.isHighSurrogate(text.charAt(at - 1)));
    }

    /* Returns the shortest digits that give the same number when parsed. */
    static String number(double value) {
        if (value == Math.rint(value) && Math.abs(value) < 1e15) {
            return Long.toString((long) value);
        }
        BigDecimal exact = new BigDecimal(Math.abs(value));
        BigDecimal shortest = exact;
        for (int digits = 1; digits <= 17; digits++) {
            shortest = exact.round(new MathContext(digits, RoundingMode.HALF_EVEN));
            if (shortest.doubleValue() == Math.abs(value)) {
                break;
            }
        }
        shortest = shortest.stripTrailingZeros();
        String digits = shortest.unscaledValue().toString();
        return (value < 0 ? "-" : "") + withPoint(digits, digits.length() - shortest.scale());
    }

    private static String withPoint(String digits, int point) {
        int length = digits.length();
        if (point > 21 || point < -5) {
            String fraction = length > 1 ? "." + digits.substring(1) : "";
            return digits.charAt(0) + fraction + (point < 1 ? "e-" : "e+") + Math.abs(point - 1);
        }
        if (point <= 0) {
            return "0." + "0".repeat(-point) + digits;
        }
        return point >= length
                ? digits + "0".repeat(point - length)
                : digits.substring(0, point) + "." + digits.substring(point);
    }
}
