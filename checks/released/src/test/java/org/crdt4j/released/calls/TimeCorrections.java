// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.time.Instant;
import java.time.temporal.ChronoField;
import java.util.List;
import java.util.Map;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@link Corrections} that concern the times which a call passes. A time is the number of a hybrid timestamp here. */
final class TimeCorrections {
    private static final String LAST_WRITER_WINS = ".*(handle (map|register)|[lL]astWriterWins\\w+)";
    private static final String TIME = "HybridTimestamp\\[\\d+ as Long]|\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z";
    private static final Pattern WRITE = Pattern.compile("(put|assign|add|remove)\\[([^;]*), (" + TIME + ")]");

    /* An operation shows its given time, and then the times of the writes that it has seen. */
    private static final Pattern STANDING =
            Pattern.compile("(?<=Standing\\[EventTime\\[HybridTimestamp\\[)(\\d+)( as Long], true], \\{[^}]*)");

    private static final int COUNTER_BITS = 16;
    private static final int COUNTS_PER_MICROSECOND = 64;

    private TimeCorrections() {}

    /** The write had lost to one of its time. An operation names such a write as earlier, also where it had won. */
    static boolean writeReplacesOneOfItsTime(Difference it) {
        if (!it.subject().matches(LAST_WRITER_WINS)) {
            return false;
        } else if (it.aspect().equals(AnyCalls.RESULT)) {
            return it.is().equals(withEqualTimesAsEarlier(it.was()));
        }
        int other = 1 - it.side();
        return it.aspect().equals(AnyCalls.VALUES)
                && Difference.at(other, it.is()).equals(Difference.at(other, it.was()))
                && writesIn(it.of(AnyCalls.CALL))
                        .anyMatch(write -> repeatsATime(write, it.steps())
                                && isShown(write, Difference.at(it.side(), it.is()))
                                && !isShown(write, Difference.at(it.side(), it.was())));
    }

    static boolean operationHasMicroseconds(Difference it) {
        String exact = STANDING.matcher(it.was()).replaceAll(standing -> {
            long rounded = Long.parseLong(standing.group(1));
            long given = writesIn(it.of(AnyCalls.CALL))
                    .map(TimeCorrections::timeOf)
                    .filter(time -> time >>> COUNTER_BITS == rounded >>> COUNTER_BITS)
                    .findFirst()
                    .orElse(rounded);
            return given + Matcher.quoteReplacement(standing.group(2));
        });
        return it.aspect().equals(AnyCalls.RESULT)
                && !exact.equals(it.was())
                && it.is().equals(withEqualTimesAsEarlier(exact));
    }

    private static String withEqualTimesAsEarlier(String operations) {
        return STANDING.matcher(operations).replaceAll(standing -> {
            long time = Long.parseLong(standing.group(1));
            String equal = "=%dms\\+%d\\b".formatted(time >>> COUNTER_BITS, time % (1 << COUNTER_BITS));
            return Matcher.quoteReplacement(standing.group().replaceAll(equal, "=0ms+0"));
        });
    }

    /* The other write has passed that time too, or has taken it from the clock. */
    private static boolean repeatsATime(MatchResult write, List<Map<String, String>> steps) {
        long time = timeOf(write);
        long passed = steps.stream()
                .flatMap(step -> writesIn(step.get(AnyCalls.CALL)))
                .filter(each -> timeOf(each) == time)
                .count();
        return passed > 1
                || steps.stream()
                        .anyMatch(
                                step -> Instant.parse(step.get(AnyCalls.CLOCK)).toEpochMilli() << COUNTER_BITS == time);
    }

    private static boolean isShown(MatchResult write, String value) {
        return switch (write.group(1)) {
            case "put" -> value.contains(write.group(2).replaceFirst(", ", "="));
            case "assign" -> value.equals("some " + write.group(2));
            case "add" -> value.contains(write.group(2));
            default -> value.startsWith("{") && !value.matches("(?s).*(\\{|, )" + Pattern.quote(write.group(2)) + ".*");
        };
    }

    private static Stream<MatchResult> writesIn(String call) {
        return WRITE.matcher(call).results();
    }

    private static long timeOf(MatchResult write) {
        String time = write.group(3);
        if (time.startsWith("Hybrid")) {
            return Long.parseLong(time.replaceAll("\\D", ""));
        }
        Instant instant = Instant.parse(time);
        long microseconds = instant.get(ChronoField.MICRO_OF_SECOND) % 1_000;
        return (instant.toEpochMilli() << COUNTER_BITS) + microseconds * COUNTS_PER_MICROSECOND;
    }
}
