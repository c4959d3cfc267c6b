// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** A replica whose clock is behind does not shorten the life of what its peers write. */
final class AgesUnderASlowClockTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration HOUR = Duration.ofHours(1);
    private static final Duration DAY = Duration.ofDays(1);

    private final Storage boardStorage = new InMemoryStorage();
    private final Storage euStorage = new InMemoryStorage();
    private Instant now = START;
    private Duration error = DAY.negated();
    private Replica board = openBoard();
    private Replica eu = builder("eu").storage(euStorage).open();

    private ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(() -> now)
                .ticker(() -> Duration.between(START, now).toNanos())
                .timeToLive("session/", HOUR);
    }

    private Replica openBoard() {
        return builder("board")
                .time(() -> now.plus(error))
                .storage(boardStorage)
                .open();
    }

    private void restartBoardWithARightClock() {
        board.close();
        error = Duration.ZERO;
        board = openBoard();
    }

    private void restartEu() {
        eu.close();
        eu = builder("eu").storage(euStorage).open();
    }

    private void assertNamesAfter(Duration time, Set<String> names) {
        now = now.plus(time);
        Talk.among(board, eu);
        board.expire();
        eu.expire();
        Talk.among(board, eu);
        assertEquals(names, eu.names());
        assertEquals(names, board.names());
    }

    /* The restarts leave only the recorded dates. */
    private void assertLivesForAnHour(String name) {
        assertNamesAfter(Duration.ZERO, Set.of(name));
        restartBoardWithARightClock();
        restartEu();
        assertNamesAfter(Duration.ofMinutes(55), Set.of(name));
        restartBoardWithARightClock();
        restartEu();
        assertNamesAfter(Duration.ofMinutes(12), Set.of());
    }

    @Test
    void restartWithARightClock_keepsTheObjectOfAPeer() {
        eu.map("session/ann").put("user", "ann");
        Talk.among(board, eu);
        restartBoardWithARightClock();
        assertLivesForAnHour("session/ann");
    }

    @Test
    void restartOfTheHealthyWriter_keepsItsObject() {
        eu.map("session/ann").put("user", "ann");
        Talk.among(board, eu);
        board.expire();
        Talk.among(board, eu);
        restartEu();
        assertLivesForAnHour("session/ann");
    }

    @Test
    void objectWithoutTimes_isKept_onceAReportHasShownTheClockOfThePeer() {
        now = now.plusSeconds(5);
        eu.set("session/ann").add("tea");
        eu.compaction().report();
        now = now.plusSeconds(5);
        Talk.among(board, eu);
        Talk.deliver(eu, board, eu.compaction().report().orElseThrow());
        restartBoardWithARightClock();
        assertLivesForAnHour("session/ann");
    }

    @Test
    void correctionWithoutARestart_letsTheReplicaRecordAgesAtOnce() {
        eu.map("session/ann").put("user", "ann");
        Talk.among(board, eu);
        board.expire();
        error = Duration.ZERO;
        restartBoardWithARightClock();
        now = now.plus(HOUR).plusSeconds(600);
        board.expire();
        assertEquals(Set.of(), board.names());
    }

    @Test
    void objectOfAFastPeerThatIsGone_getsItsAgeAfterAnHour() {
        error = DAY;
        board.map("session/ann").put("user", "ann");
        Talk.among(board, eu);
        now = now.plus(HOUR.dividedBy(2));
        eu.map("session/ann").put("seen", true);
        eu.expire();
        now = now.plus(HOUR.dividedBy(2));
        restartEu();
        now = now.plus(HOUR).plusSeconds(600);
        eu.expire();
        assertEquals(Set.of(), eu.names());
    }

    @Test
    void leaseOfAPeer_isNotShortened_alsoAtANewReplica() {
        eu.expiringMap("revoked").put("token", 1, HOUR);
        Talk.among(board, eu);
        now = now.plusSeconds(600);
        Replica us = builder("us").open();
        Talk.among(board, us);
        restartBoardWithARightClock();
        now = now.plusSeconds(2_900);
        Talk.among(board, eu, us);
        for (Replica each : new Replica[] {board, eu, us}) {
            assertEquals(Map.of("token", 1), each.expiringMap("revoked").snapshot());
        }
    }
}
