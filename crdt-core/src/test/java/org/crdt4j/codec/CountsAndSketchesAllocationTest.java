// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.UUID;
import java.util.function.IntConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.GrowOnlyCounter;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.Replica;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;
import org.junit.jupiter.api.Test;

/** Counters, counter maps and sketches are called for each event of an application, so a call allocates little more than its result. */
class CountsAndSketchesAllocationTest {

    private static final int CALLS = 200;
    private static final int WRITERS = 500;

    /* The five numbers of a writer take 40 bytes, and its place among the writers up to 8. */
    private static final int ONE_COPY_OF_A_KEY = 48 * WRITERS;

    private static void assertEachAtMost(long bytes, String what, IntConsumer call) {
        Allocation.assertAtMost(bytes * CALLS, () -> IntStream.range(0, CALLS).forEach(call), CALLS + " times " + what);
    }

    private static CounterMap<String> countedByMany() {
        CounterMap<String> hits = new CounterMap<>(ReplicaId.of(1));
        for (int writer = 0; writer < WRITERS; writer++) {
            hits.join(new CounterMap<String>(ReplicaId.of(10 + 2L * writer)).increment("home"));
        }
        return hits;
    }

    /* The bounds are the exact sizes with compressed references, which a heap below 32 GB has. */
    @Test
    void counterWithOneWriter_isOneObject_andAnIncrementAllocatesOnlyItsDelta() {
        ReplicaId writer = ReplicaId.of(1);
        PnCounter merged = new PnCounter(ReplicaId.of(2));
        merged.join(new PnCounter(writer).increment());

        Allocation.assertAtMost(48 + 24, () -> new PnCounter(writer).decrement(), "a counter and a delta");
        Allocation.assertAtMost(48 + 32, () -> new GrowOnlyCounter(writer).increment(), "a counter and a delta");
        Allocation.assertAtMost(24, merged::increment, "an increment after a merge");
    }

    @Test
    void incrementingThroughAReplica() {
        try (Replica replica = Replica.builder("a").open()) {
            var hits = replica.<String>counterMap("hits");
            assertEachAtMost(1_000, "a counter map", any -> hits.increment("home"));
        }
    }

    @Test
    void reportingToAListenerOfAPrefix() {
        try (Replica replica = Replica.builder("a").open()) {
            var hits = replica.<String>counterMap("hits");
            replica.onChange("", change -> {});
            assertEachAtMost(2_100, "a counter map", any -> hits.increment("home"));
        }
    }

    @Test
    void incrementingByAnOperation() {
        try (Replica replica = Replica.builder("a").open()) {
            var visits = replica.operations("visits", OpPnCounter.type());
            assertEachAtMost(1_500, "an operation", any -> visits.update(OpPnCounter::increment));
        }
    }

    @Test
    void readingTheKeysOfACounterMap() {
        CounterMap<Integer> scores = new CounterMap<>();
        IntStream.range(0, CALLS).forEach(key -> scores.increment(key % 100, 1_000));
        assertEachAtMost(16, "containsKey", key -> assertTrue(scores.containsKey(key % 100)));
        Allocation.assertAtMost(100 * 200, () -> scores.value().forEach((key, score) -> {}), "reading 100 keys");
        Allocation.assertAtMost(100 * 600, () -> scores.deltaSince(VersionVector.empty()), "a delta of 100 keys");
    }

    @Test
    void receivedIncrement_copiesItsKeyOnce() {
        CounterMap<String> hits = countedByMany();
        CounterMap<String> peer = new CounterMap<>(ReplicaId.of(2));
        Allocation.assertAtMost(ONE_COPY_OF_A_KEY + 8_000, () -> hits.join(peer.increment("home")), "an increment");
        assertEquals(WRITERS + peer.get("home"), hits.get("home"));
    }

    @Test
    void firstIncrementOfAWriter_copiesItsKeyOnce() {
        CounterMap<String> hits = countedByMany();
        var writers = Stream.iterate(11L, id -> id + 2).map(ReplicaId::of).iterator();
        Allocation.assertAtMost(
                ONE_COPY_OF_A_KEY + 16_000,
                () -> hits.join(new CounterMap<String>(writers.next()).increment("home")),
                "the first increment");
    }

    @Test
    void addingToADistinctCount() {
        DistinctCount visitors = new DistinctCount();
        UUID identifier = new UUID(1, 2);
        byte[] bytes = {1, 2, 3};
        assertEachAtMost(450, "a number", visitors::add);
        assertEachAtMost(450, "an identifier", any -> visitors.add(identifier));
        assertEachAtMost(300, "a string", any -> visitors.add("ann"));
        assertEachAtMost(300, "bytes", any -> visitors.add(bytes));
    }

    @Test
    void addingToABloomFilter_andAskingIt() {
        BloomFilter seen = new BloomFilter(1_000, 0.01);
        IntStream.range(0, CALLS).forEach(seen::add);
        assertEachAtMost(300, "add", any -> seen.add("ann"));
        assertEachAtMost(220, "mightContain", any -> assertTrue(seen.mightContain("ann")));
    }
}
