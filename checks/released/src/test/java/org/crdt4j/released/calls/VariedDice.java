// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.stream.IntStream;

/**
 * The choices of a varied history. Each history prefers a few methods and values, so that related calls follow each other. Its times lie
 * on a grid that all limits share, or just beside it.
 */
final class VariedDice extends Dice {
    /** Matches the subjects whose objects do not grow. */
    static final String SINGLE_VALUES = "(?i).*(flag|register|counter)";

    private static final Duration GRID = Duration.ofMinutes(30);
    private static final List<Long> NANOS_BESIDE = List.of(1L, -1L, 1_000_000L, -1_000_000L, 123_456_789L);

    private final int[] favourites =
            IntStream.generate(() -> below(1 << 30)).limit(2L + below(5)).toArray();
    private final List<?> comparables = oneOf(Samples.COMPARABLE);
    private final List<?> samples;
    private final int stepsPerJump = oneOf(List.of(4, 12, 40));
    private final Duration lag = Duration.ofSeconds(oneIn(3) ? 20 : 0);
    private final boolean isLarge;
    private final Editable emptyRecord = oneIn(2) ? Job.EMPTY : Cart.EMPTY;
    private Instant onGrid = now;

    VariedDice(String subject, int seed) {
        super(subject, seed);
        isLarge = seed % 25 == 2 && !subject.matches(SINGLE_VALUES);
        samples = oneIn(2) || subject.matches("(?i).*(max|min)Register")
                ? comparables
                : oneIn(3) ? List.of() : oneOf(Samples.OTHERS);
    }

    @Override
    String setting() {
        return (isLarge ? "large" : "small") + (hasListeners() ? ", listeners" : "");
    }

    @Override
    boolean isVaried() {
        return true;
    }

    @Override
    int favourite(int bound) {
        return oneIn(3) ? below(bound) : favourites[below(favourites.length)] % bound;
    }

    @Override
    Editable emptyRecord() {
        return emptyRecord;
    }

    @Override
    int steps() {
        return isLarge ? 30 : 80;
    }

    @Override
    int initialCalls() {
        return isLarge ? 200 : 0;
    }

    @Override
    String key(int keys) {
        return isLarge && !oneIn(3) ? "k" + below(200) : super.key(keys);
    }

    @Override
    Object value() {
        if (isLarge) {
            return key(3);
        }
        return samples.isEmpty() ? super.value() : oneOf(samples);
    }

    @Override
    Object comparable() {
        return isLarge ? key(3) : oneOf(comparables);
    }

    @Override
    String piece() {
        return isLarge && oneIn(12) ? Prose.START.repeat(1 + below(30)) : super.piece();
    }

    @Override
    Instant time() {
        if (oneIn(10)) {
            return near(now.plus(Duration.ofMinutes(oneOf(List.of(1, 2, 5, 60)))));
        }
        return near(now.minus(GRID.multipliedBy(below(oneIn(6) ? 10 : 3))));
    }

    @Override
    Duration duration() {
        return oneIn(20) ? Duration.ZERO : limit();
    }

    /** Draws a positive time for a setting. */
    Duration limit() {
        return GRID.multipliedBy(1L + below(4));
    }

    @Override
    void advance() {
        if (oneIn(stepsPerJump)) {
            onGrid = onGrid.plus(oneIn(20) ? Duration.ofDays(30) : limit());
            now = near(onGrid);
        }
    }

    /** Returns the clock of a side. That of side 1 may be behind. */
    InstantSource clockOf(int side) {
        return side == 1 ? InstantSource.offset(this, lag.negated()) : this;
    }

    private Instant near(Instant time) {
        return oneIn(3) ? time.plusNanos(oneOf(NANOS_BESIDE)) : time;
    }
}
