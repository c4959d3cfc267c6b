// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The law of expiry: an object that is changed concurrently with its expiry ends as if it had not expired. It has each item once that was
 * added and not removed, in the order in which the writers saw them.
 */
final class ExpiryLawTest {

    private static final Duration LIFETIME = Duration.ofMinutes(30);
    private static final List<Duration> ABSENCES = List.of(Duration.ZERO, Duration.ofHours(3), Duration.ofDays(400));
    private static final int REPLICAS = 5;

    @TempDir
    private Path folder;

    @Test
    void concurrentChanges_keepEachItemOnce() {
        for (int seed = 0; seed < Scale.of(40); seed++) {
            try {
                History history = new History(seed);
                if (seed % 2 == 1) {
                    history.dropAnObject();
                }
                history.play();
            } catch (AssertionError | RuntimeException failure) {
                throw new AssertionError("seed " + seed + ": " + failure.getMessage(), failure);
            }
        }
    }

    private final class History {

        private final Random random;
        private final List<Shelf> shelves;
        private final List<Site> sites;
        private final List<byte[]> messages = new ArrayList<>();
        private long millis = 1_800_000_000_000L;

        /* the model, by the name of the object */
        private final Map<String, Set<Integer>> wanted = new HashMap<>();
        private final Map<String, Integer> added = new HashMap<>();
        private final Map<String, Integer> expiring = new HashMap<>();
        private final Map<String, List<List<Integer>>> views = new HashMap<>();

        History(int seed) {
            random = new Random(seed * 7_919L);
            shelves = new ArrayList<>(Shelf.ofEveryType());
            Collections.shuffle(shelves, random);
            shelves.subList(3, shelves.size()).clear();
            shelves.forEach(shelf -> wanted.put(shelf.name(), new TreeSet<>()));
            sites = new ArrayList<>(
                    IntStream.rangeClosed(1, REPLICAS).mapToObj(Site::new).toList());
        }

        private final class Site {

            private final int number;
            private final Storage storage = new InMemoryStorage();
            private final StringBuilder heard = new StringBuilder();
            private Replica replica;

            Site(int number) {
                this.number = number;
                replica = open();
            }

            private Replica open() {
                Replica opened = Replica.builder("site-" + number)
                        .id(ReplicaId.of(number))
                        .storage(storage)
                        .time(() -> Instant.ofEpochMilli(millis))
                        .ticker(() -> millis * 1_000_000)
                        .timeToLive("cart/", LIFETIME)
                        .open();
                opened.onPush(messages::add);
                heard.setLength(0);
                opened.text("cart/text")
                        .onChange(
                                heard::append,
                                change -> change.change()
                                        .splices()
                                        .forEach(splice -> heard.replace(
                                                splice.index(), splice.index() + splice.removed(), splice.inserted())));
                return opened;
            }

            void restart() {
                replica.close();
                replica = open();
            }
        }

        /** After this, the notes of expiries refer to versions, which must hide no concurrent change. */
        void dropAnObject() {
            for (Site site : sites) {
                site.replica.set("cart/earlier").add("tea");
                site.replica.set("cart/earlier").delete();
            }
            for (int hour = 0; hour < 3; hour++) {
                millis += Duration.ofHours(1).toMillis();
                talk();
            }
            sites.forEach(site -> assertEquals(
                    REPLICAS, site.replica.state().received().floor().size()));
        }

        void play() {
            for (int step = 0; step < 5; step++) {
                change(any(sites), step > 1);
                talk();
            }
            change(any(sites), false);
            talk();
            for (int race = 0, races = 1 + random.nextInt(2); race < races; race++) {
                race();
                check();
            }
            millis += 2 * LIFETIME.toMillis();
            sites.forEach(site -> site.replica.expire());
            talk();
            sites.forEach(site -> assertEquals(Set.of(), site.replica.names(), "the objects expire in the end"));
        }

