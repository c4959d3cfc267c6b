// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.START;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.junit.jupiter.api.Test;

/** A copy that only a listener keeps is equal to what the reads show. */
final class ViewChangesTest {

    private static final Duration SHOWN = Duration.ofMinutes(20);
    private static final List<String> IDS = List.of("a", "b", "c", "d/1", "e", "f", "g", "h");

    /** A copy that checks each change against what it has. A replica only logs what its listeners throw. */
    private static final class Copy<T> implements Consumer<ViewChange<T>> {
        final Map<String, Object> items = new HashMap<>();
        final List<ViewChange<T>> wrong = new ArrayList<>();
        private final Function<T, Object> form;

        Copy(Function<T, Object> form) {
            this.form = form;
        }

        @Override
        public void accept(ViewChange<T> change) {
            Optional<Object> before = change.before().map(form);
            Optional<Object> after = change.after().map(form);
            if (!before.equals(Optional.ofNullable(items.get(change.id()))) || before.equals(after)) {
                wrong.add(change);
            }
            items.compute(change.id(), (id, known) -> after.orElse(null));
        }

        void check(Function<String, Optional<T>> read) {
            assertEquals(List.of(), wrong);
            IDS.forEach(id -> assertEquals(read.apply(id).map(form), Optional.ofNullable(items.get(id)), id));
        }
    }

    private record Systems(LatestValues<Integer> values, Cases<Integer> cases, Feed<Integer> feed, Stock stock) {
        Systems(ReplicaObjects objects) {
            this(
                    LatestValues.of(objects, "values", LATENESS, SHOWN),
                    Cases.<Integer>of(objects, "cases", LATENESS, SHOWN).withRefunds((key, refund) -> {}),
                    Feed.<Integer>of(objects, "feed", LATENESS, SHOWN).withReplyWait(Duration.ofMinutes(10)),
                    Stock.of(objects, "stock", LATENESS, SHOWN).withShipments((key, order) -> {}));
        }

        void change(Random random, Instant now) {
            String id = IDS.get(random.nextInt(IDS.size()));
            Instant time = now.minusSeconds(random.nextInt(1500));
            int number = 1 + random.nextInt(3);
            switch (random.nextInt(17)) {
                case 0, 1 -> values.put(id, number, time);
                case 2 -> values.remove(id, time);
                case 3 -> cases.open(id, number, Set.of("bank"), time);
                case 4 -> cases.confirm(id, "bank", time);
                case 5 -> cases.reject(id, "fraud", time);
                case 6 -> feed.post(id, number, time);
                case 7, 8 -> feed.reply(id, parentOf(id), number, time);
                case 9 -> feed.edit(id, number, time);
                case 10 -> feed.delete(id, time);
                case 11 -> stock.deliver("tea/green", id, number, time);
                case 12, 13 -> stock.order("tea/green", id, number, time);
                case 14 -> stock.cancel("tea/green", id, time);
                case 15 -> stock.adjust("tea/green", id, number - 2, time);
                default -> {
                    if (random.nextInt(8) == 0) {
                        List.<Runnable>of(values::delete, cases::delete, feed::delete, stock::delete)
                                .get(random.nextInt(4))
                                .run();
                    }
                }
            }
        }

        private static String parentOf(String id) {
            return IDS.get(IDS.indexOf(id) / 2);
        }

        void upkeep(Instant now) {
            values.upkeep();
            cases.rejectOverdue(SHOWN, now);
            cases.upkeep((key, subject) -> {});
            feed.upkeep();
            stock.upkeep(now, (key, order) -> {});
        }
    }

