// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static java.util.Map.entry;

import java.time.DateTimeException;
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
import java.util.Map;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.error.IncompatibleTypeException;
import org.jspecify.annotations.Nullable;

/** The values of {@code java.time}, except {@link Instant}, which is in {@link Scalars}. */
final class Times {

    private static final int NANOS_OF_SECOND = 1_000_000_000;

    static final Map<Class<?>, Integer> TAGS = Map.ofEntries(
            entry(LocalDate.class, Tag.LOCAL_DATE),
            entry(LocalTime.class, Tag.LOCAL_TIME),
            entry(LocalDateTime.class, Tag.LOCAL_DATE_TIME),
            entry(OffsetTime.class, Tag.OFFSET_TIME),
            entry(OffsetDateTime.class, Tag.OFFSET_DATE_TIME),
            entry(ZonedDateTime.class, Tag.ZONED_DATE_TIME),
            entry(Duration.class, Tag.DURATION),
            entry(Period.class, Tag.PERIOD),
            entry(Year.class, Tag.YEAR),
            entry(YearMonth.class, Tag.YEAR_MONTH),
            entry(MonthDay.class, Tag.MONTH_DAY),
            entry(Month.class, Tag.MONTH),
            entry(DayOfWeek.class, Tag.DAY_OF_WEEK),
            entry(ZoneOffset.class, Tag.ZONE_OFFSET),
            entry(ZoneId.class, Tag.ZONE_REGION));

    private Times() {}

    /** Returns the format of a tag, or null if its values are of another kind. */
    static @Nullable ValueFormat<?> formatOf(int tag) {
        return switch (tag) {
            case Tag.LOCAL_DATE ->
                LengthPrefixed.<LocalDate>scalar(
                        (value, out) -> out.writeZigzag(value.toEpochDay()),
                        in -> LocalDate.ofEpochDay(in.readZigzag()));
            case Tag.LOCAL_TIME -> LengthPrefixed.scalar(Times::writeTime, Times::readTime);
            case Tag.LOCAL_DATE_TIME ->
                LengthPrefixed.<LocalDateTime>scalar(
                        (value, out) -> writeInstant(value.toInstant(ZoneOffset.UTC), out),
                        in -> LocalDateTime.ofInstant(readInstant(in), ZoneOffset.UTC));
            case Tag.OFFSET_TIME ->
                LengthPrefixed.scalar(Times::writeOffsetTime, in -> OffsetTime.of(readTime(in), readOffset(in)));
            case Tag.OFFSET_DATE_TIME ->
                LengthPrefixed.scalar(
                        Times::writeOffsetDateTime, in -> OffsetDateTime.ofInstant(readInstant(in), readOffset(in)));
            case Tag.ZONED_DATE_TIME -> new LengthPrefixed<>(Times::writeZoned, Times::readZoned);
            case Tag.DURATION ->
                LengthPrefixed.scalar(
                        Times::writeDuration,
                        in -> Duration.ofSeconds(in.readZigzag(), in.readCount(NANOS_OF_SECOND - 1)));
            case Tag.PERIOD ->
                LengthPrefixed.scalar(
                        Times::writePeriod, in -> Period.of(in.readInteger(), in.readInteger(), in.readInteger()));
            case Tag.YEAR ->
                LengthPrefixed.<Year>scalar(
                        (value, out) -> out.writeZigzag(value.getValue()), in -> Year.of(in.readInteger()));
            case Tag.YEAR_MONTH ->
                LengthPrefixed.<YearMonth>scalar(
                        (value, out) -> {
                            out.writeZigzag(value.getYear());
                            out.write(value.getMonthValue());
                        },
                        in -> YearMonth.of(in.readInteger(), in.read()));
            case Tag.MONTH_DAY ->
                LengthPrefixed.<MonthDay>scalar(
                        (value, out) -> {
                            out.write(value.getMonthValue());
                            out.write(value.getDayOfMonth());
                        },
                        in -> MonthDay.of(in.read(), in.read()));
            case Tag.MONTH ->
                LengthPrefixed.<Month>scalar((value, out) -> out.write(value.getValue()), in -> Month.of(in.read()));
            case Tag.DAY_OF_WEEK ->
                LengthPrefixed.<DayOfWeek>scalar(
                        (value, out) -> out.write(value.getValue()), in -> DayOfWeek.of(in.read()));
            case Tag.ZONE_OFFSET -> LengthPrefixed.scalar(Times::writeOffset, Times::readOffset);
            case Tag.ZONE_REGION ->
                LengthPrefixed.<ZoneId>scalar((value, out) -> Text.write(value.getId(), out), Times::readRegion);
            default -> null;
        };
    }

