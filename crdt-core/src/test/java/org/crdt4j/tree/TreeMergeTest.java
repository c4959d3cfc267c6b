// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

/** Operations that arrive together are merged in one pass, and reported once. */
final class TreeMergeTest {

    private final HybridClock clock = new HybridClock(() -> Instant.EPOCH);
    private final List<TreeChange<Integer, String>> reports = new ArrayList<>();

    private OpReplica<MovableTree<Integer, String>, TreeOperation<Integer, String>> replica(int id) {
        return new OpReplica<>(new MovableTree<>(), ReplicaId.of(id), clock);
    }

    @Test
    void logOfOperations_isReportedOnce() {
        var type = OperationObject.of(MovableTree.<Integer, String>type());
        var ann = type.create(ReplicaContext.of(ReplicaId.of(1), clock));
        var bob = type.create(ReplicaContext.of(ReplicaId.of(2), clock));
        bob.observe(reports::add);
        bob.join(ann.inOneDelta(() -> List.of(1, 2, 3).forEach(id -> ann.update(tree -> tree.addTop(id)))));
        assertEquals(1, reports.size());
        assertEquals(bob.object().value(), reports.get(0).added());
    }

    @Test
    void replayedPushes_areReportedOnce() {
        var type = MovableTree.<Integer, String>type();
        try (Replica ann = Replica.builder("ann").open();
                Replica bob =
                        Replica.builder("bob").listenerExecutor(Runnable::run).open()) {
            var tree = ann.operations("tree", type);
            tree.update(it -> it.addTop(0));
            // A row of this set costs more than the pushes, so they are replayed.
            ann.<Integer>set("large").addAll(IntStream.range(0, 1_000).boxed().toList());
            ann.deltasSince(bob.version()).forEach(bob::receive);
            bob.operations("tree", type).onChange(change -> reports.add(change.change()));
            for (int id : List.of(1, 2, 3)) {
                tree.update(it -> it.add(id, 0));
                ann.set("large").remove(id);
            }
            ann.deltasSince(bob.version()).forEach(bob::receive);
            assertEquals(1, reports.size());
            assertEquals(
                    tree.read(MovableTree::value).subList(1, 4), reports.get(0).added());

            tree.update(it -> it.add(4, 0));
            tree.delete();
            tree.update(it -> it.addTop(5));
            ann.set("large").remove(4);
            ann.deltasSince(bob.version()).forEach(bob::receive);
            Set<Integer> known = new HashSet<>(Set.of(0));
            for (TreeChange<Integer, String> change : reports) {
                change.added().forEach(node -> assertTrue(known.add(node.id())));
                change.removed().forEach(node -> assertTrue(known.remove(node.id())));
            }
            assertEquals(Set.of(5), known);
        }
    }

    @Test
    void operationsThatWaited_areReportedOnce() {
        var ann = replica(1);
        var bob = replica(2);
        bob.object().observe(reports::add);
        var first = ann.update(tree -> tree.addTop(1));
        bob.receive(ann.update(tree -> tree.add(2, 1)));
        bob.receive(first);
        assertEquals(1, reports.size());
        assertEquals(bob.object().value(), reports.get(0).added());
    }

    @Test
    void queryWithinOneReport_losesNoChange() {
        var ann = replica(1);
        MovableTree<Integer, String> tree = new MovableTree<>();
        tree.observe(reports::add);
        tree.inOneReport(() -> {
            tree.effect(ann.update(it -> it.addTop(1)));
            assertEquals(1, tree.size());
            tree.effect(ann.update(it -> it.addTop(2)));
        });
        assertEquals(
                tree.value(),
                reports.stream().flatMap(change -> change.added().stream()).toList());
    }

    @Test
    void nodesThatAreNotReported_keepTheirOrder() {
        for (int seed = 0; seed < Scale.of(200); seed++) {
            Random random = new Random(seed);
            var ann = replica(1);
            MovableTree<Integer, String> tree = new MovableTree<>();
            List.of(0, 1, 2, 3, 4, 5, 6).forEach(id -> tree.effect(ann.update(it -> it.addTop(id))));
            List<Integer> before = new ArrayList<>(tree.tops());
            List<Tagged<TreeOperation<Integer, String>>> operations = new ArrayList<>();
            for (int left = random.nextInt(5); left >= 0; left--) {
                int id = 1 + random.nextInt(6);
                operations.add(ann.update(it -> it.move(id, 0)));
                operations.add(ann.update(it -> it.moveToTop(id)));
                operations.add(ann.update(it -> it.rename(random.nextInt(7), "name")));
            }
            reports.clear();
            tree.observe(reports::add);
            tree.effects(operations);
            Set<Integer> moved = new HashSet<>();
            reports.forEach(change -> change.moved().forEach(each -> moved.add(each.id())));
            List<Integer> after = new ArrayList<>(tree.tops());
            assertEquals(before.equals(after), moved.isEmpty(), "seed " + seed);
            before.removeAll(moved);
            after.removeAll(moved);
            assertEquals(before, after, "seed " + seed);
        }
    }

    @Test
    void size_followsLateMovesAndRemovals() {
        for (int seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            var ann = replica(1);
            List<Tagged<TreeOperation<Integer, String>>> operations = new ArrayList<>();
            for (int id = 0; id < 60; id++) {
                int next = id;
                int other = random.nextInt(id + 1);
                operations.add(ann.update(it -> it.contains(other) ? it.add(next, other) : it.addTop(next)));
                if (id % 4 == 3) {
                    operations.add(ann.update(it -> it.contains(other) ? it.remove(other) : it.moveToTop(other)));
                }
            }
            Collections.shuffle(operations, random);
            MovableTree<Integer, String> tree = new MovableTree<>();
            for (var operation : operations) {
                tree.effect(operation);
                assertEquals(tree.value().size(), tree.size(), "seed " + seed);
            }
            tree.checkInvariants();
        }
    }
}
