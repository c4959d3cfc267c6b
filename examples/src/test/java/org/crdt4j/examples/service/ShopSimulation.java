// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.TreeMap;
import org.crdt4j.events.Lateness;
import org.jspecify.annotations.Nullable;

/**
 * Sixteen hours of a shop on three nodes, judged by a {@link Ledger}. Events come late, twice and to any node, and pushes are
 * lost and reordered. Nodes are killed, cut off or down for hours, the outbox fails, and one or all consumers stop for hours.
 */
final class ShopSimulation {

    static final Instant START = Instant.parse("2026-03-02T00:00:00Z");
    static final List<String> NAMES = List.of("eu", "us", "asia");

    /* All times of the plan are seconds since the start. */
    private static final int MINUTE = 60;
    private static final int HOUR = 3_600;
    private static final int LATE = 20 * MINUTE;
    private static final int TIMEOUT = 30 * MINUTE;
    private static final int BUSY = 16 * HOUR;
    private static final int ORDERS = 150;

    /* An article may have the name of a service. */
    private static final List<String> SCARCE = List.of("tea", "cups/large", "bank");

    final Random random;
    final Ledger ledger;
    final Checkout.Times times;
    final int writesPerKill;
    final List<SimulatedNode> nodes = new ArrayList<>();
    final List<Runnable> pushes = new ArrayList<>();
    final Map<String, Letter> letters = new HashMap<>();
    Instant now = START;

    private final NavigableMap<Integer, List<Runnable>> plan = new TreeMap<>();
    private int second;

    /* The node that gets all events of the order that is being planned, or none. */
    private @Nullable SimulatedNode home;

    private ShopSimulation(long seed, boolean shipsEarly) {
        random = new Random(new SplittableRandom(seed).nextLong());
        ledger = new Ledger(shipsEarly);
        writesPerKill = seed % 3 == 2 ? 80 : 600;
        Duration absence = shipsEarly ? Duration.ofMinutes(30) : Duration.ofDays(999);
        times = new Checkout.Times(
                Lateness.of(Duration.ofSeconds(LATE)), Duration.ofSeconds(TIMEOUT), absence, Duration.ofDays(1));
    }

    static Ledger run(long seed, boolean shipsEarly) {
        ShopSimulation world = new ShopSimulation(seed, shipsEarly);
        NAMES.forEach(name -> world.nodes.add(new SimulatedNode(name, world)));
        world.planDeliveries();
        for (int number = 0; number < ORDERS; number++) {
            world.planOrder("o-" + number, world.random.nextInt(BUSY));
        }
        world.planAbsences();
        world.planOutagesOfConsumers();
        world.play();
        return world.ledger;
    }

    static Map<String, String> faults(long seed, boolean shipsEarly) {
        return run(seed, shipsEarly).faults;
    }

    /** Returns true in one of so many calls, until the last order is placed. */
    boolean fails(int calls) {
        return second < BUSY && random.nextInt(calls) == 0;
    }

    private void play() {
        while (!plan.isEmpty() || second < 100 * HOUR) { // all orders are forgotten by then
            second += second < BUSY + 4 * HOUR ? 3 * MINUTE : second < BUSY + 12 * HOUR ? 15 * MINUTE : 2 * HOUR;
            now = time(second);
            while (!plan.isEmpty() && plan.firstKey() <= second) {
                plan.pollFirstEntry().getValue().forEach(Runnable::run);
            }
            Collections.shuffle(nodes, random);
            for (SimulatedNode node : nodes) {
                node.work();
                if (!fails(4)) {
                    List<Runnable> due = new ArrayList<>(pushes);
                    pushes.clear();
                    Collections.shuffle(due, random);
                    due.stream().filter(push -> !fails(10)).forEach(Runnable::run);
                }
            }
        }
        ledger.close();
        for (SimulatedNode node : nodes) {
            ledger.check(node.checkout.nextUpkeep().isEmpty(), "work is left", node.checkout.nextUpkeep());
            ledger.shelf.forEach((article, units) -> ledger.check(
                    node.checkout.available(article) == units, "the stock differs from the shelf", article));
            ledger.purchases
                    .keySet()
                    .forEach(id -> ledger.check(node.checkout.orders().get(id).isEmpty(), "an order stays", id));
            node.kill();
        }
    }

    /** Takes a new row of the outbox. Some parcels come back, one line at a time. */
    void receive(Letter letter) {
        letters.put(letter.key(), letter);
        ledger.receive(letter);
        if (letter.reason().equals("timeout")) {
            Instant queued = ledger.purchases.get(letter.order()).queuedAfter;
            ledger.check(queued.isBefore(now.minusSeconds(TIMEOUT)), "an order lacks its whole timeout", letter);
        }
        if (letter.kind() != Letter.Kind.PARCEL) {
            return;
        }
        Instant closed = ledger.purchases.get(letter.order()).order.time().plusSeconds(LATE);
        if (nodes.stream().anyMatch(node -> node.emptyAt.isBefore(closed))) {
            ledger.count("early parcels");
            boolean hasWaited = nodes.stream().anyMatch(node -> node.emptyAt.isAfter(closed.plus(times.absence())));
            ledger.check(hasWaited, "a parcel leaves before a consumer has passed its wait", letter);
        }
        if (random.nextInt(6) == 0) {
            letter.lines().forEach((article, units) -> {
                Map<String, Integer> back = Map.of(article, 1 + random.nextInt(units));
                send(new Event.Return(letter.order(), article, back, time(second + 1 + random.nextInt(3 * HOUR))));
            });
        }
    }

