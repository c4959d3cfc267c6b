// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Random schedules of replicas whose clocks jump ahead and back, also several at once, which restart, and whose messages get lost. While the clocks are still wrong, nothing is lost or late. */
@Tag("slow")
class ClockJumpsTest {

    private static final int SCHEDULES = Scale.of(20, 200);
    private static final int SITES = 3;
    private static final long DAY_MILLIS = 86_400_000;

    private static final class Schedule {

        final Random random;
        final long[] ahead = new long[SITES];
        final List<Storage> storages = new ArrayList<>();
        final List<Replica> replicas = new ArrayList<>();
        final Map<String, Integer> written = new TreeMap<>();
        long now = 1_800_000_000_000L;

        Schedule(long seed) {
            random = new Random(seed);
            for (int site = 0; site < SITES; site++) {
                storages.add(new InMemoryStorage());
                replicas.add(open(site));
            }
        }

        Replica open(int site) {
            return Replica.builder("site" + site)
                    .id(ReplicaId.of(site + 1))
                    .storage(storages.get(site))
                    .time(() -> Instant.ofEpochMilli(now + ahead[site]))
                    .open();
        }

        void step() {
            now += random.nextInt(2_000);
            int site = random.nextInt(SITES);
            int other = (site + 1 + random.nextInt(SITES - 1)) % SITES;
            Replica replica = replicas.get(site);
            int choice = random.nextInt(20);
            if (choice == 0) {
                ahead[site] = ahead[site] == 0 ? random.nextLong(-2 * DAY_MILLIS, 2 * DAY_MILLIS) : 0;
            } else if (choice == 1) {
                replica.close();
                replicas.set(site, open(site));
            } else if (choice < 8) {
                Talk.deliver(replica, replicas.get(other), replica.digest());
            } else {
                write(site, other);
            }
        }

        /* each site has keys of its own, so its last write of a key has to win */
        void write(int site, int other) {
            String key = site + "/" + random.nextInt(4);
            int value = written.merge(key, 1, Integer::sum);
            List<byte[]> pushes = Talk.pushes(
                    replicas.get(site),
                    replica -> replica.map("map" + key.charAt(2)).put(key, value));
            if (random.nextBoolean()) {
                pushes.forEach(push -> Talk.deliver(replicas.get(site), replicas.get(other), push));
            }
        }

        void settle() {
            for (int round = 0; round < 6; round++) {
                now += 1_000;
                Talk.among(replicas.toArray(new Replica[0]));
            }
        }

        Map<String, Integer> values(Replica replica) {
            Map<String, Integer> values = new TreeMap<>();
            for (int number = 0; number < 4; number++) {
                values.putAll(replica.<String, Integer>map("map" + number).snapshot());
            }
            return values;
        }
    }

    @Test
    void writes_getThroughWhateverTheClocksShow() {
        for (long seed = 0; seed < SCHEDULES; seed++) {
            Schedule schedule = new Schedule(seed);
            for (int step = 0; step < 120; step++) {
                schedule.step();
            }
            schedule.settle();
            String failing = "seed " + seed;
            for (Replica replica : schedule.replicas) {
                assertEquals(schedule.written, schedule.values(replica), failing);
                assertEquals(schedule.replicas.get(0).version(), replica.version(), failing);
                assertEquals(0, replica.stats().divergences(), failing);
                Invariants.check(replica);
            }
            for (String key : schedule.written.keySet()) {
                schedule.replicas.get(0).map("map" + key.charAt(2)).put(key, -1);
            }
            schedule.written.replaceAll((key, value) -> -1);
            Talk.among(schedule.replicas.toArray(new Replica[0]));
            schedule.replicas.forEach(replica -> assertEquals(schedule.written, schedule.values(replica), failing));
        }
    }
}