    static void writeInstant(Instant value, ByteWriter out) {
        out.writeZigzag(value.getEpochSecond());
        out.writeVarint(value.getNano());
    }

    static Instant readInstant(ByteReader in) {
        long seconds = in.readZigzag();
        long nanos = in.readCount(NANOS_OF_SECOND - 1);
        try {
            return Instant.ofEpochSecond(seconds, nanos);
        } catch (DateTimeException beyond) {
            throw WireInput.corrupt("an instant beyond all time");
        }
    }

    private static void writeOffsetTime(OffsetTime value, ByteWriter out) {
        writeTime(value.toLocalTime(), out);
        writeOffset(value.getOffset(), out);
    }

    private static void writeOffsetDateTime(OffsetDateTime value, ByteWriter out) {
        writeInstant(value.toInstant(), out);
        writeOffset(value.getOffset(), out);
    }

    private static void writeDuration(Duration value, ByteWriter out) {
        out.writeZigzag(value.getSeconds());
        out.writeVarint(value.getNano());
    }

    private static void writePeriod(Period value, ByteWriter out) {
        out.writeZigzag(value.getYears());
        out.writeZigzag(value.getMonths());
        out.writeZigzag(value.getDays());
    }

    private static void writeTime(LocalTime value, ByteWriter out) {
        long nanos = value.toNanoOfDay();
        out.writeVarint(nanos / NANOS_OF_SECOND);
        out.writeVarint(nanos % NANOS_OF_SECOND);
    }

    private static LocalTime readTime(ByteReader in) {
        return LocalTime.ofSecondOfDay(in.readCount(86_399)).withNano((int) in.readCount(NANOS_OF_SECOND - 1));
    }

    private static void writeOffset(ZoneOffset value, ByteWriter out) {
        out.writeZigzag(value.getTotalSeconds());
    }

    private static ZoneOffset readOffset(ByteReader in) {
        return ZoneOffset.ofTotalSeconds(in.readInteger());
    }

    /* The instant and the zone are sufficient. The local time follows from the rules of the zone, which differ between versions of the Java
     * runtime when a country changes its clocks. Without it, the bytes are the same everywhere. */
    private static void writeZoned(ZonedDateTime value, ValueWriter out) {
        writeInstant(value.toInstant(), out.bytes());
        out.writePart(value.getZone());
    }

    private static ZonedDateTime readZoned(ValueReader in) {
        Instant instant = readInstant(in.bytes());
        if (in.readPart() instanceof ZoneId zone) {
            return ZonedDateTime.ofInstant(instant, zone);
        }
        throw WireInput.corrupt("a time zone was expected");
    }

    private static ZoneId readRegion(ByteReader in) {
        String id = Text.read(in);
        ZoneId zone;
        try {
            zone = ZoneId.of(id);
        } catch (DateTimeException unknown) {
            throw new IncompatibleTypeException("the time zone '" + UnusableValues.shorten(id)
                    + "', which this Java runtime does not know: update it");
        }
        if (zone instanceof ZoneOffset) {
            throw WireInput.corrupt("an offset in the place of a time zone");
        }
        return zone;
    }
}
