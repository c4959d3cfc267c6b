// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.servicedemo;

import static org.crdt4j.examples.servicedemo.Fixtures.PATIENCE;
import static org.crdt4j.examples.servicedemo.Fixtures.TIMES;
import static org.crdt4j.examples.servicedemo.Fixtures.awaitEmpty;
import static org.crdt4j.examples.servicedemo.Fixtures.awaitEqual;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.crdt4j.examples.service.Database;
import org.crdt4j.examples.service.Event;
import org.crdt4j.examples.service.Place;
import org.crdt4j.examples.service.Service;
import org.crdt4j.examples.service.Settings;
import org.crdt4j.examples.service.Shop;
import org.crdt4j.examples.service.SqlOutbox;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two real nodes get the traffic of the demo, and have to end with the results of {@link Central}. */
@Tag("slow")
@Timeout(600)
final class CentralResultsTest {

    private static final long SEED = Long.getLong("crdt4j.seed", ServicesCommand.SEED);

    @TempDir
    Path directory;

    private final Fixtures.SteppedClock clock = new Fixtures.SteppedClock();
    private final List<MemoryQueue> queues = List.of(new MemoryQueue(), new MemoryQueue());
    private final Map<Integer, Service> running = new TreeMap<>();
    private final List<Event> arrived = new ArrayList<>();
    private final List<Set<String>> shownBuses = List.of(ConcurrentHashMap.newKeySet(), ConcurrentHashMap.newKeySet());
    private Traffic traffic;
    private Database database;
    private SqlOutbox outbox;

    @AfterEach
    void stopAll() throws SQLException {
        running.values().forEach(Service::close);
        database.close();
    }

    @Test
    @Tag("long")
    void resultsAreTheCentralOnes_acrossACutLinkAndRestarts() throws Exception {
        System.out.println("seed " + SEED);
        traffic = new Traffic(Fixtures.recordings(), SEED);
        database = new Database("jdbc:sqlite:" + directory.resolve("outbox.db"));
        outbox = new SqlOutbox(database, clock);
        start(0);
        start(1);
        running.forEach((node, service) -> service.shop()
                .rides()
                .onChange(change -> change.after()
                        .ifPresentOrElse(
                                reading -> shownBuses.get(node).add(change.id()),
                                () -> shownBuses.get(node).remove(change.id()))));
        play(40);
        running.values().forEach(service -> service.node().catchUp(1, PATIENCE).join());

        service(1).node().links().cutAll();
        play(50); // longer than the lateness, the timeout and the silence
        assertNotEquals(posts(service(0).shop()), posts(service(1).shop()));
        awaitUpkeepOfBoth();
        service(1).node().links().healAll();
        play(20);

        for (int node = 0; node < 2; node++) {
            assertTrue(service(node).node().awaitPeers(1, PATIENCE));
            Objects.requireNonNull(running.remove(node)).close();
            play(20); // its queue fills for longer than the lateness and the timeout
            start(node);
            play(25);
        }

        Central central = new Central(arrived);
        for (Service service : running.values()) {
            awaitEqual(central.places(clock.instant(), TIMES.silence()), () -> places(service.shop()), "places");
        }
        compareFinalResults(central);
    }

    private void compareFinalResults(Central central) throws Exception {
        List<String> letters = new ArrayList<>();
        awaitEqual(
                List.copyOf(central.letters),
                () -> {
                    clock.advance(1); // ends all waits
                    outbox.send((shop, letter) -> letters.add(letter.kind() + " " + letter.key()));
                    return letters.stream().sorted().toList();
                },
                "letters");
        for (Service service : running.values()) {
            Shop shop = service.shop();
            awaitEqual(
                    Optional.empty(),
                    () -> {
                        clock.advance(1);
                        return shop.checkout().nextUpkeep();
                    },
                    "work that is left");
            awaitEqual(central.posts, () -> posts(shop), "posts");
            central.available.forEach(
                    (article, units) -> assertEquals(units, shop.checkout().available(article), article));
            for (Map.Entry<String, String> order : central.orders.entrySet()) {
                awaitEqual(order.getValue(), () -> status(shop, order.getKey()), order.getKey());
            }
        }
        stopAll();
        outbox.send((shop, letter) -> letters.add(letter.kind() + " " + letter.key()));
        assertEquals(central.letters.size(), letters.size(), "no letter follows");
        queues.forEach(queue -> assertEquals(List.of(), queue.deadLetters()));
        assertEquals(
                Set.of("RECEIPT", "CANCELLATION", "REFUND", "PARCEL"),
                letters.stream().map(letter -> letter.split(" ", 2)[0]).collect(Collectors.toSet()));
        assertTrue(central.orders.containsValue("[timeout]"));
        assertTrue(central.posts.stream().anyMatch(post -> post.parent().isPresent()));
    }

    /* The upkeep reports a silent bus. So both nodes then have had the chance to decide too early. */
    private void awaitUpkeepOfBoth() throws Exception {
        for (int node = 0; node < 2; node++) {
            Set<String> shown = shownBuses.get(node);
            awaitEqual(places(service(node).shop()).keySet(), () -> Set.copyOf(shown), "buses of the listener");
        }
    }

    private void start(int node) throws InterruptedException {
        String name = TwoNodes.NAMES.get(node);
        List<String> seeds = running.values().stream()
                .map(other -> other.node().address().toString())
                .toList();
        Settings settings =
                new Settings(name, TwoNodes.NAMES, directory.resolve(name), Settings.Network.local(0, seeds), 0, TIMES);
        running.put(node, new Service(settings, queues.get(node), outbox, clock));
        assertTrue(service(node).node().awaitPeers(seeds.size(), PATIENCE));
        awaitEmpty(queues.get(node));
    }

    private Service service(int node) {
        return Objects.requireNonNull(running.get(node));
    }

    private void play(int seconds) throws InterruptedException {
        for (int second = 0; second < seconds; second++) {
            for (Traffic.Arrival arrival : traffic.next(clock.instant())) {
                arrived.add(arrival.event());
                queues.get(arrival.node()).add(arrival.event());
            }
            for (int node : running.keySet()) {
                awaitEmpty(queues.get(node));
            }
            clock.advance(1);
        }
    }

    private static Map<String, Place> places(Shop shop) {
        Map<String, Place> places = new TreeMap<>();
        shop.rides().snapshot().forEach((bus, reading) -> places.put(bus, reading.value()));
        return places;
    }

    private static List<Event.Post> posts(Shop shop) {
        return shop.feed().after("", 1_000).stream()
                .map(post -> new Event.Post(post.id(), post.parent(), post.value(), post.time()))
                .toList();
    }

    private static String status(Shop shop, String id) {
        return shop.checkout()
                .orders()
                .get(id)
                .map(order -> order.rejectedBy().toString())
                .orElse("unknown");
    }
}
