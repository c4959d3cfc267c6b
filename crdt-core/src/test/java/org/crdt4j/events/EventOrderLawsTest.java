// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.crdt4j.events.Replicas.send;
import static org.crdt4j.events.Replicas.storedKeys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;

/** Any order and repetition of timely events, at any replicas, gives the result of a central computation. */
@Tag("laws")
final class EventOrderLawsTest {

    /** Each event comes up to three times, some in transactions that commit or fail, between reads and exchanges. */
    private static void deliver(
            Replicas world, Random random, List<Consumer<ReplicaObjects>> events, Function<ReplicaObjects, ?> read) {
        List<Consumer<ReplicaObjects>> queue = new ArrayList<>();
        events.forEach(event -> queue.addAll(Collections.nCopies(1 + random.nextInt(3), event)));
        Collections.shuffle(queue, random);
        for (Consumer<ReplicaObjects> event : queue) {
            Replica replica = world.all.get(random.nextInt(3));
            switch (random.nextInt(8)) {
                case 0 -> {
                    Object before = read.apply(replica);
                    assertThrows(
                            ArithmeticException.class,
                            () -> replica.update(tx -> {
                                event.accept(tx);
                                throw new ArithmeticException(
                                        "rolls back " + read.apply(tx).hashCode());
                            }));
                    assertEquals(before, read.apply(replica));
                }
                case 1 -> {
                    Object inside = replica.updateAndGet(tx -> {
                        event.accept(tx);
                        return read.apply(tx);
                    });
                    assertEquals(inside, read.apply(replica));
                }
                case 2 -> send(world.all.get((world.all.indexOf(replica) + 1) % 3), replica);
                default -> {}
            }
            event.accept(replica);
        }
        world.sync();
    }

    /** Also returns the result of one replica that gets each event once, which all others must have too. */
    private static <R> R converged(
            Random random, List<Consumer<ReplicaObjects>> events, Function<ReplicaObjects, R> read) {
        Replicas world = new Replicas();
        deliver(world, random, events, read);
        Replica single = world.open(4);
        events.forEach(event -> event.accept(single));
        R expected = read.apply(single);
        world.all.forEach(replica -> assertEquals(expected, read.apply(replica)));
        return expected;
    }

    @Property(tries = 25)
    void latestValues(@ForAll long seed) {
        Random random = new Random(seed);
        Function<ReplicaObjects, LatestValues<Integer>> at = objects -> LatestValues.of(objects, "x", LATENESS, HOUR);
        List<Consumer<ReplicaObjects>> events = new ArrayList<>();
        Map<String, Instant> put = new HashMap<>();
        Map<String, Instant> removed = new HashMap<>();
        for (int count = 0; count < 30; count++) {
            String key = "k" + random.nextInt(8);
            Instant time = START.minusSeconds(random.nextInt(4));
            int value = random.nextInt(4);
            (value == 0 ? removed : put).merge(key, time, Summary::later);
            events.add(
                    value == 0
                            ? objects -> at.apply(objects).remove(key, time)
                            : objects -> at.apply(objects).put(key, value, time));
        }
        put.entrySet().removeIf(entry -> !entry.getValue().isAfter(removed.getOrDefault(entry.getKey(), Instant.MIN)));
        Map<String, Instant> shown = new HashMap<>();
        converged(random, events, at.andThen(LatestValues::snapshot))
                .forEach((key, reading) -> shown.put(key, reading.time()));
        assertEquals(put, shown);
    }

    @Property(tries = 25)
    void cases(@ForAll long seed) {
        Random random = new Random(seed);
        Function<ReplicaObjects, Cases<Integer>> at = objects -> Cases.of(objects, "x", LATENESS, HOUR);
        List<Consumer<ReplicaObjects>> events = new ArrayList<>();
        List<String> ids = List.of("a", "b", "c", "d", "e");
        Set<String> facts = new HashSet<>();
        Map<String, Instant> latest = new HashMap<>();
        for (int count = 0; count < 30; count++) {
            String id = ids.get(random.nextInt(5));
            Instant time = START.minusSeconds(random.nextInt(3));
            int value = random.nextInt(13);
            String fact = List.of("open", "bank", "fraud", "reject").get(value / 4);
            facts.add(id + fact);
            latest.merge(id, time, Summary::later);
            events.add(objects -> {
                switch (fact) {
                    case "open" -> at.apply(objects).open(id, value, Set.of("bank", "fraud"), time);
                    case "reject" -> at.apply(objects).reject(id, "bank", time);
                    default -> at.apply(objects).confirm(id, fact, time);
                }
            });
        }
        var result = converged(
                random,
                events,
                at.andThen(cases -> Map.entry(ids.stream().map(cases::get).toList(), cases.overdue(Duration.ZERO))));
        Duration age = Duration.ofSeconds(random.nextInt(2));
        assertEquals(
                answersWithoutCase(facts, latest, START.minus(age)),
                converged(random, events, at.andThen(cases -> cases.answersWithoutCase(age))));
        for (String id : ids) {
            Cases.Status status = facts.containsAll(List.of(id + "bank", id + "fraud"))
                    ? Cases.Status.CONFIRMED
                    : Cases.Status.PENDING;
            var expected = Optional.of(facts.contains(id + "reject") ? Cases.Status.REJECTED : status)
                    .filter(any -> facts.contains(id + "open"));
            assertEquals(expected, result.getKey().get(ids.indexOf(id)).map(Cases.Case::status));
            assertEquals(
                    expected.equals(Optional.of(Cases.Status.PENDING)),
                    result.getValue().stream().anyMatch(each -> each.id().equals(id)));
        }
    }

