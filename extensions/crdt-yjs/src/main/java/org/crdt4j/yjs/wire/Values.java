// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.wire;

import static org.crdt4j.yjs.wire.ByteInput.corrupt;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The Java representation of JavaScript values: null, {@link #UNDEFINED}, {@code Boolean}, {@code Integer} for whole numbers of 32 bits,
 * {@code Double} for others, {@code BigInteger} for a bigint, {@code String}, {@code byte[]}, and immutable {@code List} and {@code Map}.
 */
public final class Values {

    /** JavaScript's undefined; applications get null instead. */
    public static final Object UNDEFINED = new Object() {
        @Override
        public String toString() {
            return "undefined";
        }
    };

    /** The greatest nesting depth of lists and maps. */
    public static final int DEPTH = 64;

    private static final long MAX_EXACT = 1L << 53;

    private Values() {}

    /**
     * Converts an application's value to this representation, as a deep copy.
     *
     * @throws IllegalArgumentException if JavaScript has no such value
     */
    public static @Nullable Object of(@Nullable Object value) {
        return of(value, 0, false);
    }

    /**
     * Does the same for values that version 1 of the format stores as JSON: attributes of a text, and embedded values.
     *
     * @throws IllegalArgumentException if JSON has no such value
     */
    public static @Nullable Object ofJson(@Nullable Object value) {
        return of(value, 0, true);
    }

    private static @Nullable Object of(@Nullable Object value, int depth, boolean json) {
        if (depth > DEPTH) {
            throw new IllegalArgumentException("a value with more than " + DEPTH + " levels");
        }
        if (value == null || value instanceof Boolean || value instanceof Integer) {
            return value;
        }
        if (value instanceof CharSequence || value instanceof Character) {
            return value.toString();
        }
        if (value instanceof List<?> list) {
            List<@Nullable Object> copy = new ArrayList<>(list.size());
            for (Object element : list) {
                copy.add(of(element, depth + 1, json));
            }
            return Collections.unmodifiableList(copy);
        }
        if (value instanceof Map<?, ?> map) {
            Map<String, @Nullable Object> copy = new LinkedHashMap<>();
            map.forEach((key, content) -> {
                if (!(key instanceof String name)) {
                    throw new IllegalArgumentException("the keys of a map must be strings: " + key);
                }
                copy.put(name, of(content, depth + 1, json));
            });
            return Collections.unmodifiableMap(copy);
        }
        if (value instanceof Number number) {
            return number(number, json);
        }
        if (value instanceof byte[] octets && !json) {
            return octets.clone();
        }
        throw new IllegalArgumentException("a " + value.getClass().getName()
                + ": use null, booleans, numbers, strings, lists, maps with strings as keys"
                + (json ? "" : " or byte arrays"));
    }

    private static Object number(Number number, boolean json) {
        if (number instanceof BigInteger large && !json) {
            if (large.bitLength() > 63) {
                throw new IllegalArgumentException(number + " has more than 64 bits");
            }
            return large;
        }
        if (number instanceof Long || number instanceof Short || number instanceof Byte) {
            long whole = number.longValue();
            if (Math.abs(whole) > MAX_EXACT || whole == Long.MIN_VALUE) {
                throw new IllegalArgumentException(number + " is not exact in JavaScript, which has 53 bits: use"
                        + " a BigInteger for a bigint, or a string");
            }
            return plain((double) whole);
        }
        if (number instanceof Double || number instanceof Float) {
            double value = number.doubleValue();
            if (json && !Double.isFinite(value)) {
                throw new IllegalArgumentException(number + " is not a number in JSON");
            }
            return plain(value);
        }
        throw new IllegalArgumentException(
                "unsupported class of number: " + number.getClass().getName());
    }

    /** Returns the canonical form of a number. */
    static Object plain(double value) {
        boolean isWhole = value == (int) value && !(value == 0 && 1 / value < 0);
        return isWhole ? (Object) (int) value : (Object) value;
    }

    /** Returns whether two values are equal for applications. */
    public static boolean same(@Nullable Object one, @Nullable Object other) {
        if (Objects.equals(one, other)) {
            return true;
        }
        if (one instanceof byte[] left && other instanceof byte[] right) {
            return Arrays.equals(left, right);
        }
        if (one instanceof List<?> left && other instanceof List<?> right) {
            return left.size() == right.size()
                    && IntStream.range(0, left.size()).allMatch(i -> same(left.get(i), right.get(i)));
        }
        if (one instanceof Map<?, ?> left && other instanceof Map<?, ?> right) {
            return left.keySet().equals(right.keySet())
                    && left.keySet().stream().allMatch(key -> same(left.get(key), right.get(key)));
        }
        return false;
    }

    /** Converts a value for applications: undefined becomes null. */
    public static @Nullable Object shown(@Nullable Object value) {
        if (value == UNDEFINED) {
            return null;
        }
        if (value instanceof byte[] octets) {
            return octets.clone();
        }
        if (value instanceof List<?> list && list.stream().anyMatch(Values::isShownOtherwise)) {
            List<@Nullable Object> shown = new ArrayList<>(list.size());
            list.forEach(element -> shown.add(shown(element)));
            return Collections.unmodifiableList(shown);
        }
        if (value instanceof Map<?, ?> map && map.values().stream().anyMatch(Values::isShownOtherwise)) {
            Map<String, @Nullable Object> shown = new LinkedHashMap<>();
            map.forEach((key, content) -> shown.put((String) key, shown(content)));
            return Collections.unmodifiableMap(shown);
        }
        return value;
    }

    private static boolean isShownOtherwise(@Nullable Object value) {
        return value == UNDEFINED || value instanceof byte[] || value instanceof List || value instanceof Map;
    }

    static void write(@Nullable Object value, ByteOutput out) {
        if (value == null) {
            out.octet(126);
        } else if (value == UNDEFINED) {
            out.octet(127);
        } else if (value instanceof String text) {
            out.octet(119).string(text);
        } else if (value instanceof Integer whole && whole != Integer.MIN_VALUE) {
            out.octet(125).signed(Math.abs((long) whole), whole < 0);
        } else if (value instanceof BigInteger large) {
            out.octet(122).big(large.longValue(), 8);
        } else if (value instanceof Number number) {
            writeNumber(number.doubleValue(), out);
        } else if (value instanceof Boolean truth) {
            out.octet(truth ? 120 : 121);
        } else if (value instanceof byte[] octets) {
            out.octet(116).octets(octets);
        } else if (value instanceof List<?> list) {
            out.octet(117).number(list.size());
            list.forEach(element -> write(element, out));
        } else if (value instanceof Map<?, ?> map) {
            out.octet(118).number(map.size());
            map.forEach((key, content) -> write(content, out.string((String) key)));
        } else {
            throw new IllegalStateException("a value of " + value.getClass());
        }
    }

    private static void writeNumber(double value, ByteOutput out) {
        if (value == Math.rint(value) && Math.abs(value) <= Integer.MAX_VALUE) {
            out.octet(125).signed((long) Math.abs(value), value < 0 || (value == 0 && 1 / value < 0));
        } else if ((float) value == value) {
            out.octet(124).big(Float.floatToIntBits((float) value), 4);
        } else {
            out.octet(123).big(Double.doubleToLongBits(value), 8);
        }
    }

    /** Reads a value. */
    public static @Nullable Object read(ByteInput in) {
        return read(in, 0);
    }

    private static @Nullable Object read(ByteInput in, int depth) {
        if (depth > DEPTH) {
            throw corrupt("a value with more than " + DEPTH + " levels");
        }
        int kind = in.octet();
        return switch (kind) {
            case 127 -> UNDEFINED;
            case 126 -> null;
            case 125 -> {
                long value = in.signed();
                yield plain(value == 0 && in.isNegative() ? -0.0 : value);
            }
            case 124 -> plain(Float.intBitsToFloat((int) in.big(4)));
            case 123 -> plain(Double.longBitsToDouble(in.big(8)));
            case 122 -> BigInteger.valueOf(in.big(8));
            case 121 -> false;
            case 120 -> true;
            case 119 -> in.string();
            case 118 -> readMap(in, depth);
            case 117 -> readList(in, depth);
            case 116 -> in.octets();
            default -> throw corrupt("unknown kind of value " + kind);
        };
    }

    private static Map<String, @Nullable Object> readMap(ByteInput in, int depth) {
        Map<String, @Nullable Object> map = new LinkedHashMap<>();
        for (int left = in.size(); left > 0; left--) {
            String key = in.string();
            map.put(key, read(in, depth + 1));
        }
        return Collections.unmodifiableMap(map);
    }

    private static List<@Nullable Object> readList(ByteInput in, int depth) {
        int size = in.size();
        List<@Nullable Object> list = new ArrayList<>(Math.min(size, 1024));
        for (int i = 0; i < size; i++) {
            list.add(read(in, depth + 1));
        }
        return Collections.unmodifiableList(list);
    }
}
