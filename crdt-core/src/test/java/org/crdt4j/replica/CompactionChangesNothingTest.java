// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.house.Scale;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs each schedule with and without compaction, and compares all that any replica shows. Replicas are away for weeks and write meanwhile,
 * restart, and are restored from old backups.
 */
@Tag("slow")
final class CompactionChangesNothingTest {

    private static final int SITES = 4;
    private static final int STEPS = 400;
    private static final int KEYS = 6;

    @Test
    void anySchedule_showsTheSameValues() {
        long with = 0;
        long without = 0;
        for (long seed = 0; seed < Scale.of(4, 40); seed++) {
            Schedule compacting = new Schedule(seed, true);
            Schedule plain = new Schedule(seed, false);
            for (int step = 0; step < STEPS; step++) {
                assertEquals(plain.step(), compacting.step(), "seed " + seed + ", step " + step);
            }
            with += compacting.end();
            without += plain.end();
        }
        assertTrue(with < without, "the schedules compact nothing");
    }

    private static final class Schedule {
        private final CompactingCluster cluster = new CompactingCluster();
        private final Random random;
        private final boolean compacts;
        private final List<Replica> replicas = new ArrayList<>();
        private final List<InMemoryStorage> disks = new ArrayList<>();
        private InMemoryStorage backup;
        private int away = -1;

        Schedule(long seed, boolean compacts) {
            this.random = new Random(seed);
            this.compacts = compacts;
            for (int site = 0; site < SITES; site++) {
                disks.add(new InMemoryStorage());
                replicas.add(open(disks.get(site)));
                replicas.get(site).map("timed").put(site, "first", cluster.now());
            }
            everybodyTalks();
            backup = SimulatedSite.copy(disks.get(0));
        }

        private Replica open(Storage storage) {
            ReplicaBuilder builder = cluster.builder("site").storage(storage);
            return compacts ? cluster.open(builder) : builder.open();
        }

        private void everybodyTalks() {
            Talk.among(replicas.toArray(Replica[]::new));
        }

        List<Object> step() {
            cluster.advance(Duration.ofMinutes(1 + random.nextInt(600)));
            int site = random.nextInt(SITES);
            int other = (site + 1 + random.nextInt(SITES - 1)) % SITES;
            int choice = random.nextInt(100);
            if (choice < 40) {
                change(replicas.get(site));
            } else if (choice < 94 && site != away && other != away) {
                Talk.among(replicas.get(site), replicas.get(other));
            } else if (choice == 94 || choice == 95) {
                away = away < 0 ? site : -1;
            } else if (choice == 96) {
                replicas.get(site).close();
                replicas.set(site, open(disks.get(site)));
            } else if (choice == 97) {
                backup = SimulatedSite.copy(disks.get(0));
            } else if (choice == 98) {
                restore();
            }
            return values(replicas.get(site));
        }

        /* the others have all that the lost disk had; the restored replica adds something before it meets them */
        private void restore() {
            everybodyTalks();
            replicas.get(0).close();
            disks.set(0, SimulatedSite.copy(backup));
            Replica restored = open(new EarlierStorage(disks.get(0)));
            replicas.set(0, restored);
            change(restored);
            everybodyTalks();
            backup = SimulatedSite.copy(disks.get(0));
        }

        private void change(Replica replica) {
            int key = random.nextInt(KEYS);
            int value = random.nextInt(100);
            Instant late =
                    cluster.now().minus(Duration.ofDays(random.nextInt(40))).minusMillis(1 + value);
            var counters = replica.mapOf("counters", ResettableCounter.type());
            var maps = replica.mapOf("maps", LastWriterWinsMap.<Integer, Integer>type());
            var operations = replica.operations("operations", OpAddWinsSet.<Integer>type());
            switch (random.nextInt(14)) {
                case 0 -> replica.map("map").put(key, value);
                case 1 ->
                    replica.update(tx -> {
                        tx.map("map").remove(key);
                        tx.counterMap("counts").remove(key);
                    });
                case 2, 3 -> replica.counterMap("counts").increment(key % 2, value);
                case 4 -> replica.counter("counter").increment(value);
                case 5 -> replica.counter("counter").delete();
                case 6 -> counters.update(key % 2, counter -> counter.increment(value));
                case 7 -> counters.remove(key % 2);
                case 8 -> maps.update(0, map -> map.put(key, value));
                case 9 -> maps.update(0, map -> map.remove(key));
                case 10 -> replica.map("timed").put(key, value, late);
                case 11 -> replica.map("timed").remove(key);
                case 12 -> operations.update(set -> set.add(key));
                default -> operations.update(set -> set.remove(key));
            }
        }

        private static List<Object> values(Replica replica) {
            return List.of(
                    replica.map("map").snapshot(),
                    replica.map("timed").snapshot(),
                    replica.counterMap("counts").snapshot(),
                    replica.counter("counter").value(),
                    IntStream.range(0, 2)
                            .mapToObj(key -> replica.mapOf("counters", ResettableCounter.type())
                                    .read(key, ResettableCounter::value))
                            .toList(),
                    replica.mapOf("maps", LastWriterWinsMap.type()).read(0, LastWriterWinsMap::value),
                    replica.operations("operations", OpAddWinsSet.type()).value());
        }

        /* returns the size of the objects */
        long end() {
            everybodyTalks();
            for (Replica replica : replicas) {
                Invariants.check(replica);
                assertEquals(values(replicas.get(0)), values(replica));
                assertEquals(0, replica.stats().divergences());
            }
            return List.of("map", "counts", "counter", "counters", "maps").stream()
                    .mapToLong(object -> CompactingCluster.bytes(replicas.get(0), object))
                    .sum();
        }
    }
}
