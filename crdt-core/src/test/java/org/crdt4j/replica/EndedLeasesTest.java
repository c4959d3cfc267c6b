// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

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
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.house.Scale;
import org.crdt4j.map.ExpiringMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Compares all readers and listeners of an expiring map with a model in which an entry is gone at its deadline. The parameter of each test is
 * the number of observed-remove maps around the expiring one.
 */
final class EndedLeasesTest {

    private static final String NAME = "codes";
    private static final String ROOM = "room";
    private static final int KEYS = 40;

    private record Lease(int value, long millis, long deadline) {}

    private long millis;
    private int depth;
    private final Map<Integer, Lease> model = new HashMap<>();

    /* how many entries have left the model, by expiry or removal */
    private int ends;

    private final List<Mirror> mirrors = new ArrayList<>();

    private Replica open(long id) {
        return Replica.builder("site-" + id)
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochMilli(1_000_000 + millis))
                .ticker(() -> Long.MAX_VALUE - 500_000_000 + millis * 1_000_000)
                .open();
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void readersAndListeners_followTheModel(int maps) {
        depth = maps;
        for (int seed = 0; seed < Scale.of(3, 30); seed++) {
            Random random = new Random(seed);
            assertDoesNotThrow(() -> play(random), "seed " + seed);
        }
    }

    private void play(Random random) {
        model.clear();
        millis = 0;
        try (Replica replica = open(1);
                Replica peer = open(2)) {
            peer.onPush(replica::receive);
            mirrors.clear();
            List<Set<? extends Map.Entry<?, ?>>> snapshots = new ArrayList<>();
            List<Map<?, ?>> expected = new ArrayList<>();
            for (int step = 0; step < 300; step++) {
                act(replica, peer, random);
                if (random.nextInt(80) == 0) {
                    mirrors.add(new Mirror(replica, random.nextBoolean()));
                }
                checkReads(replica, random.nextInt(KEYS));
                assertEquals(
                        shown().size(),
                        innermost(replica.plainValue(NAME).orElse(null)).size());
                snapshots.add(handle(replica).view().entrySet());
                expected.add(shown());
            }
            Invariants.check(replica);
            replica.expire();
            assertEquals(expected, snapshots.stream().map(this::contentOf).toList(), "snapshots stay as they were");
            for (Mirror mirror : mirrors) {
                assertEquals(List.of(), mirror.contradictions);
                assertEquals(shown(), mirror.entries);
                assertEquals(
                        ends - mirror.endsBefore - mirror.overwritten, mirror.removals, "each other end is heard once");
            }
        }
    }