    private void planDeliveries() {
        for (String article : SCARCE) {
            for (int hour = 0; hour < BUSY; hour += HOUR) {
                send(new Event.Delivery(
                        article, "d-" + hour, 1 + random.nextInt(7), time(hour + random.nextInt(HOUR))));
            }
        }
    }

    private void planOrder(String id, int placed) {
        Map<String, Integer> lines = new TreeMap<>();
        for (int line = random.nextInt(3); line > 0; line--) {
            lines.put(SCARCE.get(random.nextInt(SCARCE.size())), 1 + random.nextInt(4));
        }
        if (lines.isEmpty() || random.nextInt(4) == 0) {
            lines.put(Ledger.MADE_TO_ORDER, 1);
            send(new Event.Delivery(Ledger.MADE_TO_ORDER, id, 1, time(placed)), random.nextInt(LATE - MINUTE));
        }
        Ledger.Purchase purchase = new Ledger.Purchase(new Event.Order(id, lines, time(placed)));
        ledger.purchases.put(id, purchase);
        home = random.nextInt(3) == 0 ? null : anyNode();
        int deadline = placed + TIMEOUT + LATE - MINUTE;
        purchase.isLost = random.nextInt(40) == 0;
        boolean isPlaced = !purchase.isLost && send(purchase.order) < placed + LATE - MINUTE;
        boolean isApproved = random.nextInt(25) > 0 && send(new Event.Approval(id, time(placed + MINUTE))) < deadline;
        boolean isCharged = random.nextInt(7) > 0 && planCharge(id, "c-1", placed) < deadline;
        purchase.isPunctual = isPlaced && isApproved && isCharged;
        if (random.nextInt(12) == 0) {
            planCharge(id, "c-2", placed);
        }
        for (String reason : List.of("bank", "fraud", "customer")) {
            if (random.nextInt(12) == 0) {
                Event end = new Event.Cancellation(
                        id, reason, time(placed + random.nextInt(random.nextBoolean() ? MINUTE : 2 * HOUR)));
                purchase.isCancelledInTime |= send(end) < placed + LATE - MINUTE;
            }
        }
        home = null;
    }

    /* Most customers pay at once, some with a second card, and a few after hours. */
    private int planCharge(String order, String id, int placed) {
        int kind = random.nextInt(100);
        int paid = placed + random.nextInt(kind < 70 ? MINUTE : kind < 92 ? TIMEOUT : 4 * HOUR);
        int arrival = send(new Event.Charge(order, id, time(paid)));
        if (random.nextInt(14) == 0) {
            send(new Event.Chargeback(order, id, time(paid + random.nextInt(random.nextBoolean() ? HOUR : 50 * HOUR))));
        }
        return arrival;
    }

    private void planAbsences() {
        for (int from = random.nextInt(3 * HOUR); from < BUSY; from += HOUR + random.nextInt(3 * HOUR)) {
            SimulatedNode node = anyNode();
            at(from, () -> {
                node.isCutOff = true;
                node.lacksOutbox = random.nextBoolean();
                node.isDown = random.nextBoolean();
                if (node.isDown) {
                    node.kill();
                }
            });
            planLastUnit(from);
            from += random.nextInt(4 * HOUR);
            at(from, () -> {
                node.isCutOff = false;
                node.lacksOutbox = false;
                node.isDown = false;
            });
        }
    }

    /* Each node sells the only unit of an article, just after one of them has lost its link. */
    private void planLastUnit(int cut) {
        String article = "vase-" + cut;
        for (SimulatedNode node : nodes) {
            home = node;
            String id = "o-" + ledger.purchases.size();
            Instant placed = time(cut + random.nextInt(10 * MINUTE));
            Ledger.Purchase purchase = new Ledger.Purchase(new Event.Order(id, Map.of(article, 1), placed));
            ledger.purchases.put(id, purchase);
            List.of(purchase.order, new Event.Approval(id, placed), new Event.Charge(id, "c-1", placed))
                    .forEach(this::send);
        }
        home = null;
        send(new Event.Delivery(article, "d", 1, time(Math.max(0, cut - LATE))), 0);
    }

    private void planOutagesOfConsumers() {
        for (int from = random.nextInt(8 * HOUR); from < BUSY; from += 3 * HOUR + random.nextInt(8 * HOUR)) {
            List<SimulatedNode> stopped = random.nextBoolean() ? List.of(anyNode()) : nodes;
            at(from, () -> stopped.forEach(node -> node.lacksConsumer = true));
            from += HOUR + random.nextInt(5 * HOUR);
            at(from, () -> stopped.forEach(node -> node.lacksConsumer = false));
            ledger.count("outages of consumers");
        }
    }

    /** Lets an event happen, and returns when it first reaches a queue. A few take longer than the lateness. */
    private int send(Event event) {
        int kind = random.nextInt(100);
        return send(event, random.nextInt(kind < 70 ? 2 : kind < 97 ? LATE : 3 * HOUR));
    }

    private int send(Event event, int delay) {
        int happens = (int) Duration.between(START, event.time()).toSeconds();
        SimulatedNode node = home == null ? anyNode() : home;
        at(happens, () -> ledger.note(event));
        at(happens + delay, () -> node.queue.add(event));
        if (random.nextInt(4) == 0) {
            at(
                    happens + delay + random.nextInt(random.nextBoolean() ? MINUTE : 3 * HOUR),
                    () -> anyNode().queue.add(event));
        }
        return happens + delay;
    }

    private void at(int time, Runnable step) {
        plan.computeIfAbsent(time, key -> new ArrayList<>()).add(step);
    }

    private SimulatedNode anyNode() {
        return nodes.get(random.nextInt(nodes.size()));
    }

    private static Instant time(int seconds) {
        return START.plusSeconds(seconds);
    }
}
