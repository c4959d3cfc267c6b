// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

/** The indexes of a space count for the memory of the process, and not for the size up to which clients may fill that space. */
final class IndexMemoryTest {

    private static final int TASKS = 1_000;

    record Task(String title, int rank) {}

    private final MemoryStore store = new MemoryStore();
    private final AtomicInteger visits = new AtomicInteger();

    private Spaces filled() {
        try (Spaces writer = Spaces.builder("writer").store(store).open()) {
            writer.space("a")
                    .update(tx -> IntStream.range(0, TASKS)
                            .forEach(id -> tasks(tx).at(id).create(new Task("task " + id, id))));
        }
        return Spaces.builder("reader").store(store).open();
    }

    private static ReplicatedTable<Integer, Task> tasks(ReplicaObjects objects) {
        return objects.table("task", Integer.class, Task.class);
    }

    private TableIndex<Integer, String, Task> byTitle(Spaces spaces) {
        return tasks(spaces.space("a")).index(task -> {
            visits.incrementAndGet();
            return task.title();
        });
    }

    /* A limit just above the data makes the space measure itself if its estimate has grown. */
    private static boolean exceedsItsData(Spaces spaces) {
        return spaces.engine.spaces.use(
                "a",
                loaded -> loaded.isLargerThan(
                        ReplicaHost.of(loaded.replica()).housekeeping().heap() + 1_000));
    }

    @Test
    void anIndexCountsForTheMemory_beforeAndAfterAMeasurement_butNotForTheLimitOfTheSpace() {
        try (Spaces spaces = filled()) {
            assertFalse(exceedsItsData(spaces));
            long without = spaces.stats().memory();
            var index = byTitle(spaces);
            assertEquals(List.of(7), index.get("task 7").ids());
            long estimated = spaces.stats().memory() - without;

            assertFalse(exceedsItsData(spaces));
            long measured = spaces.stats().memory() - without;
            assertTrue(estimated > 300 * TASKS && estimated < 1_000 * TASKS, "the estimate is " + estimated);
            assertTrue(measured > 300 * TASKS && measured < 1_000 * TASKS, "the measurement is " + measured);
            assertNotEquals(estimated, measured);
            assertEquals(List.of(8), index.get("task 8").ids());
            assertEquals(TASKS, visits.get());
        }
    }
}
