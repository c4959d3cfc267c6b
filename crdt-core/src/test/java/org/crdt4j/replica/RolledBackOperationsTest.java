// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.List;
import java.util.Random;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.OpCrdt;
import org.crdt4j.crdt.OpType;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OpGrowOnlySet;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpRemoveWinsSet;
import org.crdt4j.op.OpSequence;
import org.crdt4j.op.OpText;
import org.crdt4j.op.OpTwoPhaseSet;
import org.crdt4j.tree.MovableTree;
import org.crdt4j.tree.TreeOperation;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** After a rollback, the next transaction on a large operation-based object needs no new copy, and sees nothing of the discarded work. */
final class RolledBackOperationsTest {

    private static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Abort() {
            super(null, null, false, false);
        }
    }

    /** A type with an operation for each number. That adds something for a new number, and may remove something for a known one. */
    private record Subject<T extends OpCrdt<O, S, C>, O, S extends Delta<S>, C>(
            OpType<T, O, S> type, BiFunction<T, Integer, O> operation) {

        void change(ReplicaObjects objects, int number) {
            objects.operations("o", type).update(live -> operation.apply(live, number));
        }

        S state(ReplicaObjects objects) {
            return objects.operations("o", type).read(live -> {
                live.checkInvariants();
                return live.state();
            });
        }

        Object value(ReplicaObjects objects) {
            return objects.operations("o", type).value();
        }

        /* makes a transaction use its copy, without changing it */
        void touch(Transaction tx) {
            assertThrows(
                    Abort.class,
                    () -> tx.operations("o", type).update(live -> {
                        throw new Abort();
                    }));
        }
    }

    private static final List<Subject<?, ?, ?, ?>> SUBJECTS = List.of(
            new Subject<>(MovableTree.<Integer, String>type(), RolledBackOperationsTest::changeOfTree),
            new Subject<>(
                    OpLastWriterWinsMap.<Integer, String>type(),
                    (map, n) -> map.containsKey(n) ? map.remove(n) : map.put(n, "value " + n)),
            new Subject<>(OpAddWinsSet.<Integer>type(), (set, n) -> set.contains(n) ? set.remove(n) : set.add(n)),
            new Subject<>(OpRemoveWinsSet.<Integer>type(), (set, n) -> set.contains(n) ? set.remove(n) : set.add(n)),
            new Subject<>(
                    OpText.type(),
                    (text, n) -> n < text.length() / 4 ? text.delete(n, n + 1) : text.insert(text.length() / 2, "abc")),
            new Subject<>(OpSequence.<Integer>type(), (list, n) -> list.add(list.size() / 2, n)),
            new Subject<>(OpGrowOnlySet.<Integer>type(), OpGrowOnlySet::add),
            new Subject<>(OpTwoPhaseSet.<Integer>type(), (set, n) -> set.contains(n) ? set.remove(n) : set.add(n)),
            new Subject<>(OpCounterMap.<Integer>type(), (map, n) -> map.increment(n, n % 3 - 1)),
            new Subject<>(OpCausalLog.<Integer>type(), OpCausalLog::append));

    private static TreeOperation<Integer, String> changeOfTree(MovableTree<Integer, String> tree, int node) {
        if (tree.removed().stream().anyMatch(removed -> removed.id() == node)) {
            return tree.restore(node);
        } else if (!tree.contains(node)) {
            return node % 3 == 0 || !tree.contains(node / 2)
                    ? tree.addTop(node, "top")
                    : tree.addAfter(node, node / 2, "next");
        } else if (node % 4 == 0) {
            return tree.remove(node);
        } else if (node % 4 == 1) {
            return tree.rename(node, "renamed");
        }
        boolean isMovable = tree.contains(node / 3) && !tree.path(node / 3).contains(node);
        return isMovable ? tree.move(node, node / 3, 0) : tree.moveToTop(node);
    }

    private static void rollBack(Replica replica, Consumer<Transaction> changes) {
        assertThrows(
                Abort.class,
                () -> replica.update(tx -> {
                    changes.accept(tx);
                    throw new Abort();
                }));
    }

    private static Replica filled(Subject<?, ?, ?, ?> subject, int size) {
        Replica replica = Replica.builder("a").open();
        for (int number = 0; number < size; number++) {
            subject.change(replica, number);
        }
        return replica;
    }

    @Test
    @Tag("slow")
    void rollbackAndTheNextTransaction_doNotAllocateWithTheSize() {
        for (Subject<?, ?, ?, ?> subject : SUBJECTS) {
            long small = allocated(subject, 300);
            long large = allocated(subject, 3_000);
            assertTrue(large < small + 16_384, subject.type().name() + ": " + small + " -> " + large);
        }
    }

    private static long allocated(Subject<?, ?, ?, ?> subject, int size) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica replica = filled(subject, size)) {
            long least = Long.MAX_VALUE;
            for (int round = 0; round < 4; round++) {
                int number = size + round;
                long before = threads.getCurrentThreadAllocatedBytes();
                rollBack(replica, tx -> {
                    subject.change(tx, number);
                    subject.change(tx, 5);
                });
                replica.update(tx -> subject.change(tx, number));
                least = Math.min(least, threads.getCurrentThreadAllocatedBytes() - before);
            }
            return least;
        }
    }

    @Test
    void anyHistoryWithRollbacks_showsATransactionTheStateOfItsReplica() {
        for (int seed = 0; seed < Scale.of(1, 10); seed++) {
            for (Subject<?, ?, ?, ?> subject : SUBJECTS) {
                runHistory(subject, seed);
            }
        }
    }

    private static void runHistory(Subject<?, ?, ?, ?> subject, int seed) {
        Random random = new Random(seed);
        try (Replica one = filled(subject, 200);
                Replica two = Replica.builder("b").open()) {
            for (int step = 0; step < 60; step++) {
                step(subject, one, two, random);
                Object expected = subject.state(one);
                String where = subject.type().name() + ", seed " + seed + ", step " + step;
                one.update(tx -> {
                    subject.touch(tx);
                    assertEquals(expected, subject.state(tx), where);
                });
            }
            exchange(one, two);
            assertEquals(subject.value(one), subject.value(two), subject.type().name() + ", seed " + seed);
        }
    }

    private static void step(Subject<?, ?, ?, ?> subject, Replica one, Replica two, Random random) {
        Consumer<Transaction> changes =
                tx -> random.ints(1 + random.nextInt(4), 0, 250).forEach(number -> subject.change(tx, number));
        switch (random.nextInt(8)) {
            case 0, 1, 2 -> rollBack(one, changes);
            case 3 -> one.update(changes);
            case 4 -> subject.change(one, random.nextInt(250));
            case 5 -> two.update(changes);
            case 6 -> exchange(one, two);
            default ->
                rollBack(
                        one,
                        changes.andThen(tx -> tx.operations("o", subject.type()).delete())
                                .andThen(changes));
        }
    }

    private static void exchange(Replica one, Replica two) {
        one.deltasSince(two.version()).forEach(two::receive);
        two.deltasSince(one.version()).forEach(one::receive);
    }
}
