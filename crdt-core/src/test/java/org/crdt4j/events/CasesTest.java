// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.DAY;
import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.crdt4j.events.Replicas.storedKeys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Test;

final class CasesTest {
    private final Replicas world = new Replicas();
    private final Cases<Integer> cases = at(world.a);
    private final List<String> acted = new ArrayList<>();
    private final Action<Object> outbox = (key, subject) -> acted.add(key);

    private static Cases<Integer> at(ReplicaObjects objects) {
        return Cases.of(objects, "pay", LATENESS, DAY);
    }

    private void decide(String id) {
        cases.confirm(id, "bank", world.now);
        cases.open(id, 5, Set.of("bank"), world.now);
    }

    /** The replicas do their upkeep at the same moment, so none hears of another's until all are done. */
    private void round(Duration pause, Replica... running) {
        world.sync();
        world.pass(pause);
        for (Replica replica : running) {
            at(replica).upkeep(outbox);
        }
    }

    @Test
    void calmCluster_actsOnce_whateverThePeriod() {
        round(HOUR, world.a, world.b, world.c);
        List<String> expected = new ArrayList<>();
        for (int id = 0; id < 12; id++) {
            decide("p" + id);
            expected.add("pay/p" + id + "/confirmed");
            round(Duration.ofSeconds(1L << id), world.a, world.b, world.c);
        }
        assertEquals(expected, acted);
        world.sync();
        var version = world.b.version();
        round(HOUR, world.a, world.b, world.c);
        world.sync();
        assertEquals(version, world.b.version());
    }

    @Test
    void caseThatTheActingReplicaHasJustMissed_isNotTakenOver() {
        cases.upkeep(outbox);
        decide("p");
        round(Duration.ofMillis(5), world.b);
        round(Duration.ofMillis(5), world.c);
        round(HOUR, world.a, world.b, world.c);
        round(HOUR, world.a, world.b, world.c);
        assertEquals(List.of("pay/p/confirmed"), acted);
    }

    @Test
    void processWithANewIdentityForEachUpkeep_takesOver() {
        cases.upkeep(outbox);
        decide("p");
        for (int run = 0; run < 10; run++) {
            try (Replica process = world.open(10 + run)) {
                Replicas.send(world.a, process);
                round(Duration.ofMinutes(1), process);
                Replicas.send(process, world.a);
            }
        }
        assertEquals(List.of("pay/p/confirmed"), acted);
    }

    @Test
    void actionOfADeadReplica_isTakenOverByOne() {
        cases.upkeep(outbox);
        decide("a/b");
        for (int step = 0; step < 30; step++) {
            round(Duration.ofSeconds(10), world.b, world.c);
            assertEquals(step < 6 ? List.of() : List.of("pay/a%2Fb/confirmed"), acted);
        }
    }

    @Test
    void replicaWhoseActionsAlwaysFail_isReplaced() {
        decide("p");
        for (int step = 0; step < 3; step++) {
            cases.upkeep((key, payment) -> {
                throw new IllegalStateException("no database");
            });
            round(Duration.ofMinutes(1), world.b);
        }
        assertEquals(List.of("pay/p/confirmed"), acted);
    }

    @Test
    void failingAction_holdsUpNoOther_andIsNeverDropped() {
        decide("bad");
        decide("good");
        cases.open("pending", 1, Set.of("bank", "fraud"), START);
        cases.confirm("pending", "fraud", START);
        cases.confirm("unknown", "bank", START);
        for (int year = 0; year < 2; year++) {
            cases.upkeep((key, payment) -> {
                assertEquals("good", payment.id());
                world.a.counter("shipped").increment(); // this would be refused under the lock
            });
            world.pass(Duration.ofDays(365));
        }
        assertEquals(1, world.a.counter("shipped").value());
        assertEquals(1, cases.dueActions());
        assertEquals(
                List.of(new Cases.Case<>("pending", 1, START, Cases.Status.PENDING, Set.of("bank"), Set.of())),
                cases.overdue(DAY));
        assertEquals(Set.of("", "bad", "pending"), storedKeys(world.a, "pay"));
        assertEquals(Arrival.TOO_LATE, cases.open("good", 5, Set.of("bank"), START));
        cases.upkeep(outbox);
        assertEquals(List.of("pay/bad/confirmed"), acted);
    }

    @Test
    void rejectionDuringTheAction_getsAnActionOfItsOwn() {
        decide("p");
        cases.upkeep((key, payment) -> {
            acted.add(key);
            cases.reject("p", "fraud", START);
        });
        cases.upkeep(outbox);
        cases.upkeep(outbox);
        assertEquals(List.of("pay/p/confirmed", "pay/p/rejected"), acted);
    }

