// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.input;

import java.time.LocalDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.format.DateTimeParseException;
import java.time.format.ResolverStyle;
import java.time.temporal.ChronoField;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * Reads a column of dates with an optional time of day, such as {@code 2010-12-01T08:26}, {@code 01.12.2010 8:26} or {@code 1 Dec 2010}.
 * A date like {@code 01/12/2010} can have the day or the month first. It is read only if another date of the column shows the order.
 */
public final class TimeColumn {

    private static final List<String> CLEAR_DATES = List.of(
            "uuuu-M-d",
            "uuuu/M/d",
            "d.M.uuuu",
            "d MMM uuuu",
            "d MMMM uuuu",
            "d-MMM-uuuu",
            "MMM d[,] uuuu",
            "MMMM d[,] uuuu");
    private static final Pattern SLASHES = Pattern.compile("([0-9]{1,2})/([0-9]{1,2})/[0-9]{4}");
    private static final int MONTHS = 12;

    private final String column;
    private final List<DateTimeFormatter> forms = new ArrayList<>();

    /** Prepares to read a column of these rows. */
    public TimeColumn(List<CsvInput.Row> rows, String column) {
        this.column = column;
        CLEAR_DATES.forEach(this::accept);
        String order = orderOfSlashes(rows);
        if (order != null) {
            accept(order);
        }
    }

    /* The first date that can be read in only one way decides. A later one that contradicts it is refused. */
    private @Nullable String orderOfSlashes(List<CsvInput.Row> rows) {
        for (CsvInput.Row row : rows) {
            Matcher date = SLASHES.matcher(row.text(column));
            if (date.lookingAt() && Integer.parseInt(date.group(1)) > MONTHS) {
                return "d/M/uuuu";
            } else if (date.lookingAt() && Integer.parseInt(date.group(2)) > MONTHS) {
                return "M/d/uuuu";
            }
        }
        return null;
    }

    private void accept(String date) {
        forms.add(finish(begin(date)
                .optionalStart()
                .appendPattern("['T'][ ]H:mm[:ss]")
                .appendFraction(ChronoField.NANO_OF_SECOND, 0, 9, true)
                .appendPattern("['Z']")
                .optionalEnd()
                .parseDefaulting(ChronoField.HOUR_OF_DAY, 0)));
        forms.add(finish(begin(date).appendPattern(" h:mm[:ss] a")));
    }

    private static DateTimeFormatterBuilder begin(String date) {
        return new DateTimeFormatterBuilder().parseCaseInsensitive().appendPattern(date);
    }

    private static DateTimeFormatter finish(DateTimeFormatterBuilder form) {
        return form.toFormatter(Locale.US).withResolverStyle(ResolverStyle.STRICT);
    }

    /**
     * Returns the time in a row. A date alone means midnight. A time may end with {@code Z}, but have no other offset.
     *
     * @throws InputException if it is no time, or ambiguous
     */
    public LocalDateTime of(CsvInput.Row row) throws InputException {
        String text = row.text(column);
        for (DateTimeFormatter form : forms) {
            try {
                return LocalDateTime.parse(text, form);
            } catch (DateTimeParseException otherForm) {
                // The next form is tried, and the complaint below names the text.
            }
        }
        String shown = CsvInput.Row.shown(text);
        throw row.complaint(
                SLASHES.matcher(text).lookingAt()
                        ? column + " is ambiguous; the dates do not show whether the day or the month comes first: "
                                + shown + "; write it like 2010-12-01"
                        : column + " is not a time like 2010-12-01T08:26:00: " + shown);
    }
}
