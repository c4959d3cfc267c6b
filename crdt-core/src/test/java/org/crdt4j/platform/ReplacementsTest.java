// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.stream.Stream;
import java.util.zip.CRC32C;
import java.util.zip.Checksum;
import org.junit.jupiter.api.Test;

/** The replacements give the results of the JDK. Those that run only on Android are called directly. */
final class ReplacementsTest {

    private static final long SEED = 26;

    private final Random random = new Random(SEED);

    @Test
    void theChecksumIsThatOfTheJdk() {
        Checksum own = new Crc32c();
        for (int length = 0; length < 300; length++) {
            byte[] bytes = new byte[length + 2];
            random.nextBytes(bytes);
            Checksum jdk = new CRC32C();
            own.reset();
            for (Checksum each : List.of(jdk, own)) {
                each.update(bytes[0]);
                each.update(bytes, 1, length);
            }
            assertEquals(jdk.getValue(), own.getValue(), "seed " + SEED);
        }
    }

    @Test
    void eightBytesAreOneNumberAsInTheJdk() {
        for (long number : random.longs(100).toArray()) {
            byte[] jdk = new byte[10];
            byte[] own = new byte[10];
            LittleEndian.set(jdk, 1, number);
            LittleEndian.setByBytes(own, 1, number);
            assertArrayEquals(jdk, own);
            assertEquals(number, LittleEndian.getByBytes(jdk, 1));
        }
    }

    @Test
    void rangesAreComparedAsByTheJdk() {
        for (int round = 0; round < 2_000; round++) {
            int[] one = random.ints(2 + random.nextInt(4), -1, 1).toArray();
            int[] other = random.ints(2 + random.nextInt(4), -1, 1).toArray();
            int end = one.length;
            int to = other.length;
            String given = Arrays.toString(one) + Arrays.toString(other);
            int mismatch = Arrays.mismatch(one, 1, end, other, 2, to);
            assertEquals(mismatch, ArrayComparison.search(one, 1, end, other, 2, to), given);
            assertEquals(mismatch, ArrayComparison.search(longs(one), 1, end, longs(other), 2, to), given);
            assertEquals(mismatch, ArrayComparison.search(bytes(one), 1, end, bytes(other), 2, to), given);
            assertEquals(mismatch < 0, ArrayComparison.equals(one, 1, end, other, 2, to), given);
            assertEquals(
                    Arrays.compareUnsigned(bytes(one), 1, end, bytes(other), 2, to),
                    ArrayComparison.compareUnsigned(bytes(one), 1, end, bytes(other), 2, to),
                    given);
            assertEquals(Arrays.compare(one, other), ArrayComparison.compare(one, other), given);
            assertEquals(
                    Arrays.compare(texts(one), texts(other)), ArrayComparison.compare(texts(one), texts(other)), given);
        }
    }

    private static long[] longs(int[] numbers) {
        return Arrays.stream(numbers).asLongStream().toArray();
    }

    private static String[] texts(int[] numbers) {
        return Arrays.stream(numbers).mapToObj(String::valueOf).toArray(String[]::new);
    }

    private static byte[] bytes(int[] numbers) {
        byte[] bytes = new byte[numbers.length];
        for (int index = 0; index < bytes.length; index++) {
            bytes[index] = (byte) numbers[index];
        }
        return bytes;
    }

    @Test
    void numbersAreNarrowedAndPrintedAsByTheJdk() {
        for (int bits = 0; bits <= 65; bits++) {
            BigInteger power = BigInteger.ONE.shiftLeft(bits);
            for (BigInteger each : List.of(power, power.subtract(BigInteger.ONE), power.negate(), power.not())) {
                assertEquals(outcome(each::longValueExact), outcome(() -> Exact.toLong(each)));
                assertEquals(outcome(each::intValueExact), outcome(() -> Exact.toInt(each)));
                assertEquals(outcome(each::shortValueExact), outcome(() -> Exact.toShort(each)));
                assertEquals(outcome(each::byteValueExact), outcome(() -> Exact.toByte(each)));
                assertEquals(HexFormat.of().toHexDigits(each.longValue()), Hex.of(each.longValue()));
            }
        }
    }

    private static Object outcome(Supplier<Object> narrowing) {
        try {
            return narrowing.get();
        } catch (ArithmeticException unfit) {
            return ArithmeticException.class;
        }
    }

    @Test
    void aStreamIsReadUpToALengthOrItsEnd() throws IOException {
        byte[] bytes = new byte[50_000];
        random.nextBytes(bytes);
        for (int most : List.of(0, 1, 8_192, 8_193, 50_000, 50_001, Integer.MAX_VALUE)) {
            var in = new ByteArrayInputStream(bytes);
            int length = Math.min(most, bytes.length);
            assertArrayEquals(Arrays.copyOf(bytes, length), InputStreams.readUpTo(in, most));
            assertEquals(bytes.length - length, in.available());
        }
    }

    @Test
    void aPrefixEndsAtTheFirstElementThatFails() {
        List<Integer> read = new ArrayList<>();
        Stream<Integer> numbers = Stream.iterate(0, number -> number + 1).peek(read::add);
        assertEquals(
                List.of(0, 1), Streams.prefix(numbers, number -> number != 2).toList());
        assertEquals(List.of(0, 1, 2), read);
        assertEquals(List.of(1), Streams.prefix(Stream.of(1), number -> true).toList());
    }

    @Test
    void theValueOfAClassMayNeedThatOfAnother() {
        AtomicReference<Function<Class<?>, List<Object>>> values = new AtomicReference<>();
        values.set(PerClass.inMap(
                type -> type == Object.class ? List.of() : List.of(values.get().apply(type.getSuperclass()))));
        assertSame(values.get().apply(Long.class).get(0), values.get().apply(Number.class));
    }

    @Test
    void aClockShowsTheExactTimeOfItsSource() {
        Instant time = Instant.ofEpochSecond(5, 7);
        assertEquals(time, Clocks.of(() -> time).instant());
        assertSame(Clocks.EPOCH, Clocks.of(Clocks.EPOCH));
    }

    @Test
    void theLogOfAJvmNamesTheCallerAndThatOfAndroidHasTheWholeText() {
        var target = java.util.logging.Logger.getLogger(getClass().getName());
        List<String> logged = new ArrayList<>();
        target.setUseParentHandlers(false);
        target.addHandler(new Handler() {
            @Override
            public void publish(LogRecord entry) {
                logged.add(entry.getLevel() + " " + entry.getMessage() + " in " + entry.getSourceClassName());
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        });
        Logger.named(target.getName()).log(Logger.Level.ERROR, "it's {0}");
        AndroidLogger.named(target.getName()).log(Logger.Level.WARNING, "space ''{0}''", "a");
        assertEquals(
                List.of(
                        "SEVERE it's {0} in " + target.getName(),
                        "WARNING space 'a' in " + AndroidLogger.class.getName()),
                logged);
    }
}
