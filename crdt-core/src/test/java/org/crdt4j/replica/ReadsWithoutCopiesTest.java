// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.codec.Codec;
import org.junit.jupiter.api.Test;

/** A read that returns no value copies none. */
class ReadsWithoutCopiesTest {

    private static final AtomicInteger CREATED = new AtomicInteger();

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Scan(byte[] data) {
        Scan {
            CREATED.incrementAndGet();
        }

        @Override
        public boolean equals(Object object) {
            return object instanceof Scan other && Arrays.equals(data, other.data);
        }

        @Override
        public int hashCode() {
            return Arrays.hashCode(data);
        }
    }

    private final Replica replica = Replica.builder("eu")
            .codec(Codec.builder().register(Scan.class, 100).build())
            .open();
    private final Scan scan = new Scan(new byte[] {1});
    private final Scan absent = new Scan(new byte[] {2});

    @Test
    void questionsToMaps() {
        ReplicatedMap<String, Scan> plain = replica.map("plain");
        ReplicatedExpiringMap<String, Scan> expiring = replica.expiringMap("expiring");
        plain.put("k", scan);
        expiring.put("k", scan, Duration.ofDays(1));
        int before = CREATED.get();

        assertTrue(plain.containsKey("k") && expiring.containsKey("k"));
        for (Map<String, Scan> map : List.of(plain.view(), plain.snapshot(), expiring.view(), expiring.snapshot())) {
            assertTrue(map.containsKey("k")
                    && map.containsValue(scan)
                    && map.values().contains(scan));
            assertFalse(map.isEmpty() || map.containsKey("other") || map.containsValue(absent));
            assertEquals(Set.of("k"), Set.copyOf(map.keySet()));
            assertEquals(
                    List.of(1, 1, 1),
                    List.of(map.size(), map.values().size(), map.entrySet().size()));
        }
        assertEquals(before, CREATED.get());
    }

    @Test
    void questionsToListsAndSets() {
        ReplicatedList<Scan> list = replica.list("list");
        ReplicatedSet<Scan> set = replica.set("set");
        list.addAll(List.of(scan, scan));
        set.add(scan);
        int before = CREATED.get();

        for (List<Scan> items : List.of(list.elements(), list.snapshot())) {
            assertTrue(items.containsAll(List.of(scan)) && !items.contains(absent) && !items.isEmpty());
            assertEquals(List.of(0, 1, 2), List.of(items.indexOf(scan), items.lastIndexOf(scan), items.size()));
        }
        for (Set<Scan> elements : List.of(set.elements(), set.snapshot())) {
            assertTrue(elements.containsAll(List.of(scan)) && !elements.contains(absent) && !elements.isEmpty());
        }
        assertEquals(before, CREATED.get());
    }

    @Test
    void snapshot_findsTheCopiesThatItHasGivenOut() {
        replica.list("list").addAll(List.of(new int[1], new int[1]));
        List<Object> snapshot = replica.list("list").snapshot();
        assertEquals(1, snapshot.indexOf(snapshot.get(1)));
    }
}