    @Property(tries = 15)
    void copy_followsTheReads(@ForAll long seed) {
        Random random = new Random(seed);
        Replicas world = new Replicas();
        Systems reader = new Systems(world.a);
        Copy<LatestValues.Reading<Integer>> values = new Copy<>(reading -> List.of(reading.value(), reading.time()));
        Copy<Cases.Case<Integer>> cases = new Copy<>(same -> same);
        Copy<Feed.Post<Integer>> posts = new Copy<>(same -> same);
        Copy<Stock.Order> orders = new Copy<>(same -> same);
        Map<String, Long> units = new HashMap<>();
        reader.values.onChange(values);
        reader.cases.onChange(cases);
        reader.feed.onChange(posts);
        reader.stock.onChange(orders);
        reader.stock.onAvailable(units::put);
        for (int step = 0; step < 300; step++) {
            Replica replica = world.all.get(random.nextInt(3));
            switch (random.nextInt(10)) {
                case 0 -> world.sync();
                case 1 -> world.pass(Duration.ofSeconds(random.nextInt(-60, 900)));
                case 2 -> replica.update(tx -> new Systems(tx).change(random, world.now));
                case 3 -> {
                    new Systems(world.a).upkeep(world.now);
                    values.check(reader.values::get);
                    posts.check(reader.feed::get);
                    assertEqualsAFreshIndex(world, reader);
                }
                default -> new Systems(replica).change(random, world.now);
            }
            cases.check(reader.cases::get);
            orders.check(id -> reader.stock.get("tea/green", id));
            assertEquals(reader.stock.available("tea/green"), units.getOrDefault("tea/green", 0L));
        }
    }

    private static void assertEqualsAFreshIndex(Replicas world, Systems reader) {
        try (Replica replica = world.open(9)) {
            Replicas.send(world.a, replica);
            Systems fresh = new Systems(replica);
            assertEquals(fresh.feed.after("", 99), reader.feed.after("", 99));
            IDS.forEach(id -> assertEquals(fresh.feed.replies(id, "", 99), reader.feed.replies(id, "", 99)));
            assertEquals(fresh.stock.unsettled(START, "", 99), reader.stock.unsettled(START, "", 99));
            assertEquals(fresh.stock.dueActions(), reader.stock.dueActions());
            assertEquals(fresh.cases.dueActions(), reader.cases.dueActions());
        }
    }

    @Test
    void listener_getsAllChangesInSpiteOfItsException_untilItIsClosed() {
        Replicas world = new Replicas();
        Feed<Integer> feed = new Systems(world.a).feed;
        feed.post("known", 1, START);
        List<String> heard = new ArrayList<>();
        Subscription subscription = feed.onChange(change -> {
            heard.add(change.id());
            throw new IllegalStateException("no browser");
        });
        feed.reply("b", "a", 1, START);
        feed.post("a", 1, START);
        subscription.close();
        world.pass(HOUR);
        feed.post("c", 1, world.now);
        feed.upkeep();
        assertEquals(List.of("a", "b"), heard);
        assertThrows(
                IllegalStateException.class, () -> world.a.update(tx -> new Systems(tx).feed.onChange(change -> {})));
    }

    @Test
    void valueThatShowsAgainWhenTheClockIsSetBack_isReported() {
        Replicas world = new Replicas();
        LatestValues<Integer> values = new Systems(world.a).values;
        Copy<LatestValues.Reading<Integer>> copy = new Copy<>(LatestValues.Reading::value);
        values.onChange(copy);
        values.put("a", 1, START);
        world.pass(SHOWN.plusSeconds(10));
        values.upkeep();
        assertEquals(Map.of(), copy.items);

        world.pass(Duration.ofSeconds(-20));
        values.put("b", 2, world.now);
        assertEquals(Map.of("a", 1, "b", 2), copy.items);
        copy.check(values::get);

        world.pass(Duration.ofSeconds(20));
        values.upkeep();
        assertEquals(Map.of("b", 2), copy.items);
        copy.check(values::get);
    }

    @Test
    void silence_isReportedByTheExecutorOfTheListeners() {
        Replicas world = new Replicas();
        List<Runnable> tasks = new ArrayList<>();
        Replica replica = world.builder(4).listenerExecutor(tasks::add).open();
        LatestValues<Integer> values = new Systems(replica).values;
        values.put("ann", 1, START);
        List<Boolean> isShown = new ArrayList<>();
        values.onChange(change -> isShown.add(change.after().isPresent()));
        tasks.remove(0).run();
        world.pass(HOUR);
        values.upkeep();
        assertEquals(List.of(), isShown);
        assertNotEquals(List.of(), tasks);
        tasks.remove(0).run();
        assertEquals(List.of(false), isShown);
    }
}
