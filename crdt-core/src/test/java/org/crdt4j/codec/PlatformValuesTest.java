// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.URI;
import java.time.DayOfWeek;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.Month;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Period;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.AbstractMap.SimpleEntry;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Currency;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalDouble;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;

/** Values of the Java platform that need no registration. */
final class PlatformValuesTest {

    private static final Codec CODEC = Codec.standard();

    private static byte[] encode(Object value) {
        return CODEC.encode(WireFormat.value(), value);
    }

    private static Object decode(byte[] message) {
        return CODEC.decode(WireFormat.value(), message);
    }

    private static void assertRoundTrip(Object value) {
        byte[] message = encode(value);
        assertEquals(value, decode(message));
        assertArrayEquals(message, encode(decode(message)));
        assertEquals(Set.of(value, 1), decode(encode(Set.of(value, 1))));
    }

    private static void assertBytes(String hex, Object value) {
        assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(encode(value)), () -> "" + value);
        assertRoundTrip(value);
    }

    /* stored data must remain readable: do not change these bytes */
    @Test
    void bytes_neverChange() {
        BitSet bits = new BitSet();
        bits.set(0);
        bits.set(9);
        LocalDateTime noon = LocalDateTime.of(1970, 1, 2, 12, 0, 0, 5);
        assertBytes("01 27 02 8001", LocalDate.of(1970, 3, 6));
        assertBytes("01 28 04 c0d102 05", LocalTime.of(12, 0, 0, 5));
        assertBytes("01 29 04 80e90f 05", noon);
        assertBytes("01 2a 06 c0d102 05 a038", OffsetTime.of(LocalTime.of(12, 0, 0, 5), ZoneOffset.ofHours(1)));
        assertBytes("01 2b 06 e0b00f 05 a038", OffsetDateTime.of(noon, ZoneOffset.ofHours(1)));
        assertBytes(
                "01 2c 13 e0b00f 05 35 0d 8c 4575726f70652f5061726973",
                ZonedDateTime.of(noon, ZoneId.of("Europe/Paris")));
        assertBytes("01 2d 02 03 05", Duration.ofSeconds(-2, 5));
        assertBytes("01 2e 03 02 03 04", Period.of(1, -2, 2));
        assertBytes("01 2f 02 d41f", Year.of(2026));
        assertBytes("01 30 03 d41f 0c", YearMonth.of(2026, 12));
        assertBytes("01 31 02 02 1d", MonthDay.of(2, 29));
        assertBytes("01 32 01 02", Month.FEBRUARY);
        assertBytes("01 33 01 07", DayOfWeek.SUNDAY);
        assertBytes("01 34 02 a038", ZoneOffset.ofHours(1));
        assertBytes("01 35 04 83 555443", ZoneId.of("UTC"));
        assertBytes("01 36 05 84 613a2f62", URI.create("a:/b"));
        assertBytes("01 37 04 83 455552", Currency.getInstance("EUR"));
        assertBytes("01 38 06 85 64652d4154", Locale.forLanguageTag("de-AT"));
        assertBytes("01 22 02 0102", bits);
        assertBytes("01 23 04 81 61 05 02", Map.entry("a", 1));
        assertBytes("01 24 00", OptionalInt.empty());
        assertBytes("01 24 01 02", OptionalInt.of(1));
        assertBytes("01 25 01 01", OptionalLong.of(-1));
        assertBytes("01 26 08 3ff0000000000000", OptionalDouble.of(1));
    }

    @Test
    void arrays_haveBytesThatNeverChange() {
        Map<Object, String> arrays = new HashMap<>();
        arrays.put(new boolean[] {true, false}, "01 1b 02 0100");
        arrays.put(new short[] {1, -1}, "01 1c 04 0001 ffff");
        arrays.put(new int[] {1}, "01 1d 04 00000001");
        arrays.put(new long[] {1}, "01 1e 08 0000000000000001");
        arrays.put(new float[] {1}, "01 1f 04 3f800000");
        arrays.put(new double[] {1}, "01 20 08 3ff0000000000000");
        arrays.put(new char[] {'a'}, "01 21 02 0061");
        arrays.put(new String[] {"a", null}, "01 1a 06 01 0c 02 81 61 00");
        arrays.put(new Object[] {1}, "01 1a 05 01 00 01 05 02");
        arrays.put(new int[][] {{}, {1}}, "01 1a 0b 01 1d 02 1d 00 1d 04 00000001");
        arrays.put(new String[][] {{"a"}}, "01 1a 0a 02 0c 01 1a 05 01 0c 01 81 61");
        arrays.forEach((array, hex) -> {
            assertEquals(hex.replace(" ", ""), HexFormat.of().formatHex(encode(array)));
            Object decoded = decode(encode(array));
            assertEquals(array.getClass(), decoded.getClass());
            assertTrue(Arrays.deepEquals(new Object[] {array}, new Object[] {decoded}), hex);
            assertThrows(IllegalArgumentException.class, () -> encode(Set.of(array)));
        });
    }

    @Test
    void extremes_comeBackEqual() {
        List.<Object>of(
                        LocalDate.MIN,
                        LocalDate.MAX,
                        LocalTime.MIN,
                        LocalTime.MAX,
                        LocalDateTime.MIN,
                        LocalDateTime.MAX,
                        OffsetTime.MIN,
                        OffsetTime.MAX,
                        OffsetDateTime.MIN,
                        OffsetDateTime.MAX,
                        Duration.ofSeconds(Long.MIN_VALUE),
                        Duration.ofSeconds(Long.MAX_VALUE, 999_999_999),
                        Period.of(Integer.MIN_VALUE, Integer.MAX_VALUE, 0),
                        Year.of(Year.MIN_VALUE),
                        YearMonth.of(Year.MAX_VALUE, 12),
                        ZoneOffset.MAX,
                        ZoneOffset.MIN,
                        ZoneOffset.UTC,
                        new BitSet(),
                        OptionalLong.of(Long.MIN_VALUE),
                        OptionalDouble.of(Double.NaN),
                        Locale.ROOT,
                        Locale.forLanguageTag("zh-Hant-TW-u-ca-chinese"),
                        Locale.of("ja", "JP", "JP"),
                        Locale.of("xx", "YY", "a variant_of no tag"),
                        new SimpleEntry<>("a", null),
                        URI.create(""),
                        URI.create("http://user@[::1]:80/a%20b?c#d"))
                .forEach(PlatformValuesTest::assertRoundTrip);
    }

    @Provide
    Arbitrary<ZonedDateTime> zonedTimes() {
        Arbitrary<ZoneId> zones = Arbitraries.of(
                        ZoneId.getAvailableZoneIds().stream().sorted().toList())
                .map(ZoneId::of);
        Arbitrary<Instant> times =
                Arbitraries.longs().between(-10_000_000_000L, 10_000_000_000L).map(Instant::ofEpochSecond);
        return Combinators.combine(times, zones).as(ZonedDateTime::ofInstant);
    }

    @Property
    void zonedTimes_comeBackEqual_alsoWhereClocksAreSetBack(@ForAll("zonedTimes") ZonedDateTime time) {
        assertRoundTrip(time);
        assertRoundTrip(time.toOffsetDateTime());
        assertRoundTrip(time.withLaterOffsetAtOverlap());
        assertRoundTrip(time.withEarlierOffsetAtOverlap());
    }

    @Test
    void urisThatAreEqual_areOneKey() {
        URI one = URI.create("HTTP://Me@Example.COM/a%c3%bc");
        URI other = URI.create("http://Me@example.com/a%C3%BC");
        assertEquals(one, other);
        assertArrayEquals(encode(Set.of(one)), encode(Set.of(other)));
        assertArrayEquals(encode(Map.of(List.of(one), 1)), encode(Map.of(List.of(other), 1)));
        assertEquals("HTTP://Me@Example.COM/a%c3%bc", decode(encode(one)).toString());
    }

    @Test
    void whatThisRuntimeDoesNotKnow_isIncompatible_notCorrupt() {
        assertThrows(IncompatibleTypeException.class, () -> decode(Crafted.octets(Tag.ZONE_REGION, 3, 0x82, 'X', 'x')));
        assertThrows(IncompatibleTypeException.class, () -> decode(Crafted.octets(Tag.CURRENCY, 3, 0x82, 'X', 'x')));
    }

    @Test
    void valuesThatDoNotExist_areCorrupt() {
        int[][] messages = {
            {Tag.LOCAL_TIME, 4, 0x80, 0xa3, 0x05, 0},
            {Tag.MONTH, 1, 13},
            {Tag.MONTH, 2, 1, 1},
            {Tag.MONTH, 0},
            {Tag.MONTH_DAY, 2, 2, 30},
            {Tag.DAY_OF_WEEK, 1, 0},
            {Tag.ZONE_OFFSET, 3, 0xff, 0xff, 0x7f},
            {Tag.ZONE_REGION, 2, 0x81, 'Z'},
            {Tag.ZONED_DATE_TIME, 3, 0, 0, Tag.TRUE},
            {Tag.URI, 2, 0x81, ' '},
            {Tag.BITS, 2, 1, 0},
            {Tag.INTEGERS, 3, 0, 0, 1},
            {Tag.BOOLEANS, 1, 2},
            {Tag.OBJECTS, 3, 0, 0, 0},
            {Tag.OBJECTS, 4, 1, Tag.TEXT, 1, Tag.TRUE},
            {Tag.SET, 1, Tag.INTEGERS, 0},
            {Tag.ENTRY, 1, 0},
        };
        for (int[] message : messages) {
            assertThrows(
                    CorruptDataException.class, () -> decode(Crafted.octets(message)), () -> Arrays.toString(message));
        }
    }
}