    private void act(Replica replica, Replica peer, Random random) {
        int key = random.nextInt(KEYS);
        int own = key & ~1;
        int value = random.nextInt(3);
        long lease = 1L + random.nextInt(3_000);
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> {
                beforePut(own);
                update(replica, map -> map.put(own, value, Duration.ofMillis(lease)));
                put(own, value, lease);
            }
            case 3, 4 -> {
                beforePut(key | 1);
                update(peer, map -> map.put(key | 1, value, Duration.ofMillis(lease)));
                put(key | 1, value, lease);
            }
            case 5 -> {
                renew(replica, own);
                renewed(own, model.get(own));
            }
            case 6 -> {
                update(replica, map -> map.remove(own));
                ends += model.remove(own) == null ? 0 : 1;
            }
            case 7 -> transact(replica, own, random);
            case 8 -> maintain(replica, key, random);
            default -> {
                millis += random.nextInt(500);
                dropEnded();
            }
        }
    }

    /* Time passes within the transaction. Its reads do not notice that, and its leases count from the commit. */
    private void transact(Replica replica, int key, Random random) {
        Lease before = model.get(key);
        boolean fails = random.nextInt(4) == 0;
        Consumer<Transaction> body = tx -> {
            checkReads(tx, key);
            millis += random.nextInt(500);
            checkReads(tx, key);
            renew(tx, key);
            checkReads(tx, key);
            checkReads(replica, key);
            if (fails) {
                throw new UnsupportedOperationException();
            }
        };
        if (fails) {
            assertThrows(UnsupportedOperationException.class, () -> replica.update(body));
        } else {
            replica.update(body);
        }
        renewed(key, fails ? null : before);
        dropEnded();
    }

    private void beforePut(int key) {
        for (Mirror mirror : mirrors) {
            mirror.overwritten += !model.containsKey(key) && mirror.entries.containsKey(key) ? 1 : 0;
        }
    }

    private void maintain(Replica replica, int key, Random random) {
        switch (random.nextInt(6)) {
            case 0 -> replica.expire();
            case 1 -> replica.parts().tick();
            default -> {
                for (int read = 0; depth == 0 && read < 300; read++) { // the map then answers without a lock
                    replica.expiringMap(NAME).get(key);
                }
            }
        }
    }

    private void renew(ReplicaObjects objects, int key) {
        if (depth == 0) {
            assertEquals(model.containsKey(key), objects.expiringMap(NAME).renew(key));
        } else {
            update(
                    objects,
                    map -> assertEquals(model.containsKey(key), !map.renew(key).isBottom()));
        }
    }

    private void renewed(int key, Lease before) {
        if (before != null) {
            put(key, before.value, before.millis);
        }
    }

    private void put(int key, int value, long lease) {
        model.put(key, new Lease(value, lease, millis + lease));
    }

    private void dropEnded() {
        int before = model.size();
        model.values().removeIf(lease -> lease.deadline <= millis);
        ends += before - model.size();
    }

    private Map<Integer, Integer> shown() {
        Map<Integer, Integer> shown = new HashMap<>();
        model.forEach((key, lease) -> shown.put(key, lease.value));
        return shown;
    }

    private void checkReads(ReplicaObjects objects, int key) {
        Map<Integer, Integer> shown = shown();
        Optional<Integer> value = Optional.ofNullable(shown.get(key));
        assertEquals(shown, innermost(handle(objects).value()));
        assertEquals(
                List.of(value, shown.size(), shown.isEmpty()),
                read(objects, map -> List.of(map.get(key), map.size(), map.isEmpty())));
        if (depth == 0) {
            ReplicatedExpiringMap<Integer, Integer> map = objects.expiringMap(NAME);
            assertEquals(value, map.get(key));
            assertEquals(shown.size(), map.size());
            assertEquals(shown.isEmpty(), map.isEmpty());
            assertEquals(shown, map.snapshot());
            assertEquals(shown, new HashMap<>(map.snapshot()));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void writesAlone_keepTheStateSmall(int maps) {
        depth = maps;
        try (Replica replica = open(1)) {
            for (int number = 0; number < 500; number++) {
                int key = number;
                update(replica, map -> map.put(key, 1, Duration.ofSeconds(1)));
                millis += 100;
            }
            int stored = read(replica, map -> map.frozenStore().size());
            assertEquals(15, stored, 5, "the entries of the last lease, and of at most a second before");
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void endThatIsOverwritten_isNotHeard_andAnyOtherOnce(int maps) {
        depth = maps;
        try (Replica replica = open(1);
                Replica peer = open(2)) {
            peer.onPush(replica::receive);
            Mirror mirror = new Mirror(replica, false);
            List<Consumer<Consumer<ExpiringMap<Integer, Integer>>>> writers = List.of(
                    puts -> update(replica, puts),
                    puts -> replica.update(tx -> update(tx, puts)),
                    puts -> update(peer, puts));
            for (var writer : writers) {
                int before = mirror.removals;
                writer.accept(map -> fill(map, 0, 3, 1));
                millis += 5_000;
                writer.accept(map -> fill(map, 0, 2, 2));
                replica.expire();
                assertEquals(Map.of(0, 2, 1, 2), mirror.entries);
                assertEquals(before + 1, mirror.removals);
            }
            assertEquals(List.of(), mirror.contradictions);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void write_takesOnAPortionOfTheEnds_andLaterWritesTheRest(int maps) {
        depth = maps;
        try (Replica replica = open(1)) {
            update(replica, map -> fill(map, 0, 1_000, 1));
            Mirror mirror = new Mirror(replica, false);
            millis += 5_000;
            List<Map<Integer, Integer>> snapshots = new ArrayList<>();
            for (int write = 1; write <= 8; write++) {
                snapshots.add(read(replica, ExpiringMap::value));
                replica.counter("other").increment();
                assertEquals(Math.min(1_000, 129 * write), mirror.removals);
            }
            assertTrue(this.<Boolean>read(replica, ExpiringMap::isStoreEmpty));
            for (Map<Integer, Integer> snapshot : snapshots) {
                assertEquals(0, snapshot.size());
                assertEquals(
                        List.of(),
                        snapshot.keySet().stream().filter(key -> key >= 0).toList());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void largeWrites_removeAsMuchAsTheyAdd(int maps) {
        depth = maps;
        try (Replica replica = open(1)) {
            for (int round = 0; round < 5; round++) {
                int first = 400 * round;
                replica.update(tx -> update(tx, map -> fill(map, first, 400, 1)));
                assertEquals(
                        400,
                        this.<Integer>read(replica, map -> map.frozenStore().size()));
                millis += 5_000;
            }
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2})
    void noEntryEnds_betweenReadsThatAreMadeTogether(int maps) {
        depth = maps;
        try (Replica replica = open(1)) {
            update(replica, map -> map.put(0, 1, Duration.ofSeconds(1)));
            put(0, 1, 1_000);
            replica.parts().readTogether(() -> {
                checkReads(replica, 0);
                millis += 5_000;
                checkReads(replica, 0);
                return true;
            });
            dropEnded();
            checkReads(replica, 0);
        }
    }

    private static void fill(ExpiringMap<Integer, Integer> map, int first, int count, int value) {
        for (int key = first; key < first + count; key++) {
            map.put(key, value, Duration.ofSeconds(1));
        }
    }

    private MapHandle<?, ?, ?> handle(ReplicaObjects objects) {
        return switch (depth) {
            case 0 -> objects.expiringMap(NAME);
            case 1 -> objects.mapOf(NAME, ExpiringMap.type());
            default -> objects.mapOf(NAME, ObservedRemoveMap.of(ExpiringMap.type()));
        };
    }

    private void update(ReplicaObjects objects, Consumer<ExpiringMap<Integer, Integer>> mutators) {
        var type = ExpiringMap.<Integer, Integer>type();
        switch (depth) {
            case 0 -> objects.object(NAME, type).update(mutators);
            case 1 -> objects.mapOf(NAME, type).update(ROOM, mutators);
            default -> objects.mapOf(NAME, ObservedRemoveMap.of(type)).update(ROOM, map -> map.update(ROOM, mutators));
        }
    }

    private <R> R read(ReplicaObjects objects, Function<ExpiringMap<Integer, Integer>, R> query) {
        var type = ExpiringMap.<Integer, Integer>type();
        Optional<R> answer = switch (depth) {
            case 0 -> Optional.of(objects.object(NAME, type).read(query));
            case 1 -> objects.mapOf(NAME, type).read(ROOM, query);
            default ->
                objects.mapOf(NAME, ObservedRemoveMap.of(type))
                        .read(ROOM, map -> map.read(ROOM, query))
                        .flatMap(inner -> inner);
        };
        return answer.orElseGet(() -> query.apply(new ExpiringMap<>()));
    }

    private Map<?, ?> contentOf(Set<? extends Map.Entry<?, ?>> snapshot) {
        Map<Object, Object> outermost = new HashMap<>();
        snapshot.forEach(entry -> outermost.put(entry.getKey(), entry.getValue()));
        return innermost(outermost);
    }

    private Map<?, ?> innermost(Object value) {
        for (int level = 0; level < depth && value != null; level++) {
            value = ((Map<?, ?>) value).get(ROOM);
        }
        return value == null ? Map.of() : (Map<?, ?>) value;
    }

    /** Follows the map by its first value and its reports alone. */
    private final class Mirror {

        final Map<Object, Object> entries = new HashMap<>();
        final List<String> contradictions = new ArrayList<>();
        final int endsBefore = ends;
        int removals;

        /* the ends that a put has overwritten before they were heard */
        int overwritten;

        Mirror(Replica replica, boolean isByPrefix) {
            if (isByPrefix) {
                replica.onChange(NAME, all -> begin(all.get(NAME)), event -> hear(event.change(), depth));
            } else {
                handle(replica).onChange(this::begin, event -> hear(event.change(), depth));
            }
        }

        private void begin(Object value) {
            entries.putAll(innermost(value));
        }

        private void hear(Object report, int mapsAbove) {
            MapChange<?, ?> change = (MapChange<?, ?>) report;
            for (Map<?, ?> keys : List.of(change.added(), change.updated(), change.removed())) {
                keys.forEach((key, inner) -> {
                    if (mapsAbove > 0) {
                        ((Optional<?>) inner).ifPresent(below -> hear(below, mapsAbove - 1));
                    } else {
                        hear(key, (RegisterChange<?>) inner);
                    }
                });
            }
        }

        private void hear(Object key, RegisterChange<?> change) {
            if (!change.before().equals(Optional.ofNullable(entries.remove(key)))) {
                contradictions.add(key + ": " + change);
            }
            change.after().ifPresentOrElse(value -> entries.put(key, value), () -> removals++);
        }
    }
}
