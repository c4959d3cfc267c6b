// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CancellationException;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.sketch.DistinctCount;
import org.crdt4j.sketch.Marks;
import org.crdt4j.sketch.Sketch;
import org.junit.jupiter.api.Test;

/** After a rollback, the next transaction on a large sketch needs no new copy, and sees nothing of the discarded elements. */
final class RolledBackSketchesTest {

    private record Subject<T extends Sketch>(CrdtType<T, Marks, ValueChange<Long>> type) {

        void add(ReplicaObjects objects, long first, int count) {
            objects.object("o", type).update(sketch -> {
                for (long element = first; element < first + count; element++) {
                    sketch.add(element);
                }
            });
        }

        void rollBack(Replica replica, long first, int count) {
            assertThrows(
                    CancellationException.class,
                    () -> replica.update(tx -> {
                        add(tx, first, count);
                        add(tx, first + 1, 1);
                        throw new CancellationException();
                    }));
        }

        List<Object> content(ReplicaObjects objects) {
            return objects.object("o", type).read(sketch -> {
                sketch.checkInvariants();
                return List.of(sketch.state(), sketch.value());
            });
        }
    }

    @Test
    void rollbackAndTheNextTransaction_doNotCopyTheSketch() {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        for (Subject<?> subject :
                List.of(new Subject<>(BloomFilter.type(300_000, 0.01)), new Subject<>(DistinctCount.type(18)))) {
            for (int size : List.of(700, 10_000)) { // single marks, and registers
                try (Replica replica = Replica.builder("a").open()) {
                    subject.add(replica, 0, size);
                    long least = Long.MAX_VALUE;
                    for (int round = 0; round < 4; round++) {
                        long element = size + 2L * round;
                        long before = threads.getCurrentThreadAllocatedBytes();
                        subject.rollBack(replica, element, 1);
                        replica.update(tx -> subject.add(tx, element, 1));
                        least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
                    }
                    assertTrue(least < 40_000, subject.type().name() + " of " + size + ": " + least);
                }
            }
        }
    }

    /* The histories begin with single marks, and change to registers on the way. */
    @Test
    void anyHistoryWithRollbacks_showsATransactionTheStateOfItsReplica() {
        for (int seed = 0; seed < 3; seed++) {
            runHistory(new Subject<>(BloomFilter.type(40_000, 0.01)), 60, seed);
            runHistory(new Subject<>(DistinctCount.type(15)), 400, seed);
            runHistory(new Subject<>(DistinctCount.type(10)), 400, seed);
        }
    }

    private static void runHistory(Subject<?> subject, int size, int seed) {
        Random random = new Random(seed);
        try (Replica replica = Replica.builder("a").open()) {
            subject.add(replica, 0, size);
            for (int step = 0; step < 80; step++) {
                long first = random.nextInt(4 * size);
                int count = 1 + random.nextInt(step % 10 == 0 ? 40 : 8);
                subject.rollBack(replica, first, count);
                subject.add(replica, random.nextInt(4 * size), 3);
                long next = random.nextInt(4 * size);
                Object[] seen = new Object[1];
                replica.update(tx -> {
                    subject.add(tx, next, 2);
                    seen[0] = subject.content(tx);
                });
                assertEquals(
                        subject.content(replica), seen[0], subject.type().name() + ", seed " + seed + ", step " + step);
            }
        }
    }
}
