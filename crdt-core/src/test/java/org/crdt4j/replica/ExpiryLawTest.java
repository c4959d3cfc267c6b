// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The law of expiry: an object that is changed concurrently with its expiry ends as if it had not expired. It has each item once that was
 * added and not removed, in the order in which the writers saw them. The law tolerates two cases, which {@link ExpiryLimitsTest} shows,
 * and demands that the replicas agree in these too.
 */
@Tag("simulation")
final class ExpiryLawTest {

    private static final Duration LIFETIME = Duration.ofMinutes(30);
    private static final List<Duration> ABSENCES = List.of(Duration.ZERO, Duration.ofHours(3), Duration.ofDays(400));
    private static final int REPLICAS = 5;

    @TempDir
    private Path folder;

    @Test
    void concurrentChanges_keepEachItemOnce() {
        LongStream.of(Scale.seeds(4, 40)).forEach(this::play);
    }

    @ParameterizedTest
    @ValueSource(longs = {104, 546, 615, 739, 1_000_111, 1_000_162, 73_310_081, 73_310_153})
    @Tag("long")
    void historiesThatReachALimit_keepTheRestOfTheLaw(long seed) {
        play(seed);
    }

    private void play(long seed) {
        try {
            History history = new History(seed);
            if (seed % 2 == 1) {
                history.dropAnObject();
            }
            history.play();
        } catch (AssertionError | RuntimeException failure) {
            throw new AssertionError("-Dcrdt4j.seed=" + seed + ": " + failure.getMessage(), failure);
        }
    }

    private record Expiry(Shelf shelf, VersionVector clock) {}

    private record Removal(Shelf shelf, int item, History.Site site) {}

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

        /* the latest race */
        private final List<Expiry> expiries = new ArrayList<>();
        private final List<Removal> removals = new ArrayList<>();
        private List<Site> writers = List.of();

        History(long seed) {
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

            /* The objects of this race on whose expiry the replica could act, and those for which it has restarted while it still waited. */
            private final Set<Shelf> settled = new HashSet<>();
            private final Set<Shelf> interrupted = new HashSet<>();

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

            VersionVector clockOf(Shelf shelf) {
                return replica.state()
                        .objects()
                        .find(shelf.name())
                        .map(entry -> entry.clock().vector())
                        .orElse(VersionVector.empty());
            }

            private boolean hasExpiryOf(Shelf shelf) {
                return expiries.stream()
                        .anyMatch(expiry ->
                                expiry.shelf.equals(shelf) && replica.version().covers(expiry.clock));
            }

            void noteSettled() {
                shelves.stream()
                        .filter(shelf -> hasExpiryOf(shelf) && replica.version().covers(clockOf(shelf)))
                        .forEach(settled::add);
            }

            void restart() {
                shelves.stream()
                        .filter(shelf -> hasExpiryOf(shelf) && !settled.contains(shelf))
                        .forEach(interrupted::add);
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
            expiries.clear();
            removals.clear();
            sites.forEach(site -> site.settled.clear());
            sites.forEach(site -> site.interrupted.clear());
            writers = List.copyOf(sites.subList(0, 1 + random.nextInt(3)));
            millis += LIFETIME.toMillis() + 1;
            for (Site site : sites.subList(writers.size(), writers.size() + 1 + random.nextInt(2))) {
                site.replica.expire();
                assertEquals(Set.of(), site.replica.names());
                shelves.forEach(shelf -> expiries.add(new Expiry(shelf, site.clockOf(shelf))));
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
                sites.forEach(Site::noteSettled);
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
                boolean removes =
                        mayRemove && before.stream().anyMatch(item -> isOld(shelf, item)) && random.nextBoolean();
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
                    before.stream()
                            .filter(each -> !after.contains(each))
                            .forEach(each -> removals.add(new Removal(shelf, each, site)));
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
                tolerateRestarts(shelf, items);
                assertEquals(
                        List.copyOf(wanted.get(shelf.name())),
                        items.stream().sorted().toList(),
                        shelf.name());
                sites.forEach(site -> assertEquals(items, shelf.items().apply(site.replica), shelf.name()));
                for (int writer = 0; writer < writers.size() && shelf.isOrdered(); writer++) {
                    boolean isInterrupted = writers.get(writer).interrupted.contains(shelf);
                    List<Integer> view = views.get(shelf.name()).get(writer);
                    checkOrder(
                            shelf,
                            view.stream()
                                    .filter(item -> !isInterrupted || isOld(shelf, item))
                                    .toList(),
                            items);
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

        /* An interrupted replica writes nothing back, does not report what it has removed, and does not put its inserts in order. */
        private void tolerateRestarts(Shelf shelf, List<Integer> items) {
            if (writers.stream().allMatch(writer -> writer.interrupted.contains(shelf))
                    && items.stream().noneMatch(item -> isOld(shelf, item))) {
                wanted.get(shelf.name()).removeIf(item -> isOld(shelf, item));
            }
            for (int item : items) {
                List<Site> removers = removals.stream()
                        .filter(removal -> removal.shelf.equals(shelf) && removal.item == item)
                        .map(Removal::site)
                        .toList();
                if (isOld(shelf, item)
                        && !removers.isEmpty()
                        && removers.stream().allMatch(site -> site.interrupted.contains(shelf))) {
                    wanted.get(shelf.name()).add(item);
                }
            }
        }

        private void checkOrder(Shelf shelf, List<Integer> view, List<Integer> items) {
            for (int last = 0; last < view.size(); last++) {
                int place = items.indexOf(view.get(last));
                for (int first = 0; first < last && place >= 0; first++) {
                    assertTrue(
                            items.indexOf(view.get(first)) < place
                                    || hasLostAllOldItems(shelf, view.subList(first, last + 1), items),
                            () -> "the order of " + shelf.name() + " is " + items + ", but a writer saw " + view);
                }
            }
        }

        /* Only the old items between two inserts, when they are written back, restore the order of these. */
        private boolean hasLostAllOldItems(Shelf shelf, List<Integer> part, List<Integer> items) {
            List<Integer> old = part.stream().filter(item -> isOld(shelf, item)).toList();
            return !old.isEmpty() && Collections.disjoint(old, items);
        }

        /** Returns whether an item is from before the latest race. */
        private boolean isOld(Shelf shelf, int item) {
            return item <= expiring.getOrDefault(shelf.name(), Integer.MAX_VALUE);
        }

        private <T> T any(List<T> some) {
            return some.get(random.nextInt(some.size()));
        }
    }
}