        /** Some replicas expire the objects while the others change them, and then they meet in any order. */
        private void race() {
            Collections.shuffle(sites, random);
            expiring.putAll(added);
            List<Site> writers = sites.subList(0, 1 + random.nextInt(3));
            millis += LIFETIME.toMillis() + 1;
            for (Site site : sites.subList(writers.size(), writers.size() + 1 + random.nextInt(2))) {
                site.replica.expire();
                assertEquals(Set.of(), site.replica.names());
            }
            millis += any(ABSENCES).toMillis();
            for (Site writer : writers) {
                IntStream.range(0, random.nextInt(2)).forEach(step -> change(writer, true));
                change(writer, false);
            }
            views.clear();
            for (Shelf shelf : shelves) {
                views.put(
                        shelf.name(),
                        writers.stream()
                                .map(writer -> shelf.items().apply(writer.replica))
                                .toList());
            }
            for (int steps = random.nextInt(30), step = 0; step < steps; step++) {
                disturb();
                if (step == steps / 2 && random.nextBoolean()) {
                    change(any(sites), true);
                }
            }
            talk();
            talk();
        }

        private void disturb() {
            Site from = any(sites);
            Site to = any(sites);
            switch (from == to ? 0 : random.nextInt(8)) {
                case 0 -> to.restart();
                case 1, 2 ->
                    IntStream.range(0, 6)
                            .forEach(step -> to.replica.receive(
                                    messages.get(messages.size() - 1 - random.nextInt(Math.min(20, messages.size())))));
                case 3 -> Talk.deliver(from.replica, to.replica, from.replica.digest());
                case 4 -> {
                    Path file = folder.resolve("export");
                    from.replica.exportTo(file);
                    to.replica.importFrom(file);
                }
                case 5 -> {
                    List<byte[]> answer = Talk.answer(from.replica, to.replica);
                    answer.subList(0, random.nextInt(answer.size() + 1)).forEach(to.replica::receive);
                }
                default -> from.replica.deltasSince(to.replica.version()).forEach(to.replica::receive);
            }
        }

        /** Adds an item to each object, or may remove one. */
        private void change(Site site, boolean mayRemove) {
            millis++;
            for (Shelf shelf : shelves) {
                List<Integer> before = shelf.items().apply(site.replica);
                /* To empty an object that shows only the concurrent changes is to delete it, and then nothing comes back. */
                int old = expiring.getOrDefault(shelf.name(), Integer.MAX_VALUE);
                boolean removes = mayRemove && before.stream().anyMatch(item -> item <= old) && random.nextBoolean();
                int index = random.nextInt(before.size() + (removes ? 0 : 1));
                int item = removes ? before.get(index) : added.merge(shelf.name(), 1, Integer::sum);
                Shelf.Change change = removes ? shelf.remove() : shelf.add();
                if (random.nextBoolean()) {
                    site.replica.update(transaction -> change.apply(transaction, index, item));
                } else {
                    change.apply(site.replica, index, item);
                }
                List<Integer> after = shelf.items().apply(site.replica);
                wanted.get(shelf.name()).removeIf(each -> before.contains(each) && !after.contains(each));
                if (removes) {
                    wanted.get(shelf.name()).remove(item);
                } else {
                    wanted.get(shelf.name()).add(item);
                }
            }
        }

        private void talk() {
            Talk.among(sites.stream().map(site -> site.replica).toArray(Replica[]::new));
        }

        private void check() {
            for (Shelf shelf : shelves) {
                List<Integer> items = shelf.items().apply(sites.get(0).replica);
                assertEquals(
                        List.copyOf(wanted.get(shelf.name())),
                        items.stream().sorted().toList(),
                        shelf.name());
                sites.forEach(site -> assertEquals(items, shelf.items().apply(site.replica), shelf.name()));
                for (List<Integer> view : shelf.isOrdered() ? views.get(shelf.name()) : List.<List<Integer>>of()) {
                    assertEquals(
                            view.stream().filter(items::contains).toList(),
                            items.stream().filter(view::contains).toList(),
                            "the order of " + shelf.name());
                }
                if (shelf.name().equals("cart/rich")) {
                    assertEquals(items, Shelf.itemsWithMarks(sites.get(0).replica), "the items with their marks");
                }
            }
            for (Site site : sites) {
                Invariants.check(site.replica);
                assertEquals(site.replica.text("cart/text").toString(), site.heard.toString(), "what a listener heard");
                assertEquals(sites.get(0).replica.version(), site.replica.version());
            }
        }

        private <T> T any(List<T> some) {
            return some.get(random.nextInt(some.size()));
        }
    }
}
