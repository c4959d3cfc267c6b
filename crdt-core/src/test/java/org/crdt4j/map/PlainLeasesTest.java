// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.map;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.RegisterChange;
import org.crdt4j.crdt.ReplicaContext;
import org.junit.jupiter.api.Test;

/** The leases of plain maps, which no replica maintains. */
final class PlainLeasesTest {

    private static final Duration LEASE = Duration.ofSeconds(10);

    private long millis;

    private ReplicaContext context(long id) {
        return ReplicaContext.of(
                ReplicaId.of(id), new HybridClock(() -> Instant.ofEpochMilli(millis)), () -> millis * 1_000_000);
    }

    private static long bytesOf(Runnable action) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        action.run();
        return threads.getCurrentThreadAllocatedBytes() - before;
    }

    @Test
    void sizeOfALargeMap_followsTheDeadlines_throughRenewalsAndRemovals() {
        Random random = new Random(7);
        var map = new ExpiringMap<Integer, Integer>(context(1));
        long[] deadlines = new long[3_000];
        for (int step = 0; step < 20_000; step++) {
            int key = random.nextInt(deadlines.length);
            int lease = random.nextInt(4_000);
            if (lease < 400) {
                map.remove(key);
                deadlines[key] = 0;
            } else {
                map.put(key, step, Duration.ofMillis(lease));
                deadlines[key] = millis + lease;
            }
            if (step % 100 == 0) {
                millis += step == 10_000 ? 3_800 : random.nextInt(60);
                assertEquals(
                        Arrays.stream(deadlines).filter(end -> end > millis).count(), map.size(), "step " + step);
            }
        }
        map.checkInvariants();
    }

    @Test
    void reads_copyNothing_andTellNoObserver_howeverManyLeasesHaveEnded() {
        var map = new ExpiringMap<Integer, Integer>(context(1));
        for (int key = 0; key < 10_000; key++) {
            map.put(key, key, LEASE.multipliedBy(1 + key % 2));
        }
        List<Object> heard = new ArrayList<>();
        map.observe(heard::add);
        millis += LEASE.toMillis();
        Runnable reads = () -> {
            assertEquals(5_000, map.size());
            assertEquals(5_000, map.value().size());
            assertEquals(Optional.empty(), map.get(0));
        };
        reads.run(); // loads the classes
        long bytes = bytesOf(reads);
        assertTrue(bytes < 1_000, bytes + " bytes");
        assertEquals(List.of(), heard);
        assertEquals(10_000, map.state().store().size());
    }

    @Test
    void endThatAPutOrAJoinOverwrites_isOneChangeOfTheValue() {
        var map = new ExpiringMap<String, String>(context(1));
        var peer = new ExpiringMap<String, String>(context(2));
        peer.join(map.put("ann", "old", LEASE));
        List<MapChange<String, RegisterChange<String>>> heard = new ArrayList<>();
        map.observe(heard::add);
        peer.observe(heard::add);
        millis += LEASE.toMillis();

        peer.join(map.put("ann", "new", LEASE));

        var change = Map.of("ann", new RegisterChange<>(Optional.of("old"), Optional.of("new"), List.of()));
        assertEquals(
                List.of(change, change), heard.stream().map(MapChange::updated).toList());
    }

    @Test
    void write_removesAPortionOfTheEndedEntries_andCopiesNoneForASnapshot() {
        var map = new ExpiringMap<Integer, Integer>(context(1));
        for (int key = 0; key < 20_000; key++) {
            map.put(key, key, LEASE);
        }
        millis += LEASE.toMillis();
        Map<Integer, Integer> first = map.value();
        map.put(-1, 0, LEASE); // loads the classes
        assertEquals(20_001 - 129, map.frozenStore().size());

        map.put(-1, 1, LEASE);
        assertEquals(20_001 - 2 * 129, map.frozenStore().size());
        long withoutSnapshot = bytesOf(() -> map.put(-1, 0, LEASE));
        Map<Integer, Integer> second = map.value();
        long withSnapshot = bytesOf(() -> map.put(19_999, 0, LEASE));
        assertTrue(withSnapshot < withoutSnapshot + 300_000, withSnapshot + " bytes, against " + withoutSnapshot);

        for (int write = 0; write < 160; write++) {
            map.put(-1, write, LEASE);
        }
        assertEquals(2, map.frozenStore().size());
        assertEquals(Map.of(), first);
        assertEquals(Map.of(-1, 0), second);
        assertEquals(List.of(-1), second.keySet().stream().toList());
        map.checkInvariants();
    }

    @Test
    void nestedEntries_end_andTheNextUpdateRemovesThemForAll() {
        var rooms = new ObservedRemoveMap<>(context(1), ExpiringMap.<String, String>type());
        var peer = new ObservedRemoveMap<>(context(2), ExpiringMap.<String, String>type());
        peer.join(rooms.update("hall", room -> room.put("ann", "here", LEASE)));
        millis += LEASE.toMillis();
        assertEquals(Map.of("hall", Map.of()), rooms.value());
        assertEquals(Optional.empty(), peer.get("hall").orElseThrow().get("ann"));

        peer.join(rooms.update("yard", room -> room.put("bob", "here", LEASE)));

        assertTrue(peer.get("hall").orElseThrow().isStoreEmpty());
        assertEquals(rooms, peer);
        peer.checkInvariants();
    }

    @Test
    void copiesOfNestedEntries_haveTheRestOfTheirLeases() {
        var rooms = new ObservedRemoveMap<>(context(1), ExpiringMap.<String, String>type());
        rooms.update("hall", room -> room.put("ann", "here", LEASE));
        millis += LEASE.toMillis() - 1;
        var loaded = new ObservedRemoveMap<>(context(2), ExpiringMap.<String, String>type());
        Codec.standard().mergeInto(loaded, Codec.standard().save(rooms));
        var copies = List.of(rooms.fork(), loaded);

        copies.forEach(copy -> assertEquals(Map.of("hall", Map.of("ann", "here")), copy.value()));
        millis++;
        copies.forEach(copy -> assertEquals(Map.of("hall", Map.of()), copy.value()));
    }

    @Test
    void copyInAnotherContext_hasTheRestOfTheLeases() {
        var map = new ExpiringMap<String, String>(context(1));
        map.put("ended", "a", LEASE);
        map.put("running", "b", LEASE.plusMillis(1));
        millis += LEASE.toMillis();
        var copy = map.copyIn(context(2));

        assertEquals(Map.of("running", "b"), copy.value());
        millis++;
        assertEquals(Map.of(), copy.value());
    }
}
