// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.time.Duration;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The {@link Corrections} that concern the times which a call passes. */
final class TimeCorrections {
    private static final String STATE_BASED =
            ".*(handle (map|register|lastWriterWinsSet)|(plain|column) LastWriterWins\\w+)";
    private static final String REFUSAL = "throws java.lang.IllegalArgumentException";

    /* This is maxSkew, less the lag of the second replica. */
    private static final Duration SURELY_ACCEPTED = Duration.ofSeconds(40);

    private static final String INSTANT = "\\d{4}-\\d\\d-\\d\\dT[\\d:.]+Z";
    private static final Pattern TIME = Pattern.compile("HybridTimestamp\\[(\\d+) as Long]|" + INSTANT);
    private static final Pattern PUT = Pattern.compile("put\\[([^;]+?), ([^;]+), (" + INSTANT + ")]");
    private static final Pattern COUNTER_OR_BYTES = Pattern.compile("(?<=\\dms\\+)\\d+|(?<=\")\\p{XDigit}{40,}(?=\")");

    private TimeCorrections() {}

    static boolean operationFromTheFutureIsRefused(Difference it) {
        Instant limit = Instant.parse(it.of(AnyCalls.CLOCK)).plus(SURELY_ACCEPTED);
        return it.subject().matches(".*handle Op(CausalLog|LastWriterWins\\w+)")
                && timesIn(it.of(AnyCalls.CALL)).anyMatch(limit::isBefore)
                && (it.aspect().equals(AnyCalls.VALUES)
                        ? it.is().equals(it.valuesBefore())
                        : Corrections.count(REFUSAL, it.is()) > Corrections.count(REFUSAL, it.was()));
    }

    /* The second replica lags, so it refused a time that the first one had accepted. Now it shows what the first one has. */
    static boolean writeOfPeerIsAccepted(Difference it) {
        Instant limit = Instant.parse(it.of(AnyCalls.CLOCK)).plus(SURELY_ACCEPTED);
        String sent = it.valuesBefore().split(" \\| ", -1)[0];
        return it.aspect().equals(AnyCalls.VALUES)
                && it.of(AnyCalls.CALL).equals("at 0; send")
                && it.of(AnyCalls.RESULT).equals("throws org.crdt4j.error.LimitExceededException")
                && it.steps().stream()
                        .flatMap(step -> timesIn(step.get(AnyCalls.CALL)))
                        .anyMatch(limit::isBefore)
                && it.is().equals(sent + " | " + sent);
    }

    /* Only the counters of times differ, as text or in saved bytes. */
    static boolean storedTimeHasMicroseconds(Difference it) {
        return it.subject().matches(STATE_BASED)
                && List.of(AnyCalls.RESULT, AnyCalls.CALLBACKS).contains(it.aspect())
                && it.steps().stream()
                        .flatMap(step -> timesIn(step.get(AnyCalls.CALL)))
                        .anyMatch(TimeCorrections::hasMicroseconds)
                && withoutCounters(it.is()).equals(withoutCounters(it.was()));
    }

    static boolean microsecondsDecide(Difference it) {
        return it.subject().matches(STATE_BASED)
                && it.aspect().equals(AnyCalls.VALUES)
                && (putWinsByItsMicroseconds(it) || writeLosesToMicroseconds(it));
    }

    /* The write has a whole millisecond, and had replaced one with a later time in that millisecond. */
    private static boolean writeLosesToMicroseconds(Difference it) {
        List<Instant> passed = timesIn(it.of(AnyCalls.CALL)).toList();
        return it.is().equals(it.valuesBefore())
                && it.steps().stream()
                        .flatMap(step -> timesIn(step.get(AnyCalls.CALL)))
                        .anyMatch(
                                time -> hasMicroseconds(time) && passed.contains(time.truncatedTo(ChronoUnit.MILLIS)));
    }

    /* The put had lost to a write that a replica made in the same millisecond. */
    private static boolean putWinsByItsMicroseconds(Difference it) {
        return PUT.matcher(it.of(AnyCalls.CALL)).results().anyMatch(put -> {
            Instant time = Instant.parse(put.group(3));
            String entry = put.group(1) + "=" + put.group(2);
            return hasMicroseconds(time)
                    && it.steps().stream()
                            .anyMatch(step ->
                                    Instant.parse(step.get(AnyCalls.CLOCK)).toEpochMilli() == time.toEpochMilli())
                    && Corrections.count(entry, it.is()) == Corrections.count(entry, it.was()) + 1;
        });
    }

    private static Stream<Instant> timesIn(String call) {
        return TIME.matcher(call)
                .results()
                .map(time -> time.group(1) == null
                        ? Instant.parse(time.group())
                        : Instant.ofEpochMilli(Long.parseLong(time.group(1)) >>> 16));
    }

    private static boolean hasMicroseconds(Instant time) {
        return time.truncatedTo(ChronoUnit.MICROS).isAfter(time.truncatedTo(ChronoUnit.MILLIS));
    }

    private static String withoutCounters(String outcome) {
        return COUNTER_OR_BYTES.matcher(outcome).replaceAll("");
    }
}