    private static List<Cases.Answer> answersWithoutCase(
            Set<String> facts, Map<String, Instant> latest, Instant limit) {
        List<Cases.Answer> answers = new ArrayList<>();
        latest.forEach((id, time) -> {
            for (String fact : List.of("bank", "fraud", "reject")) {
                if (facts.contains(id + fact) && !facts.contains(id + "open") && !time.isAfter(limit)) {
                    boolean confirms = !fact.equals("reject");
                    answers.add(new Cases.Answer(id, confirms ? fact : "bank", time, confirms));
                }
            }
        });
        answers.sort(Comparator.comparing(Cases.Answer::time).thenComparing(Cases.Answer::id));
        return answers;
    }

    @Property(tries = 25)
    void feed(@ForAll long seed) {
        Random random = new Random(seed);
        Function<ReplicaObjects, Feed<Integer>> at = objects -> Feed.of(objects, "x", LATENESS, HOUR);
        List<Consumer<ReplicaObjects>> events = new ArrayList<>();
        Set<String> present = new HashSet<>();
        TreeMap<TimedKey, String> expected = new TreeMap<>();
        for (int number = 0; number < 20; number++) {
            String id = "p" + number;
            String parent = random.nextBoolean() ? null : "p" + random.nextInt(number + 1);
            Instant time = START.minusSeconds(random.nextInt(5));
            int fate = random.nextInt(8); // 0 and 1 are never posted; 1 and 2 are deleted
            int edits = random.nextInt(3);
            if (fate > 1) {
                events.add(
                        parent == null
                                ? objects -> at.apply(objects).post(id, 0, time)
                                : objects -> at.apply(objects).reply(id, parent, 0, time));
            }
            for (int edit = 1; edit <= edits; edit++) {
                int value = edit;
                events.add(objects -> at.apply(objects).edit(id, value, time.plusSeconds(value - 1)));
            }
            if (fate == 1 || fate == 2) {
                events.add(objects -> at.apply(objects).delete(id, time));
                present.add(id);
            } else if (fate > 2 && (parent == null || present.contains(parent))) {
                present.add(id);
                expected.put(new TimedKey(time, id), id + "=" + edits);
            }
        }
        Instant date = START.minusSeconds(random.nextInt(5));
        String cursor = Feed.cursorAt(date);
        var pages = converged(
                random,
                events,
                at.andThen(feed -> List.of(feed.newest(99), feed.before(cursor, 99), feed.after(cursor, 99))));
        var page = pages.get(0);
        assertEquals(page.stream().filter(post -> post.time().isBefore(date)).toList(), pages.get(1));
        var fromTheDate =
                new ArrayList<>(page.subList(0, page.size() - pages.get(1).size()));
        Collections.reverse(fromTheDate);
        assertEquals(fromTheDate, pages.get(2));
        assertEquals(
                List.copyOf(expected.descendingMap().values()),
                page.stream().map(post -> post.id() + "=" + post.value()).toList());
    }

    /** The events come in rounds, between which a replica settles and folds the earlier ones. */
    @Property(tries = 15)
    void stock(@ForAll long seed) {
        Random random = new Random(seed);
        Function<ReplicaObjects, Stock> at = objects -> Stock.of(objects, "x", LATENESS, HOUR);
        Replicas world = new Replicas();
        CentralStock central = new CentralStock();
        Set<String> named = new HashSet<>();
        for (int round = 0; round < 10; round++) {
            List<Consumer<ReplicaObjects>> events = new ArrayList<>();
            for (int count = 0; count < 20 && round < 6; count++) {
                Consumer<Stock> event = central.next(random, world.ago(1200 - 60 * count));
                events.add(objects -> event.accept(at.apply(objects)));
            }
            deliver(world, random, events, at.andThen(stock -> stock.available("tea")));
            for (Replica replica : world.all) {
                assertEquals(central.units, at.apply(replica).available("tea"));
                if (round > 6 || random.nextBoolean()) {
                    at.apply(replica).upkeep(world.now, (key, order) -> named.add(order.id()));
                }
            }
            world.pass(Duration.ofMinutes(round < 6 ? 35 + random.nextInt(20) : 120));
        }
        assertEquals(central.oversold, named);
        assertEquals(Set.of("", "tea"), storedKeys(world.a, "x"));
    }

    /** Draws events in the order of their times, and decides each at once. */
    private static final class CentralStock {
        private final List<Stock.Order> orders = new ArrayList<>();
        final Set<String> oversold = new HashSet<>();
        long units;

        Consumer<Stock> next(Random random, Instant time) {
            String id = time.toString();
            int amount = 1 + random.nextInt(4);
            int kind = random.nextInt(6);
            if (kind == 0 || (orders.isEmpty() && kind == 1)) {
                units += 2L * amount;
                return stock -> stock.deliver("tea", id, 2 * amount, time);
            }
            if (kind == 1) {
                Stock.Order order = orders.remove(random.nextInt(orders.size()));
                units += order.isServed() && !time.isAfter(order.time().plus(HOUR)) ? order.units() : 0;
                return stock -> stock.cancel("tea", order.id(), time);
            }
            orders.add(new Stock.Order("tea", id, amount, time, amount <= units, false));
            if (amount <= units) {
                units -= amount;
            } else {
                oversold.add(id);
            }
            return stock -> stock.order("tea", id, amount, time);
        }
    }
}
