// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Consumer;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.ViewChange;
import org.crdt4j.examples.service.Place;
import org.crdt4j.examples.service.Shop;

/** What the page shows of one node. It has all of that from the listeners, and never reads the node. Thread-safe. */
final class NodeView {

    private static final int POSTS = 5;
    private static final int ORDERS = 10;

    private final String name;
    private final Map<String, Bus> buses = new TreeMap<>();
    private final NavigableMap<Key, Post> posts = newestFirst();
    private final NavigableMap<Key, Order> orders = newestFirst();
    private final Map<String, Long> available = new TreeMap<>();

    private record Key(Instant time, String id) {}

    record Bus(String id, double latitude, double longitude, long millis) {}

    /**
     * A post.
     *
     * @param late whether it has appeared below a newer one
     */
    record Post(String id, String parent, String text, long millis, boolean late) {}

    record Order(
            String id, Map<String, Integer> lines, Cases.Status status, Set<String> missing, Set<String> rejectedBy) {}

    record Rows(String name, List<Bus> buses, List<Post> posts, List<Order> orders, Map<String, Long> available) {}

    /**
     * Listens to a shop that has no events yet, until its replica is closed.
     *
     * @param changed is called after each change
     */
    NodeView(String name, Shop shop, Runnable changed) {
        this.name = name;
        shop.rides().onChange(andThen(this::showBus, changed));
        shop.feed().onChange(andThen(this::showPost, changed));
        shop.checkout().orders().onChange(andThen(this::showOrder, changed));
        shop.checkout().stock().onAvailable((article, units) -> {
            showAvailable(article, units);
            changed.run();
        });
    }

    private static <T> Consumer<T> andThen(Consumer<T> listener, Runnable changed) {
        return listener.andThen(change -> changed.run());
    }

    private synchronized void showBus(ViewChange<LatestValues.Reading<Place>> change) {
        buses.remove(change.id());
        change.after().ifPresent(reading -> {
            Place place = reading.value();
            long millis = reading.time().toEpochMilli();
            buses.put(change.id(), new Bus(change.id(), place.latitude(), place.longitude(), millis));
        });
    }

    private synchronized void showPost(ViewChange<Feed.Post<String>> change) {
        change.before().ifPresent(old -> posts.remove(new Key(old.time(), old.id())));
        change.after().ifPresent(now -> {
            Key key = new Key(now.time(), now.id());
            boolean isLate = posts.lowerKey(key) != null;
            Post row = new Post(
                    now.id(), now.parent().orElse(""), now.value(), now.time().toEpochMilli(), isLate);
            put(posts, key, row, POSTS);
        });
    }

    private synchronized void showOrder(ViewChange<Cases.Case<Map<String, Integer>>> change) {
        change.before().ifPresent(old -> orders.remove(new Key(old.time(), old.id())));
        change.after().ifPresent(now -> {
            Order row = new Order(now.id(), new TreeMap<>(now.value()), now.status(), now.missing(), now.rejectedBy());
            put(orders, new Key(now.time(), now.id()), row, ORDERS);
        });
    }

    private synchronized void showAvailable(String article, long units) {
        available.put(article, units);
    }

    synchronized Rows rows() {
        return new Rows(
                name,
                List.copyOf(buses.values()),
                List.copyOf(posts.values()),
                List.copyOf(orders.values()),
                new TreeMap<>(available));
    }

    private static <T> NavigableMap<Key, T> newestFirst() {
        return new TreeMap<>(
                Comparator.comparing(Key::time).thenComparing(Key::id).reversed());
    }

    private static <T> void put(NavigableMap<Key, T> rows, Key key, T row, int most) {
        rows.put(key, row);
        if (rows.size() > most) {
            rows.pollLastEntry();
        }
    }
}
