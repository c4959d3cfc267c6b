// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.message.BatchLimits;
import org.junit.jupiter.api.Test;

/**
 * A snapshot is made while the replica goes on: whatever happens between two portions, and whenever the process ends, all is there again. Replay
 * one history with {@code -Dtest=CheckpointTest -Dcrdt4j.seed=SEED}.
 */
class CheckpointTest {

    private static final int HISTORIES = Scale.of(30);
    private static final int STEPS = 60;
    private static final ReplicaId EU = ReplicaId.of(1);

    private static Replica open(String name, long id, Storage storage) {
        return Replica.builder(name)
                .id(ReplicaId.of(id))
                .storage(storage)
                .retention(Duration.ZERO)
                .batchLimits(new BatchLimits(100, 2, 3))
                .open();
    }

    @Test
    void anyHistory_comesBack() {
        Long only = Long.getLong("crdt4j.seed");
        long first = only == null ? 0 : only;
        int[] completed = {0};
        for (long seed = first; seed < (only == null ? HISTORIES : only + 1); seed++) {
            new History(seed, completed).run();
        }
        assertTrue(only != null || completed[0] > HISTORIES, () -> completed[0] + " snapshots");
    }

    /** One replica that makes snapshots all the time, and two others. */
    private static final class History {

        private final Random random;
        private final String name;
        private final int[] completed;
        private final Replica us = open("us", 2, Storage.none());
        private final Replica asia = open("asia", 3, Storage.none());
        private SpoilableStorage storage = new SpoilableStorage();
        private Replica eu = open("eu", 1, storage);

        History(long seed, int[] completed) {
            this.random = new Random(seed);
            this.name = "seed " + seed;
            this.completed = completed;
        }

        void run() {
            for (int step = 0; step < STEPS; step++) {
                switch (random.nextInt(9)) {
                    case 0 -> change(us);
                    case 1 -> change(asia);
                    case 2 -> Talk.among(us, asia);
                    case 3 -> Talk.among(random.nextBoolean() ? us : asia, eu);
                    case 4 ->
                        eu.receive(
                                Talk.push(us, replica -> replica.counter("sold").increment()));
                    case 5 -> eu.digest(); // drops what is empty
                    default -> change(eu);
                }
                if (eu.advanceCheckpoint()) {
                    completed[0]++;
                }
                if (random.nextInt(5) == 0) {
                    crash();
                }
            }
            Talk.among(us, asia, eu);
            Talk.among(us, asia, eu);
            assertArrayEquals(us.digest(), eu.digest(), name);
            assertEquals(0, us.stats().divergences() + eu.stats().divergences(), name);
        }

        private void change(Replica replica) {
            String object = "tags" + random.nextInt(12);
            switch (random.nextInt(6)) {
                case 0 -> replica.set(object).delete();
                case 1 -> replica.counter("sold").increment();
                case 2 ->
                    replica.update(tx -> {
                        tx.set(object).add("x");
                        tx.counter("orders").increment();
                    });
                default -> replica.set(object).add(random.nextInt(4));
            }
        }

        /* the process ends between two portions */
        private void crash() {
            byte[] digest = eu.digest();
            storage = storage.copy();
            eu = open("eu", 1, storage);
            Invariants.check(eu);
            assertArrayEquals(digest, eu.digest(), name);
        }
    }

    @Test
    void snapshotThatIsNotComplete_replacesNothing() {
        SpoilableStorage storage = new SpoilableStorage();
        Replica eu = open("eu", 1, storage);
        for (int i = 0; i < 20; i++) {
            eu.set("tags" + i).add("x");
        }
        assertFalse(eu.advanceCheckpoint());
        eu.set("tags0").add("y");
        assertEquals(21, storage.records.size());
        eu.close();
        Replica again = open("eu", 1, storage);
        assertEquals(Set.of("x", "y"), again.set("tags0").snapshot());
        assertEquals(EU, again.id());
        again.checkpoint();
        assertEquals(0, storage.records.size());
    }

    @Test
    void snapshot_isCompleteSoonHoweverLargeTheChangesAreMeanwhile() {
        SpoilableStorage storage = new SpoilableStorage();
        Replica eu = open("eu", 1, storage);
        for (int i = 100; i < 120; i++) {
            eu.set("tags" + i).add("x".repeat(300));
        }
        assertFalse(eu.advanceCheckpoint());
        for (int i = 120; i < 150; i++) {
            eu.set("tags" + i).add("x".repeat(300));
        }
        assertTrue(storage.records.size() < 30, () -> storage.records.size() + " records, none replaced");
    }

    /** A part of a scan came while the snapshot was made, and emptied an object before its turn. */
    @Test
    void whatIsBeyondTheVersion_isKnownToBeSoAfterwards() {
        SpoilableStorage storage = new SpoilableStorage();
        Replica eu = open("eu", 1, storage);
        Replica us = open("us", 2, Storage.none());
        Replica asia = open("asia", 3, Storage.none());
        for (int i = 10; i < 30; i++) {
            us.set("tags" + i).add("x");
        }
        us.set("users").add("x");
        Talk.among(us, eu, asia);
        asia.set("users").remove("x");
        asia.digest();
        assertFalse(eu.advanceCheckpoint());
        List<byte[]> scan = Talk.answer(asia, eu);
        Talk.deliver(asia, eu, scan.get(scan.size() - 1));
        while (!eu.advanceCheckpoint()) {
            assertFalse(eu.names().contains("users"));
        }
        Replica again = open("eu", 1, storage.copy());
        assertArrayEquals(eu.digest(), again.digest());
        Talk.among(again, us);
        assertEquals(0, us.stats().divergences());
        Talk.among(again, us, asia);
        assertFalse(us.names().contains("users"));
    }
}
