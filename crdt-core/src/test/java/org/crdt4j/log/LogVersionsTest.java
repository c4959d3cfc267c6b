// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.log;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.LogChange;
import org.crdt4j.crdt.LogEntry;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** Versions of a log share their order and decisions. Each of them must show what its entries alone lead to, also much later. */
class LogVersionsTest {

    private static final int STEPS = 150;
    private static final int TIMES = 40;

    private static ReplicaContext context(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH));
    }

    private static HybridTimestamp anyTime(Random random) {
        return HybridTimestamp.of(random.nextInt(TIMES), 0);
    }

    /** A store with a copy of the entries that it had when it was handed out. */
    private record Version<E>(LogStore<E> store, List<LogEntry<E>> entries) {}

    /** Returns versions of one of three replicas that write, clear, and join deltas and states in any order. */
    private static <E, T extends CausalCrdt<LogStore<E>, C>, C> List<Version<E>> history(
            CausalType<T, LogStore<E>, C> type, Random random, BiFunction<T, Random, Causal<LogStore<E>>> write) {
        List<T> replicas =
                Stream.of(1, 2, 3).map(id -> type.create(context(id))).toList();
        List<Causal<LogStore<E>>> deltas = new ArrayList<>(List.of(type.bottom()));
        List<Version<E>> versions = new ArrayList<>();
        for (int step = 0; step < STEPS; step++) {
            T replica = replicas.get(random.nextInt(3));
            int choice = random.nextInt(100);
            if (choice < 50) {
                deltas.add(write.apply(replica, random));
            } else if (choice < 92) {
                replica.join(deltas.get(Math.max(0, deltas.size() - 1 - random.nextInt(8))));
            } else if (choice < 99) {
                replica.join(replicas.get(random.nextInt(3)).state());
            } else {
                deltas.add(replica.removeAll());
            }
            if (replica == replicas.get(0) && random.nextBoolean()) {
                LogStore<E> store = replica.frozenStore();
                versions.add(new Version<>(store, List.copyOf(store.entries())));
            }
        }
        replicas.forEach(CausalCrdt::checkInvariants);
        return versions;
    }

    private static Causal<LogStore<Integer>> post(CausalLog<Integer> log, Random random) {
        if (log.size() > 0 && random.nextInt(3) == 0) {
            Dot answered = log.entries().get(random.nextInt(log.size())).dot();
            return log.append(random.nextInt(), anyTime(random), List.of(answered));
        }
        return random.nextBoolean() ? log.append(random.nextInt()) : log.append(random.nextInt(), anyTime(random));
    }

    /* by definition: the next post is the earliest of those whose parents precede */
    private static List<LogEntry<Integer>> order(Version<Integer> version) {
        List<LogEntry<Integer>> rest = new ArrayList<>(version.entries());
        rest.sort(null);
        List<LogEntry<Integer>> order = new ArrayList<>();
        Set<Dot> shown = new HashSet<>();
        int index = 0;
        while (index < rest.size()) {
            if (shown.containsAll(rest.get(index).parents().dots())) {
                shown.add(rest.get(index).dot());
                order.add(rest.remove(index));
                index = 0;
            } else {
                index++;
            }
        }
        return order;
    }

    private static <E> Set<Dot> dots(List<LogEntry<E>> entries) {
        return entries.stream().map(LogEntry::dot).collect(Collectors.toCollection(HashSet::new));
    }

    private static <E> void assertChangedDots(
            CausalCrdt<LogStore<E>, ?> live, LogStore<E> before, Set<Dot> was, Set<Dot> is, String seed) {
        Set<Dot> dots = new HashSet<>(was);
        live.forEachChangedDot(
                before,
                live.frozenStore(),
                (origin, counter) -> assertTrue(dots.remove(new Dot(origin, counter)), seed),
                (origin, counter) -> assertTrue(dots.add(new Dot(origin, counter)), seed));
        assertEquals(is, dots, seed);
    }

    @Test
    void logs_showAndReportWhatTheirEntriesLeadTo() {
        for (int round = 0; round < Scale.of(15); round++) {
            String seed = "seed " + round;
            LogStore<Integer> before = LogStore.empty();
            List<LogEntry<Integer>> was = List.of();
            for (Version<Integer> version :
                    history(CausalLog.<Integer>type(), new Random(round), LogVersionsTest::post)) {
                CausalLog<Integer> log = CausalLog.<Integer>type().over(context(4), version.store());
                List<LogEntry<Integer>> is = order(version);
                assertEquals(version.entries(), List.copyOf(version.store().entries()), seed);
                assertEquals(is, log.entries(), seed);
                assertEquals(version.entries().size() - is.size(), log.waiting().size(), seed);
                Set<Dot> missing = new HashSet<>();
                version.entries()
                        .forEach(entry -> missing.addAll(entry.parents().dots()));
                missing.removeAll(dots(version.entries()));
                assertEquals(missing, log.missing(), seed);
                assertEquals(LogChange.between(was, is), log.change(before, version.store()), seed);
                assertEquals(LogChange.between(is, was), log.change(version.store(), before), seed);
                assertChangedDots(log, before, dots(was), dots(is), seed);
                before = version.store();
                was = is;
            }
        }
    }

    @Test
    void valueAndIterator_stayAsTheyWere() {
        CausalLog<String> log = new CausalLog<>(context(1));
        log.append("b", HybridTimestamp.of(2, 0));
        List<String> value = log.value();
        List<LogEntry<String>> live = log.entries();
        var iterator = live.iterator();
        log.append("a", HybridTimestamp.of(1, 0), List.of());
        assertEquals(List.of("b"), value);
        assertEquals("b", iterator.next().item());
        assertEquals("a", live.get(0).item());
    }

    private static Causal<LogStore<Long>> enter(Reservations ledger, Random random) {
        long units = random.nextInt(30) == 0 ? Long.MAX_VALUE : 1L + random.nextInt(6);
        return random.nextInt(3) == 0 ? ledger.restock(units, anyTime(random)) : ledger.reserve(units, anyTime(random));
    }

    /* by definition: decides the events one after the other */
    private static Reservations.Book book(List<LogEntry<Long>> events) {
        BigInteger stock = BigInteger.ZERO;
        List<Reservation> reservations = new ArrayList<>();
        for (LogEntry<Long> event : events) {
            BigInteger rest = stock.add(BigInteger.valueOf(event.item()));
            if (event.item() < 0) {
                reservations.add(new Reservation(event.dot(), event.time(), -event.item(), rest.signum() >= 0));
            }
            stock = rest.signum() >= 0 ? rest : stock;
        }
        return new Reservations.Book(stock, reservations);
    }

    private static BigInteger leastStockAt(List<LogEntry<Long>> events, HybridTimestamp time) {
        int end = (int) events.stream()
                .filter(event -> event.time().compareTo(time) < 0)
                .count();
        BigInteger least = book(events.subList(0, end)).available();
        while (end < events.size() && events.get(end).time().equals(time)) {
            least = least.min(book(events.subList(0, ++end)).available());
        }
        return least;
    }

    private static Reservations.Change change(Reservations.Book was, Reservations.Book is) {
        Map<Dot, Reservation> removed = new HashMap<>();
        was.reservations().forEach(reservation -> removed.put(reservation.id(), reservation));
        List<Reservation> made = new ArrayList<>();
        List<Reservation> changed = new ArrayList<>();
        for (Reservation reservation : is.reservations()) {
            Reservation old = removed.remove(reservation.id());
            if (!reservation.equals(old)) {
                (old == null ? made : changed).add(reservation);
            }
        }
        List<Reservation> gone = removed.values().stream().sorted().toList();
        return was.equals(is) ? null : new Reservations.Change(was.available(), is.available(), made, changed, gone);
    }

    @Test
    void ledgers_decideAndReportWhatTheirEventsLeadTo() {
        for (int round = 0; round < Scale.of(15); round++) {
            String seed = "seed " + round;
            Random random = new Random(round);
            Version<Long> before = new Version<>(LogStore.empty(), List.of());
            Reservations.Book was = book(List.of());
            for (Version<Long> version : history(Reservations.type(), random, LogVersionsTest::enter)) {
                Reservations ledger = Reservations.type().over(context(4), version.store());
                List<LogEntry<Long>> events =
                        version.entries().stream().sorted().toList();
                Reservations.Book is = book(events);
                assertEquals(is, ledger.value(), seed);
                assertEquals(change(was, is), ledger.change(before.store(), version.store()), seed);
                assertChangedDots(ledger, before.store(), dots(before.entries()), dots(events), seed);
                assertAtTime(ledger, events, anyTime(random), seed);
                before = version;
                was = is;
            }
        }
    }

    private static void assertAtTime(
            Reservations ledger, List<LogEntry<Long>> events, HybridTimestamp time, String seed) {
        Map<Boolean, List<Reservation>> isSettled = book(events).reservations().stream()
                .collect(Collectors.partitioningBy(each -> each.time().compareTo(time) < 0));
        assertEquals(isSettled.get(true), ledger.settled(time), seed);
        assertEquals(isSettled.get(false), ledger.tentative(time), seed);
        assertEquals(
                isSettled.get(true).stream()
                        .filter(each -> !each.isAccepted())
                        .map(Compensation::of)
                        .toList(),
                ledger.compensations(time),
                seed);
        Decisions decisions = ledger.frozenStore().derived(Decisions.DERIVATION);
        assertEquals(leastStockAt(events, time), decisions.stockAt(time), seed);
    }
}
