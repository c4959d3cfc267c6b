// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.junit.jupiter.api.Test;

/** A clock that was wrong for a moment spoils nothing that is written later, and deletes nothing that was written before. */
final class AfterAWrongClockTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);
    private static final Duration MONTH = Duration.ofDays(30);

    private final Storage storage = new InMemoryStorage();
    private Instant now = START;
    private Duration error = Duration.ZERO;
    private Replica board = openBoard();
    private final Replica eu = builder("eu").open();

    private ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(() -> now)
                .ticker(() -> Duration.between(START, now).toNanos())
                .timeToLive("cart/", MONTH);
    }

    private Replica openBoard() {
        return builder("board").time(() -> now.plus(error)).storage(storage).open();
    }

    private void restartBoard(Duration newError) {
        board.close();
        error = newError;
        board = openBoard();
    }

    @Test
    void startWithASlowClock_writesNothing_andBringsNothingBack() {
        board.map("prices").put("tea", 3);
        Talk.among(board, eu);
        eu.map("prices").delete();
        VersionVector before = board.version();

        restartBoard(Duration.ofDays(-1));
        board.digest();
        assertEquals(before, board.version());
        Talk.among(board, eu);
        assertEquals(Map.of(), eu.map("prices").snapshot());
        assertEquals(Map.of(), board.map("prices").snapshot());
    }

    @Test
    void laterPostsAndMarks_getTrueTimes() {
        Replica us = builder("us").open();
        error = YEAR;
        board.causalLog("chat").append("fast");
        board.richText("page").append("two words");
        board.richText("page").mark(0, 3, "bold", true);
        Talk.among(board, eu, us);

        eu.richText("page").mark(4, 9, "colour", "red");
        eu.richText("page").mark(4, 9, "colour", "green");
        now = now.plusSeconds(60);
        us.richText("page").mark(4, 9, "colour", "blue");
        us.causalLog("chat").append("right");
        Talk.among(eu, us);

        assertEquals(List.of("fast", "right"), eu.causalLog("chat").snapshot());
        assertEquals(now, eu.causalLog("chat").entries().get(1).time().toInstant());
        assertTrue(eu.richText("page").passages().toString().contains("blue"));
    }

    private void removeAndCompactWithAFastClock() {
        eu.map("prices").put("tea", 1);
        Talk.among(board, eu);
        error = YEAR;
        board.map("prices").remove("tea");
        Talk.among(board, eu);
        board.compact(List.of(board.version(), eu.version()));
        eu.compact(List.of(board.version(), eu.version()));
    }

    @Test
    void putAfterACompaction_winsAgainstTheRemovalThatAPeerStillHas() {
        removeAndCompactWithAFastClock();
        error = Duration.ZERO;
        board.map("prices").put("tea", 2);
        Talk.exchange(board, eu);

        assertEquals(Map.of("tea", 2), eu.map("prices").snapshot());
    }

    @Test
    void putAfterACompactionAndARestart_arrivesWithTheDigests() {
        removeAndCompactWithAFastClock();
        board.checkpoint();
        restartBoard(Duration.ZERO);
        board.map("prices").put("tea", 2);
        Talk.exchange(board, eu);
        Talk.among(board, eu);

        assertEquals(Map.of("tea", 2), eu.map("prices").snapshot());
        assertEquals(Map.of("tea", 2), board.map("prices").snapshot());
    }

    @Test
    void leaseOfAFastClock_endsAcrossRestarts_onceItIsPutAgain() {
        error = YEAR;
        board.expiringMap("blocked").put("host", true, MONTH);
        error = Duration.ZERO;
        board.expiringMap("blocked").put("host", true, MONTH);
        for (int week = 0; week < 5; week++) {
            now = now.plus(Duration.ofDays(7));
            restartBoard(Duration.ZERO);
        }
        board.expire();

        assertEquals(Map.of(), board.expiringMap("blocked").snapshot());
    }

    @Test
    void writeUnderASlowClock_agesNoOlderObject() {
        board.counter("cart/ann").increment();
        restartBoard(YEAR.negated());
        board.counter("cart/bob").increment();
        restartBoard(Duration.ZERO);
        board.expire();

        assertEquals(1, board.counter("cart/ann").value());
    }

    @Test
    void objectOfAFastClock_expiresAcrossRestarts() {
        error = YEAR;
        board.counter("cart/ann").increment();
        restartBoard(Duration.ZERO);
        board.counter("cart/bob").increment();
        for (int week = 0; week < 6; week++) {
            restartBoard(Duration.ZERO);
            now = now.plus(Duration.ofDays(7));
            board.expire();
        }

        assertEquals(Set.of(), board.names());
    }

    @Test
    void startWithAFastClock_deletesOnlyWhatPeersConfirmToBeOld() {
        board.counter("cart/ann").increment();
        restartBoard(YEAR);
        board.parts().witnessClockBy(wall -> now.toEpochMilli());
        board.expire();
        assertEquals(1, board.counter("cart/ann").value());

        now = now.plus(MONTH).plus(Duration.ofDays(4));
        board.expire();
        assertEquals(Set.of(), board.names());
    }
}
