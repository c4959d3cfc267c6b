// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

/** The size and the snapshots of an {@link ExpiringMap} are kept apart from its leases, and must agree with them. */
class ExpiringMapSnapshotsTest {

    private static final int KEYS = 150;

    private long nanos;

    private ReplicaContext context(long replica) {
        return ReplicaContext.of(ReplicaId.of(replica), new HybridClock(() -> Instant.EPOCH), () -> nanos);
    }

    @Test
    void sizeAndSnapshots_agreeWithSingleReads_andSnapshotsStay() {
        for (int seed = 0; seed < Scale.of(5); seed++) {
            Random random = new Random(seed);
            List<ExpiringMap<Integer, Integer>> maps =
                    List.of(new ExpiringMap<>(context(1)), new ExpiringMap<>(context(2)));
            List<Map<Integer, Integer>> expected = new ArrayList<>();
            List<Map<Integer, Integer>> snapshots = new ArrayList<>();
            for (int step = 0; step < 1_500; step++) {
                int site = random.nextInt(2);
                ExpiringMap<Integer, Integer> map = maps.get(site);
                act(map, maps.get(1 - site), random);
                if (step % 10 == 0) {
                    Map<Integer, Integer> shown = readSingly(map);
                    assertEquals(shown.size(), map.size(), "seed " + seed);
                    expected.add(shown);
                    snapshots.add(map.value());
                }
            }
            maps.forEach(ExpiringMap::checkInvariants);
            assertEquals(expected, snapshots, "seed " + seed);
            assertEquals(snapshots, expected, "seed " + seed);
        }
    }

    private static Map<Integer, Integer> readSingly(ExpiringMap<Integer, Integer> map) {
        Map<Integer, Integer> shown = new HashMap<>();
        for (int key = 0; key < KEYS; key++) {
            Integer boxed = key;
            map.get(boxed).ifPresent(value -> shown.put(boxed, value));
        }
        return shown;
    }

    private void act(ExpiringMap<Integer, Integer> map, ExpiringMap<Integer, Integer> other, Random random) {
        int key = random.nextInt(KEYS);
        int choice = random.nextInt(1_000);
        nanos += 1_000_000;
        if (choice < 500) {
            other.join(map.put(key, random.nextInt(), Duration.ofMillis(1 + random.nextInt(200))));
        } else if (choice < 650) {
            map.put(key, random.nextInt(), Duration.ofMillis(1 + random.nextInt(200)));
        } else if (choice < 750) {
            map.renew(key);
        } else if (choice < 800) {
            map.remove(key);
        } else if (choice < 980) {
            map.expire();
        } else if (choice < 994) {
            map.join(other.state());
        } else if (choice < 998) {
            other.join(map.removeExpired());
        } else {
            map.removeAll();
        }
    }

    @Test
    void leasesOfInheritedEntries_beginWithTheFirstExpire_alsoIfAnOlderWriteArrivesMeanwhile() {
        var older = new ExpiringMap<String, String>(context(1)).put("key", "older", Duration.ofMillis(10));
        ExpiringMap<String, String> author = new ExpiringMap<>(context(2));
        author.put("key", "newer", Duration.ofMillis(10));
        ReplicaContext context = context(3);
        context.context().addAll(author.state().context());
        ExpiringMap<String, String> map = ExpiringMap.<String, String>type().over(context, author.frozenStore());
        map.expire();
        nanos += 9_000_000;
        map.join(older);
        map.expire();
        assertEquals(Map.of("key", "newer"), map.value());
        nanos += 1_000_000;
        map.expire();
        assertEquals(Map.of(), map.value());
    }
}