    @Test
    void overlappingUpkeepsOfTwoHandles_runEachActionOnce() {
        decide("p");
        decide("q");
        cases.upkeep((key, payment) -> {
            acted.add(key);
            at(world.a).upkeep(outbox);
        });
        assertEquals(List.of("pay/p/confirmed", "pay/q/confirmed"), acted);
    }

    @Test
    void caseWithoutServices_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> cases.open("p", 5, Set.of(), START));
        assertEquals(Set.of(), world.a.names());
    }

    @Test
    void interruptedAction_endsTheUpkeep() {
        decide("p");
        decide("q");
        cases.upkeep((key, payment) -> {
            acted.add(key);
            throw new InterruptedException();
        });
        assertTrue(Thread.interrupted());
        assertEquals(1, acted.size());
        assertEquals(2, cases.dueActions());
    }

    @Test
    void upkeepInATransaction_runsNoAction() {
        cases.upkeep(outbox);
        decide("p");
        assertThrows(IllegalStateException.class, () -> world.a.update(tx -> at(tx).upkeep(outbox)));
        assertThrows(IllegalStateException.class, () -> world.a.update(tx -> cases.upkeep(outbox)));
        assertEquals(List.of(), acted);
    }

    @Test
    void answer_countsHoweverLate_unlessItsCaseIsLongGone() {
        cases.open("p", 5, Set.of("bank"), START);
        world.pass(HOUR.multipliedBy(5));
        assertEquals(Arrival.NEW, at(world.b).confirm("p", "bank", START)); // b lacks the case
        world.sync();
        cases.upkeep(outbox);
        cases.open("q", 5, Set.of("bank"), world.now);
        world.pass(DAY.multipliedBy(30));
        assertEquals(Arrival.NEW, cases.confirm("q", "bank", START));
        assertEquals(Arrival.NEW, cases.reject("p", "bank", START));
        assertEquals(Arrival.TOO_LATE, cases.confirm("unknown", "bank", START));
        assertEquals(Arrival.TOO_FAR_AHEAD, cases.reject("q", "bank", world.ago(-61)));
        cases.upkeep(outbox);
        assertEquals(List.of("pay/p/confirmed", "pay/p/rejected", "pay/q/confirmed"), acted);
        assertEquals(new RefusedEvents(1, 1), at(world.a).refused());
        assertEquals(new RefusedEvents(0, 0), at(world.b).refused());
    }

    @Test
    void timeout_waitsForPeersAndForTheQueue() {
        cases.open("p", 5, Set.of("bank"), START);
        decide("paid");
        Instant end = START.plus(HOUR.multipliedBy(3)).plusSeconds(60);
        world.now = end;
        assertEquals(List.of(), cases.rejectOverdue(HOUR.multipliedBy(2), Instant.MAX));
        world.pass(DAY);
        assertEquals(List.of(), cases.rejectOverdue(HOUR.multipliedBy(2), end));
        assertEquals(List.of(), cases.rejectOverdue(HOUR.multipliedBy(2), Instant.MIN));
        assertEquals(
                List.of(new Cases.Case<>("p", 5, START, Cases.Status.REJECTED, Set.of("bank"), Set.of("timeout"))),
                cases.rejectOverdue(HOUR.multipliedBy(2), end.plusMillis(1)));
        assertEquals(List.of(), cases.rejectOverdue(HOUR, world.now));
        assertThrows(IllegalStateException.class, () -> world.a.update(tx -> at(tx).rejectOverdue(HOUR, START)));
    }

    @Test
    void eachConfirmationOfARejectedCase_isRefundedOnce_inAnyOrder() {
        for (int turn = 0; turn < 4; turn++) {
            String id = "p" + turn;
            List<Runnable> events = new ArrayList<>(List.of(
                    () -> cases.open(id, 5, Set.of("bank", "fraud"), START),
                    () -> at(world.b).confirm(id, "bank", START),
                    () -> at(world.c).reject(id, "fraud", START),
                    () -> cases.confirm(id, "gift/card", START)));
            Collections.rotate(events, turn);
            acted.clear();
            for (Runnable event : events) {
                event.run();
                for (Replica replica : world.all) {
                    world.sync();
                    at(replica)
                            .withRefunds((key, refund) -> acted.add(key + " " + refund.service()))
                            .upkeep(outbox);
                }
            }
            Collections.sort(acted);
            String start = "pay/" + id;
            assertEquals(
                    List.of(start + "/refund/bank bank", start + "/refund/gift%2Fcard gift/card", start + "/rejected"),
                    acted);
        }
    }

    @Test
    void refunds_run_althoughTheResultOfWithRefundsIsDropped() {
        List<String> refunded = new ArrayList<>();
        cases.withRefunds((_, refund) -> refunded.add(refund.service()));
        decide("p");
        cases.reject("p", "fraud", START);
        cases.upkeep(outbox);
        assertEquals(1, refunded.size());
    }

    @Test
    void dueRefund_isKept_onlyIfTheApplicationAsksForRefunds() {
        Cases<Integer> failing = at(world.a).withRefunds((key, refund) -> {
            throw new IllegalStateException("no bank");
        });
        decide("p");
        cases.reject("p", "fraud", START);
        assertEquals(List.of(1, 2), List.of(cases.dueActions(), failing.dueActions()));
        for (int year = 0; year < 2; year++) {
            failing.upkeep(outbox);
            world.pass(Duration.ofDays(365));
        }
        assertEquals(List.of(0, 1), List.of(cases.dueActions(), failing.dueActions()));
        cases.upkeep(outbox);
        assertEquals(List.of("pay/p/rejected"), acted);
        assertEquals(Set.of(""), storedKeys(world.a, "pay"));
    }

    @Test
    void failedAction_waitsLongerEachTime_andComesAfterNewOnes() {
        decide("bad");
        List<Long> attempts = new ArrayList<>();
        for (int second = 0; second < 1200; second++) {
            at(world.a).upkeep((key, payment) -> {
                attempts.add(Duration.between(START, world.now).toSeconds());
                throw new IllegalStateException("no carrier");
            });
            world.pass(Duration.ofSeconds(1));
        }
        assertEquals(List.of(0L, 1L, 3L, 7L, 15L, 31L, 63L, 127L, 255L, 511L, 811L, 1111L), attempts);
        world.pass(HOUR);
        decide("new");
        cases.upkeep(outbox);
        assertEquals(List.of("pay/new/confirmed", "pay/bad/confirmed"), acted);
    }

    @Test
    void failedAction_isTriedByEachUpkeepWhileTheClockStands_andItsPauseDoesNotGrow() {
        decide("p");
        for (int upkeep = 0; upkeep < 10; upkeep++) {
            cases.upkeep((key, payment) -> {
                acted.add(key);
                throw new IllegalStateException("no carrier");
            });
        }
        assertEquals(10, acted.size());
        world.pass(Duration.ofSeconds(1));
        cases.upkeep(outbox);
        assertEquals(1, cases.dueActions());
        world.pass(Duration.ofSeconds(1));
        cases.upkeep(outbox);
        assertEquals(0, cases.dueActions());
    }

    @Test
    void actionThatTimesOut_waits_evenIfTheNextUpkeepFollowsAtOnce() {
        decide("p");
        for (int upkeep = 0; upkeep < 5; upkeep++) {
            cases.upkeep((key, payment) -> {
                acted.add(key);
                world.pass(Duration.ofSeconds(5));
                throw new IllegalStateException("timeout");
            });
        }
        assertEquals(2, acted.size());
    }

    @Test
    void slowFailures_doNotUseUpTheTermOfEachHolder() {
        cases.upkeep(outbox);
        for (int id = 0; id < 50; id++) {
            decide("bad" + id);
        }
        decide("good");
        for (int pass = 1; pass <= 25; pass++) {
            cases.upkeep((key, payment) -> {
                acted.add(payment.id());
                if (!payment.id().equals("good")) {
                    round(Duration.ofSeconds(30));
                    throw new IllegalStateException("timed out");
                }
            });
            assertEquals(1 + 2 * pass, acted.size()); // each upkeep returns after a minute of failures
        }
        assertEquals(51, Set.copyOf(acted).size());
        assertEquals(List.of("bad0", "good", "bad9", "bad1"), acted.subList(0, 4));
        acted.clear();
        for (int pass = 0; pass < 2; pass++) {
            cases.upkeep((key, payment) -> {
                acted.add(payment.id());
                world.pass(Duration.ofSeconds(30));
                throw new IllegalStateException("timed out");
            });
        }
        assertEquals(List.of("bad0", "bad9"), acted); // each upkeep returns after one slow repetition
    }

    @Test
    void deletedCases_areNotBroughtBackByTheUpkeep() {
        cases.upkeep(outbox);
        decide("p");
        world.sync();
        cases.delete();
        round(HOUR, world.a, world.b);
        assertEquals(List.of(), acted);
        assertEquals(List.of(Set.of(), Set.of()), List.of(world.a.names(), world.b.names()));
        decide("q");
        cases.upkeep(outbox);
        assertEquals(List.of("pay/q/confirmed"), acted);
    }
}
