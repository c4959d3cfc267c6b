// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import static org.crdt4j.events.Replicas.HOUR;
import static org.crdt4j.events.Replicas.LATENESS;
import static org.crdt4j.events.Replicas.storedKeys;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * All replicas of a stock have the same events, and do their upkeep at about the same time. The changes of one replica arrive in order,
 * but can overtake the changes of another that it has seen. The result has to be that of a single replica.
 */
final class OvertakingUpkeepsTest {

    /* An action can still be repeated if keep is as short as a period of the upkeep, as the page on stocks says. */
    private static final Duration KEEP = HOUR.multipliedBy(4);
    private static final List<String> ARTICLES = List.of("tea", "coffee");
    private static final int HISTORIES = 10;

    private final long firstSeed = Long.getLong("crdt4j.seed", 1);

    @Test
    void threeReplicas_actOnce_andHaveTheRightStock() {
        runHistories(3);
    }

    @Test
    @Tag("long")
    void fiveReplicas_actOnce_andHaveTheRightStock() {
        runHistories(5);
    }

    private void runHistories(int replicas) {
        for (long seed = firstSeed; seed < firstSeed + HISTORIES; seed++) {
            new History(seed, replicas).run();
        }
    }

    private static final class History {
        private final Replicas world = new Replicas();
        private final Replica single = world.a;
        private final List<Replica> cluster = new ArrayList<>();
        private final List<List<byte[]>> pushesByOrigin = new ArrayList<>();
        private final List<String> expectedActions = new ArrayList<>();
        private final List<String> actions = new ArrayList<>();
        private final Random random;
        private final String seed;

        History(long seed, int replicas) {
            this.random = new Random(seed);
            this.seed = "-Dcrdt4j.seed=" + seed;
            for (int number = 0; number < replicas; number++) {
                List<byte[]> pushes = new ArrayList<>();
                Replica replica = world.open(10 + number);
                replica.onPush(pushes::add);
                cluster.add(replica);
                pushesByOrigin.add(pushes);
            }
        }

        void run() {
            for (int hour = 0; hour < 24; hour++) {
                for (int number = 0; hour < 12 && number < 8; number++) {
                    book(hour + "-" + number);
                }
                upkeepEverywhere();
                world.pass(HOUR);
            }
            for (Replica replica : cluster) {
                for (String article : ARTICLES) {
                    assertEquals(at(single).available(article), at(replica).available(article), seed);
                }
                assertEquals(Set.of("", "tea", "coffee"), storedKeys(replica, "stock"), seed);
            }
            Collections.sort(expectedActions);
            Collections.sort(actions);
            assertEquals(expectedActions, actions, seed);
        }

        /* A delivery has the ID of an order, which must not confuse the two. */
        private void book(String id) {
            String article = ARTICLES.get(random.nextInt(ARTICLES.size()));
            int units = 1 + random.nextInt(3);
            Instant ordered = withinTheLastHour();
            Instant other = withinTheLastHour();
            send(stock -> stock.order(article, id, units, ordered));
            switch (random.nextInt(6)) {
                case 0, 1 -> send(stock -> stock.deliver(article, id, 5, other));
                case 2 -> send(stock -> stock.adjust(article, id, -1, other));
                case 3 -> send(stock -> stock.cancel(article, id, other));
                default -> {}
            }
        }

        private void send(Consumer<Stock> event) {
            event.accept(at(single));
            event.accept(at(cluster.get(random.nextInt(cluster.size()))));
        }

        private void upkeepEverywhere() {
            upkeep(single, world.now, expectedActions);
            deliverAll();
            Collections.shuffle(cluster, random);
            for (Replica replica : cluster) {
                for (List<byte[]> pushes : pushesByOrigin) {
                    pushes.subList(0, random.nextInt(pushes.size() + 1)).forEach(replica::receive);
                }
                upkeep(replica, withinTheLastHour(), actions);
            }
            deliverAll();
        }

        private void deliverAll() {
            for (List<byte[]> pushes : pushesByOrigin) {
                cluster.forEach(replica -> pushes.forEach(replica::receive));
                pushes.clear();
            }
        }

        private Instant withinTheLastHour() {
            return world.ago(random.nextInt(3600));
        }

        private static void upkeep(Replica replica, Instant completeAsOf, List<String> keys) {
            Action<Stock.Order> outbox = (key, order) -> keys.add(key);
            at(replica).withShipments(outbox).upkeep(completeAsOf, outbox);
        }

        private static Stock at(Replica replica) {
            return Stock.of(replica, "stock", LATENESS, KEEP);
        }
    }
}
