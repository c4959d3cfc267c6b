// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.function.ObjIntConsumer;
import java.util.stream.IntStream;
import org.crdt4j.crdt.Lattice;
import org.crdt4j.crdt.LatticeType;
import org.crdt4j.crdt.LatticeValue;
import org.crdt4j.crdt.LatticeVariable;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpText;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;

/** A transaction on a large object without dots reuses the copy of the previous one. */
final class TransactionCopiesTest {

    private int created;

    private final Lattice<Set<Integer>> union = Lattice.union();

    private final LatticeType<LatticeVariable<Set<Integer>>, LatticeValue<Set<Integer>>, ValueChange<Set<Integer>>>
            counted = new LatticeType<>(
                    "counted-set",
                    new LatticeValue<>(Set.of(), union),
                    context -> {
                        created++;
                        return LatticeVariable.type("union", union).create(context);
                    },
                    LatticeValue.format(union));

    private static final class Abort extends RuntimeException {
        private static final long serialVersionUID = 1L;
    }

    private Replica withLargeSet() {
        Replica replica = Replica.builder("a").type(counted).open();
        replica.object("set", counted)
                .update(set ->
                        set.update(Set.copyOf(IntStream.range(0, 1_000).boxed().toList())));
        replica.update(tx -> add(tx, -1));
        created = 0;
        return replica;
    }

    private void add(ReplicaObjects objects, int element) {
        objects.object("set", counted).update(set -> set.update(Set.of(element)));
    }

    private boolean contains(ReplicaObjects objects, int element) {
        return objects.object("set", counted).read(set -> set.value().contains(element));
    }

    private int copiesMadeBy(Runnable work) {
        int before = created;
        work.run();
        return created - before;
    }

    private static void pull(Replica to, Replica from) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @Test
    void laterTransactions_makeNoCopy_andSeeLocalAndRemoteChanges() {
        try (Replica replica = withLargeSet();
                Replica peer = Replica.builder("b").type(counted).open()) {
            add(peer, -2);
            pull(replica, peer);
            add(replica, -3);
            assertEquals(
                    0,
                    copiesMadeBy(() -> replica.update(tx -> {
                        add(tx, -4);
                        assertTrue(contains(tx, -1) && contains(tx, -2) && contains(tx, -3));
                    })));
            assertTrue(contains(replica, -4));
        }
    }

    @Test
    void failedTransaction_leavesNothingForTheNextOne() {
        try (Replica replica = withLargeSet()) {
            assertThrows(
                    Abort.class,
                    () -> replica.update(tx -> {
                        add(tx, -2);
                        throw new Abort();
                    }));
            replica.update(tx -> {
                add(tx, -3);
                assertFalse(contains(tx, -2));
            });
            assertEquals(0, copiesMadeBy(() -> replica.update(tx -> add(tx, -4))));
        }
    }

    @Test
    void setsWithoutDots_shareTheirElementsWithTheCopy() {
        List<ObjIntConsumer<ReplicaObjects>> additions = List.of(
                (objects, n) -> objects.growOnlySet("set").add(n),
                (objects, n) -> objects.twoPhaseSet("set").add(n),
                (objects, n) -> objects.twoPhaseSet("set").remove(n),
                (objects, n) -> objects.confirmationSet("set").confirm(n));
        for (ObjIntConsumer<ReplicaObjects> add : additions) {
            long small = allocatedAfterRollback(add, 100);
            long large = allocatedAfterRollback(add, 3_000);
            assertTrue(large < small + 8_192, () -> additions.indexOf(add) + ": " + small + " -> " + large);
        }
    }

    private static long allocatedAfterRollback(ObjIntConsumer<ReplicaObjects> add, int size) {
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        try (Replica replica = Replica.builder("a").open()) {
            IntStream.range(0, size).forEach(n -> add.accept(replica, n));
            assertThrows(
                    Abort.class,
                    () -> replica.update(tx -> {
                        add.accept(tx, -1);
                        throw new Abort();
                    }));
            long before = threads.getCurrentThreadAllocatedBytes();
            replica.update(tx -> add.accept(tx, -2));
            return threads.getCurrentThreadAllocatedBytes() - before;
        }
    }

