// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.examples.service.Checkout;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Letter.Kind;

/** Makes up the events of one shop, and computes its letters and its stock without the library. */
final class CentralBooks {

    static final List<String> ARTICLES = List.of("tea", "cup", "lamp", "pump");

    private final Random random;
    private final List<Event> events = new ArrayList<>();
    private final List<String> letters = new ArrayList<>();
    private final Map<String, Long> units = new HashMap<>();
    private final List<String> unpaid = new ArrayList<>();
    private final List<String> returnable = new ArrayList<>();
    private int ids;

    CentralBooks(Random random) {
        this.random = random;
    }

    /** Adds orders of each fate, and returns and late charges for those of the last wave, which have to be decided by now. */
    void wave(int orders, Instant start) {
        for (String id : unpaid) {
            charge(id, start);
            expect(id, Kind.REFUND, Map.of());
        }
        for (String id : returnable) {
            events.add(new Event.Return(id, "r", Map.of("tea", 1), start));
            expect(id, Kind.RETURN, Map.of("tea", 1));
            expect(id, Kind.REFUND, Map.of("tea", 1));
            units.merge("tea", 1L, Long::sum);
        }
        unpaid.clear();
        returnable.clear();
        deliver("tea", 10 * orders, start);
        deliver("cup", 10 * orders, start);
        deliver("lamp", orders / 3, start);
        for (int number = 1; number <= orders; number++) {
            if (number % 3 == 0) {
                orderLamps(start.plusMillis(number));
            } else {
                orderTea(start.plusMillis(number));
            }
        }
    }

    /* Lamps are scarce, and go to the earliest orders. */
    private void orderLamps(Instant time) {
        Map<String, Integer> lines = Map.of("lamp", 1 + random.nextInt(3), "cup", 1);
        if (lines.get("lamp") <= units.get("lamp")) {
            sell(lines, time);
        } else {
            chargeInVain(order(lines, time), Kind.REFUND, time);
        }
    }

    private void orderTea(Instant time) {
        Map<String, Integer> lines = Map.of("tea", 1 + random.nextInt(3), "cup", 1 + random.nextInt(2));
        switch (random.nextInt(5)) {
            case 0 -> returnable.add(sell(lines, time));
            case 1 -> {
                String id = sell(lines, time);
                events.add(new Event.Charge(id, "second", time));
                expect(id, Kind.REFUND, Map.of());
            }
            case 2 -> {
                String id = order(lines, time);
                events.add(new Event.Cancellation(id, "customer", time));
                chargeInVain(id, Kind.REFUND, time);
            }
            case 3 -> {
                String id = order(lines, time);
                events.add(new Event.Chargeback(id, "first", time));
                chargeInVain(id, Kind.CHARGEBACK, time);
            }
            default -> {
                String id = order(lines, time);
                unpaid.add(id);
                expect(id, Kind.CANCELLATION, Map.of());
            }
        }
    }

    void deliver(String article, int count, Instant time) {
        events.add(new Event.Delivery(article, "d" + ids++, count, time));
        units.merge(article, (long) count, Long::sum);
    }

    /** Adds a paid order that has to be shipped, and returns its ID. */
    String sell(Map<String, Integer> lines, Instant time) {
        String id = order(lines, time);
        charge(id, time);
        expect(id, Kind.PARCEL, lines);
        lines.forEach((article, count) -> units.merge(article, (long) -count, Long::sum));
        return id;
    }

    private String order(Map<String, Integer> lines, Instant time) {
        String id = "o" + ids++;
        events.add(new Event.Order(id, lines, time));
        events.add(new Event.Approval(id, time));
        return id;
    }

    private void charge(String id, Instant time) {
        events.add(new Event.Charge(id, "first", time));
        expect(id, Kind.RECEIPT, Map.of());
    }

    private void chargeInVain(String id, Kind wayBack, Instant time) {
        charge(id, time);
        expect(id, Kind.CANCELLATION, Map.of());
        expect(id, wayBack, Map.of());
    }

    void expect(String order, Kind kind, Map<String, Integer> lines) {
        letters.add(describe(order, kind, lines));
    }

    static String describe(String order, Kind kind, Map<String, Integer> lines) {
        return order + " " + kind + " " + new TreeMap<>(lines);
    }

    /** Returns the new events in a random order, and about a fifth of them twice. */
    List<Event> takeEvents() {
        List<Event> taken = new ArrayList<>(events);
        events.stream().filter(event -> random.nextInt(5) == 0).forEach(taken::add);
        events.clear();
        Collections.shuffle(taken, random);
        return taken;
    }

    List<String> letters() {
        return letters.stream().sorted().toList();
    }

    /** Returns what {@link #stateOf} has to show in the end. */
    String state() {
        return ARTICLES.stream().map(article -> units.getOrDefault(article, 0L)).toList() + " idle";
    }

    static String stateOf(Checkout checkout) {
        return ARTICLES.stream().map(checkout::available).toList()
                + checkout.nextUpkeep().map(time -> " due at " + time).orElse(" idle");
    }
}
