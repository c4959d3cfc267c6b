// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.events.Action;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.TestFactory;

/** The recipes for late events and forgetting hold with other times than those of the pages, with a restart before each step. */
final class OtherSettingsTest {

    private static final Instant START = Instant.parse("2026-03-02T23:59:00Z");
    private static final Duration SECOND = ofSeconds(1);

    private record Settings(Lateness lateness, Duration keep) {}

    private static final List<Settings> SETTINGS = List.of(
            new Settings(new Lateness(ofSeconds(30), ofSeconds(5)), ofDays(3)),
            new Settings(Lateness.of(ofHours(1)), ofDays(180)),
            new Settings(Lateness.of(ofHours(6)), ofDays(7)),
            new Settings(new Lateness(ofDays(3), ofHours(2)), ofDays(30)));

    /** A service that is deployed again before each step, and then runs that step twice. */
    private static final class Service {
        final Lateness lateness;
        final Duration keep;
        final Duration closing;
        final List<String> sent = new ArrayList<>();
        final Action<Object> outbox = (key, subject) -> sent.add(key);
        private final InMemoryStorage storage = new InMemoryStorage();
        private Instant now = START;

        Service(Settings settings) {
            lateness = settings.lateness();
            keep = settings.keep();
            closing = lateness.late().plus(lateness.ahead());
        }

        void after(Duration time, Consumer<Replica> step) {
            now = START.plus(time);
            try (Replica replica = Replica.builder("eu")
                    .time(() -> now)
                    .ticker(() -> Duration.between(START, now).toNanos())
                    .forgetAfter(keep)
                    .storage(storage)
                    .open()) {
                step.accept(replica);
                step.accept(replica);
            }
        }

        Cases<Integer> payments(Replica replica) {
            return Cases.<Integer>of(replica, "payments", lateness, keep).withRefunds(outbox);
        }

        void paymentsTimer(Replica replica) {
            paymentsTimer(replica, now);
        }

        void paymentsTimer(Replica replica, Instant complete) {
            Cases<Integer> payments = payments(replica);
            payments.rejectOverdue(ofHours(2), complete);
            LateEventsTest.refundChargesWithoutOrder(payments, lateness, complete, now);
            payments.upkeep(outbox);
        }

        Stock stock(Replica replica) {
            return Stock.of(replica, "stock", lateness, keep).withShipments(outbox);
        }

        void stockTimer(Replica replica) {
            stock(replica).upkeep(now, outbox);
        }
    }

    private static Stream<DynamicTest> withEachSetting(Consumer<Service> story) {
        return SETTINGS.stream()
                .map(settings ->
                        DynamicTest.dynamicTest(settings.toString(), () -> story.accept(new Service(settings))));
    }

    @TestFactory
    Stream<DynamicTest> chargeThatOvertakesItsOrder_isNotRefunded_evenIfItIsDatedEarlier() {
        return withEachSetting(service -> {
            Map<String, Instant> charges =
                    Map.of("exact", START, "date", START.minus(ofHours(24)), "zone", START.minus(ofHours(38)));
            service.after(service.lateness.late(), replica -> {
                charges.forEach((id, time) -> service.payments(replica).confirm(id, "bank", time));
                service.paymentsTimer(replica);
            });
            service.after(service.lateness.late(), replica -> {
                charges.keySet().forEach(id -> service.payments(replica).open(id, 990, Set.of("bank"), START));
                service.paymentsTimer(replica);
            });
            assertEquals(
                    List.of("payments/date/confirmed", "payments/exact/confirmed", "payments/zone/confirmed"),
                    service.sent.stream().sorted().toList());
        });
    }

    @TestFactory
    Stream<DynamicTest> chargeWithoutAnOrder_isRefundedOnce() {
        return withEachSetting(service -> {
            Duration age = service.closing.plusDays(2).plusHours(1);
            service.after(Duration.ZERO, replica -> service.payments(replica).confirm("p", "bank", START));
            service.after(age.minus(SECOND), service::paymentsTimer);
            assertEquals(List.of(), service.sent);
            service.after(age, service::paymentsTimer);
            service.after(age.plusDays(1), service::paymentsTimer);
            assertEquals(List.of("payments/p/rejected", "payments/p/refund/bank"), service.sent);
        });
    }

    @TestFactory
    Stream<DynamicTest> chargeWithoutAnOrder_isDroppedIfANodeIsAwayForLongerThanKeep() {
        return withEachSetting(service -> {
            Duration away = service.closing.plus(service.keep).plus(SECOND);
            service.after(Duration.ZERO, replica -> service.payments(replica).confirm("p", "bank", START));
            service.after(away, replica -> service.paymentsTimer(replica, START));
            service.after(away, service::paymentsTimer);
            assertEquals(List.of(), service.sent);
        });
    }