    @Test
    void transactionWithoutAChange_keepsTheCopy() {
        try (Replica replica = withLargeSet()) {
            assertThrows(
                    Abort.class,
                    () -> replica.update(tx -> {
                        tx.object("set", counted).update(set -> {});
                        throw new Abort();
                    }));
            assertEquals(0, copiesMadeBy(() -> replica.update(tx -> add(tx, -2))));
        }
    }

    @Test
    void manyChangesWithoutATransaction_dropTheCopy() {
        try (Replica replica = withLargeSet()) {
            IntStream.range(1_000, 3_000).forEach(element -> add(replica, element));
            assertEquals(1, copiesMadeBy(() -> replica.update(tx -> add(tx, -2))));
        }
    }

    @Test
    void anyHistory_showsATransactionTheObjectsOfItsReplica() {
        for (int seed = 0; seed < Scale.of(2); seed++) {
            Random random = new Random(seed);
            try (Replica one = Replica.builder("a").open();
                    Replica two = Replica.builder("b").open()) {
                fill(one);
                pull(two, one);
                List<byte[]> pushes = new ArrayList<>();
                two.onPush(pushes::add);
                for (int step = 0; step < 120; step++) {
                    step(one, two, pushes, random);
                    List<Object> expected = values(one);
                    String where = "seed " + seed + ", step " + step;
                    one.update(tx -> {
                        touch(tx);
                        assertEquals(expected, values(tx), where);
                    });
                }
                pull(one, two);
                pull(two, one);
                assertEquals(values(one), values(two), "seed " + seed);
            }
        }
    }

    private static void step(Replica one, Replica two, List<byte[]> pushes, Random random) {
        switch (random.nextInt(12)) {
            case 0, 1, 2 -> one.update(tx -> change(tx, random));
            case 3, 4 -> change(one, random);
            case 5, 6 -> change(two, random);
            case 7 ->
                assertThrows(
                        Abort.class,
                        () -> one.update(tx -> {
                            change(tx, random);
                            throw new Abort();
                        }));
            case 8 -> {
                if (!pushes.isEmpty()) {
                    one.receive(pushes.remove(random.nextInt(pushes.size())));
                }
            }
            case 9 -> {
                pull(one, two);
                pull(two, one);
                one.compact(List.of(two.version()));
            }
            case 10 -> pull(one, two);
            default -> {
                if (random.nextBoolean()) {
                    one.operations("tree", MovableTree.type()).delete();
                } else {
                    one.update(tx -> tx.operations("tree", MovableTree.type()).delete());
                }
                fill(one);
            }
        }
    }

    private static void fill(Replica replica) {
        replica.update(tx -> {
            tx.<Integer>twoPhaseSet("set")
                    .addAll(IntStream.range(0, 300).boxed().toList());
            tx.operations("text", OpText.type()).update(text -> text.append("large ".repeat(100)));
            var tree = tx.operations("tree", MovableTree.<Integer, String>type());
            IntStream.range(0, 10).forEach(id -> tree.update(it -> it.addTop(id, "long name".repeat(10) + id)));
        });
    }

    private static void change(ReplicaObjects objects, Random random) {
        objects.<Integer>twoPhaseSet("set").remove(random.nextInt(300));
        objects.operations("text", OpText.type()).update(text -> {
            int index = random.nextInt(text.length());
            return random.nextBoolean() ? text.insert(index, "x") : text.delete(index, index + 1);
        });
        objects.operations("tree", MovableTree.<Integer, String>type())
                .update(tree -> tree.move(3 + random.nextInt(7), random.nextInt(3)));
    }

    /* makes a transaction use its copies, without changing them */
    private static void touch(Transaction tx) {
        tx.object("set", TwoPhaseSet.type()).update(set -> {});
        for (ReplicatedOperations<?, ?, ?> object :
                List.of(tx.operations("text", OpText.type()), tx.operations("tree", MovableTree.type()))) {
            assertThrows(
                    Abort.class,
                    () -> object.update(live -> {
                        throw new Abort();
                    }));
        }
    }

    private static List<Object> values(ReplicaObjects objects) {
        return List.of(
                objects.object("set", TwoPhaseSet.type()).read(set -> set.state()),
                objects.operations("text", OpText.type()).value(),
                objects.operations("tree", MovableTree.type()).value());
    }
}
