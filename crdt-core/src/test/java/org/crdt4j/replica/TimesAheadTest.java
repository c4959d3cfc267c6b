// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.log.CausalLog;
import org.crdt4j.log.Reservations;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A replica names a peer whose times are ahead. A call that such a time spoils throws, and the way out in its message works. */
final class TimesAheadTest {

    private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");
    private static final Duration YEAR = Duration.ofDays(365);

    private final CapturedLog log = new CapturedLog();
    private final InMemoryStorage storage = new InMemoryStorage();
    private Instant now = START;
    private Duration error = YEAR;
    private final Replica fast = builder("fast").time(() -> now.plus(error)).open();
    private final Replica eu = builder("eu").storage(storage).open();
    private final Replica us = builder("us").open();

    private ReplicaBuilder builder(String name) {
        return Replica.builder(name)
                .time(() -> now)
                .ticker(() -> Duration.between(START, now).toNanos());
    }

    @AfterEach
    void close() {
        log.close();
    }

    private void exchangeAndPass(int minutes) {
        Talk.among(fast, eu, us);
        now = now.plusSeconds(60L * minutes);
    }

    private List<String> warnings() {
        return log.with("the times of replica");
    }

    private static void assertHeldBack(String wayOut, Executable call) {
        LimitExceededException refusal = assertThrows(LimitExceededException.class, call);
        assertTrue(refusal.isAboutClocks() && refusal.getMessage().contains(wayOut), refusal::getMessage);
    }

    @Test
    void writerOfPushes_isLoggedOnceAnHour_andForgottenAnHourAfterItsLastOne() {
        for (int minute = 0; minute <= 60; minute += 10) {
            now = START.plusSeconds(60L * minute);
            eu.receive(Talk.push(fast, replica -> replica.register("title").assign("at " + now)));
            assertEquals(minute < 60 ? 1 : 2, warnings().size(), log::toString);
        }
        assertEquals(
                1,
                log.with("replica " + fast.id(), "'title' has the time " + START.plus(YEAR))
                        .size());

        now = now.plusSeconds(3_599);
        assertEquals(Map.of(fast.id(), YEAR), eu.parts().writersAhead());
        now = now.plusSeconds(1);
        assertEquals(Map.of(), eu.parts().writersAhead());
    }

    @Test
    void writerInAState_isNamed_andNotThePeerThatForwardsIt() {
        Replica relay = builder("relay").recentEventBytes(0).open();
        fast.map("prices").put("tea", 3);
        Talk.among(fast, relay);
        relay.map("prices").put("milk", 1);
        Talk.among(relay, eu);
        assertEquals(Map.of(fast.id(), YEAR), eu.parts().writersAhead());

        now = now.plusSeconds(3_600);
        relay.map("prices").put("milk", 2);
        Talk.among(relay, eu);
        assertEquals(Map.of(), eu.parts().writersAhead());
    }

    @Test
    void writerOfAnOperation_isNamed() {
        fast.operations("sold", OpPnCounter.type()).update(counter -> counter.increment(1));
        Talk.among(fast, eu);

        assertEquals(Set.of(fast.id()), eu.parts().writersAhead().keySet());
    }

    @Test
    void timeWithinMaxSkew_andAStoredTime_nameNoWriter() {
        error = Duration.ofSeconds(60);
        fast.register("title").assign("soon");
        Talk.among(fast, eu);
        assertEquals(List.of(), warnings());

        error = YEAR;
        fast.register("title").assign("next year");
        Talk.among(fast, eu);
        try (Replica restarted =
                builder("eu").storage(SimulatedSite.copy(storage)).open()) {
            assertEquals(
                    eu.register("title").value(), restarted.register("title").value());
            assertEquals(Map.of(), restarted.parts().writersAhead());
        }
    }

    @Test
    void ledgerThatCannotSettle_throws_untilItIsDeletedAndRestocked() {
        ReplicatedReservations tea = eu.reservations("tea");
        tea.restock(4);
        exchangeAndPass(1);
        fast.reservations("tea").reserve(1);
        error = Duration.ZERO;
        exchangeAndPass(60);
        assertEquals(List.of(), tea.compensations(now), "no compensation is held back yet");
        assertHeldBack("delete the ledger", () -> tea.settled(now));

        tea.reserve(2);
        us.reservations("tea").reserve(2);
        exchangeAndPass(60);
        assertHeldBack("compensations(HybridTimestamp.MAX)", () -> tea.compensations(now));

        assertEquals(1, tea.compensations(HybridTimestamp.MAX).size());
        long available = tea.available().longValueExact();
        tea.delete();
        tea.restock(available);
        exchangeAndPass(1);
        assertTrue(fast.reservations("tea").reserveIfAvailable(1, now).isPresent());
        us.reservations("tea").reserve(1);
        exchangeAndPass(1);
        assertEquals(2, tea.settled(now).size());
        assertEquals(1, tea.compensations(now).size());
    }

    @Test
    void logThatCannotSettle_throws_untilItsItemsAreAppendedAgain() {
        ReplicatedLog<String> audit = eu.causalLog("audit");
        audit.append("a");
        exchangeAndPass(1);
        fast.causalLog("audit").append("b");
        error = Duration.ZERO;
        exchangeAndPass(1);
        Instant beforeTheAnswer = now;
        us.causalLog("audit").append("c");
        exchangeAndPass(60);
        assertEquals(1, audit.settled(beforeTheAnswer).size(), "no post from before that time is held back");
        assertHeldBack("clear()", () -> audit.settled(now));

        List<String> items = audit.snapshot();
        audit.clear();
        items.forEach(audit::append);
        exchangeAndPass(1);
        fast.causalLog("audit").append("d");
        exchangeAndPass(1);
        assertEquals(
                List.of("a", "b", "c", "d"),
                us.causalLog("audit").settled(now).stream()
                        .map(post -> post.item())
                        .toList());
    }

    @Test
    void nestedLogAndLedger_throwToo_alsoInATransaction() {
        for (Replica writer : List.of(fast, eu)) {
            writer.mapOf("logs", CausalLog.<String>type()).update("cork", it -> it.append("post"));
            writer.mapOf("ledgers", Reservations.type()).update("cork", it -> it.reserve(1));
            writer.causalLog("audit").append("post");
            exchangeAndPass(1);
        }
        assertHeldBack(
                "clear()", () -> us.mapOf("logs", CausalLog.<String>type()).read("cork", it -> it.settled(now)));
        assertHeldBack(
                "restock", () -> us.mapOf("ledgers", Reservations.type()).read("cork", it -> it.compensations(now)));
        assertHeldBack("clear()", () -> us.update(tx -> tx.causalLog("audit").settled(now)));
    }

    @Test
    void putWithATime_afterAFutureRemoval_throws_untilTheKeyIsRemovedAgain() {
        ReplicatedMap<String, String> positions = eu.map("positions");
        positions.put("van", "depot", now);
        exchangeAndPass(1);
        fast.map("positions").remove("van");
        exchangeAndPass(1);
        Exception refusal = assertThrows(IllegalArgumentException.class, () -> positions.put("van", "road", now));
        assertTrue(refusal.getMessage().contains("remove the key once without a time"), refusal::getMessage);

        positions.remove("van");
        exchangeAndPass(1);
        positions.put("van", "road", now);
        exchangeAndPass(1);
        assertEquals(Map.of("van", "road"), fast.map("positions").snapshot());
    }
}