    @TestFactory
    Stream<DynamicTest> timeout_waitsForBothPartsOfTheLateness() {
        return withEachSetting(service -> {
            Duration due = service.closing.plusHours(2);
            service.after(Duration.ZERO, replica -> service.payments(replica).open("p", 990, Set.of("bank"), START));
            service.after(due, service::paymentsTimer);
            assertEquals(List.of(), service.sent);
            service.after(due.plus(SECOND), service::paymentsTimer);
            assertEquals(List.of("payments/p/rejected"), service.sent);
        });
    }

    @TestFactory
    Stream<DynamicTest> orders_areSettledAfterBothPartsOfTheLateness() {
        return withEachSetting(service -> {
            service.after(Duration.ZERO, replica -> {
                service.stock(replica).deliver("tea", "d-1", 5, START.minusSeconds(20));
                service.stock(replica).order("tea", "o-2", 4, START);
                service.stock(replica).order("tea", "o-1", 3, START.minusNanos(1));
            });
            service.after(service.closing.minus(SECOND), service::stockTimer);
            assertEquals(List.of(), service.sent);
            service.after(service.closing.plus(SECOND), service::stockTimer);
            assertEquals(List.of("stock/tea/o-2/oversold", "stock/tea/o-1/served"), service.sent);
        });
    }

    @TestFactory
    Stream<DynamicTest> deadLetter_countsOnce_howeverLateItIsSentAgain() {
        return withEachSetting(service -> {
            Duration forgotten = service.closing.plus(service.keep).plusHours(1);
            for (Duration time : List.of(service.closing, service.keep, forgotten, forgotten.plusDays(1))) {
                service.after(time, replica -> {
                    LateEventsTest.deliverAgain(replica, service.lateness, service.keep, START);
                    service.stockTimer(replica);
                    assertEquals(1000, service.stock(replica).available("tea"));
                });
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> deadLetter_isAcceptedForTheWholeOfKeep() {
        return withEachSetting(service -> service.after(service.keep, replica -> {
            service.stockTimer(replica);
            LateEventsTest.deliverAgain(replica, service.lateness, service.keep, START);
            assertEquals(1000, service.stock(replica).available("tea"));
        }));
    }

    @TestFactory
    Stream<DynamicTest> handleForOldEvents_acceptsTheSameFutureTimesAsTheUsualOne() {
        return withEachSetting(service -> service.after(Duration.ZERO, replica -> {
            Stock forOldEvents = LateEventsTest.deliverAgain(replica, service.lateness, service.keep, START);
            Instant latest = START.plus(service.lateness.ahead());
            forOldEvents.deliver("tea", "d-2", 1, latest);
            assertTrue(forOldEvents.order("tea", "o-1", 1001, latest).isServed());
            assertEquals(Arrival.TOO_FAR_AHEAD, forOldEvents.deliver("tea", "d-3", 1, latest.plus(SECOND)));
        }));
    }

    @TestFactory
    Stream<DynamicTest> driver_disappearsAfterTheSilence_andNoCopyBringsItBack() {
        return Stream.of(ofSeconds(10), ofDays(10))
                .flatMap(silence -> withEachSetting(service -> {
                    Duration forgotten = silence.plus(service.closing).plus(SECOND);
                    for (Duration time :
                            List.of(Duration.ZERO, silence.minus(SECOND), silence.plus(SECOND), forgotten)) {
                        service.after(time, replica -> {
                            LatestValues<String> drivers =
                                    LatestValues.of(replica, "drivers", service.lateness, silence);
                            drivers.put("ann", "Harbour", START);
                            drivers.upkeep();
                            assertEquals(
                                    time.compareTo(silence) < 0,
                                    drivers.get("ann").isPresent(),
                                    time::toString);
                        });
                    }
                }));
    }

    @TestFactory
    Stream<DynamicTest> post_isShownForKeep_andNoCopyBringsItBack() {
        return withEachSetting(service -> {
            Duration keep = service.keep;
            for (Duration time : List.of(Duration.ZERO, keep.minus(SECOND), keep.plus(SECOND), keep.multipliedBy(2))) {
                service.after(time, replica -> {
                    Feed<String> feed = Feed.of(replica, "feed", service.lateness, keep);
                    feed.post("a", "Lunch?", START);
                    feed.upkeep();
                    assertEquals(
                            time.compareTo(keep) < 0 ? 1 : 0, feed.newest(20).size(), time::toString);
                });
            }
        });
    }

    @TestFactory
    Stream<DynamicTest> olderWrite_losesAgainstARemovalForTheWholeTimeOfForgetAfter() {
        return withEachSetting(service -> {
            service.after(Duration.ZERO, replica -> {
                replica.map("prices").put("tea", 350);
                replica.map("prices").remove("tea");
            });
            for (int tenths = 1; tenths <= 10; tenths++) {
                service.after(service.keep.dividedBy(10).multipliedBy(tenths).minus(SECOND), replica -> {
                    replica.compact();
                    replica.map("prices").put("tea", 300, START.minus(ofMinutes(1)));
                    assertEquals(Map.of(), replica.map("prices").snapshot());
                });
            }
        });
    }
}
