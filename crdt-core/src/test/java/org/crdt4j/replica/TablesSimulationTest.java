// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Queue;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.house.Scale;
import org.crdt4j.tree.TreeNode;
import org.crdt4j.tree.TreePlace;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Runs replicas with a table and a tree while messages are lost, repeated and reordered, transactions fail, replicas restart and listeners
 * lag. Replay a schedule with {@code -Dtest=TablesSimulationTest -Dcrdt4j.seed=SEED}.
 */
@Tag("simulation")
final class TablesSimulationTest {

    record Card(
            String title, int rank, @MergeAs(Kind.COUNTER) int votes, Set<String> labels) {
        Card voted() {
            return new Card(title, rank, votes + 1, labels);
        }
    }

    /** A replica, and the copy of its table that a listener keeps. */
    private static final class Site {
        final InMemoryStorage storage = new InMemoryStorage();
        final Queue<Runnable> calls = new ArrayDeque<>();
        final Map<Integer, Card> mirror = new HashMap<>();
        final List<String> wrong = new ArrayList<>();
        final List<byte[]> network;
        Replica replica;

        Site(List<byte[]> network) {
            this.network = network;
            open(storage);
        }

        void open(InMemoryStorage from) {
            replica = Replica.builder("site")
                    .storage(from)
                    .listenerExecutor(calls::add)
                    .open();
            replica.onPush(network::add);
            mirror.clear();
            cards(replica).onChange(mirror::putAll, (id, change) -> {
                Card known = change.after().isPresent()
                        ? mirror.put(id, change.after().get())
                        : mirror.remove(id);
                if (!change.before().equals(Optional.ofNullable(known))
                        || change.before().equals(change.after())) {
                    wrong.add(id + " was " + known + ", but the listener got " + change);
                }
            });
        }

        void check() {
            while (!calls.isEmpty()) {
                calls.remove().run();
            }
            assertEquals(List.of(), wrong);
            assertEquals(0, replica.stats().listenerFailures());
            assertEquals(mirror, cards(replica).snapshot());
            assertEquals(mirror.keySet(), Set.copyOf(cards(replica).ids()));
        }
    }

    private static ReplicatedTable<Integer, Card> cards(ReplicaObjects objects) {
        return objects.table("card", Integer.class, Card.class);
    }

    private static ReplicatedTree<Integer, Card> board(ReplicaObjects objects) {
        return objects.tree("board", cards(objects));
    }

    /** One schedule. The cards below 6 are deleted and created again; the others are the nodes of the tree, and lose no vote. */
    private static final class Schedule {
        final Random random;
        final List<byte[]> network = new ArrayList<>();
        final List<Site> sites =
                Stream.generate(() -> new Site(network)).limit(3).toList();
        final Map<Integer, Integer> votes = new HashMap<>();

        Schedule(long seed) {
            random = new Random(seed);
        }

        <T> T any(List<T> items) {
            return items.get(random.nextInt(items.size()));
        }

        void step(int step) {
            Site site = any(sites);
            Replica at = site.replica;
            switch (random.nextInt(16)) {
                case 0, 1, 2 -> editCard(at, step);
                case 3, 4, 5 -> editTree(at, step);
                case 6 ->
                    at.update(tx -> {
                        editCard(tx, step);
                        editCard(tx, step);
                    });
                case 7 ->
                    assertThrows(
                            ArithmeticException.class,
                            () -> at.update(tx -> {
                                editCard(tx, step);
                                board(tx).add(-step - 1, new Card("withdrawn", 0, 0, Set.of()), TreePlace.top());
                                throw new ArithmeticException();
                            }));
                case 8, 9, 10 -> {
                    if (!network.isEmpty()) {
                        at.receive(any(network.subList(Math.max(0, network.size() - 6), network.size())));
                    }
                }
                case 11 -> any(sites).replica.deltasSince(at.version()).forEach(at::receive);
                case 12 -> at.compact();
                case 13 -> {
                    if (random.nextInt(6) == 0) {
                        site.check();
                        at.close();
                        site.open(site.storage);
                    }
                }
                default -> site.check();
            }
        }

        void editCard(ReplicaObjects at, int step) {
            ReplicatedRecord<Card> card = cards(at).at(random.nextInt(6));
            switch (random.nextInt(7)) {
                case 0, 1 -> card.create(new Card("new " + step, 0, 1, Set.of()));
                case 2 -> card.delete();
                case 3 -> card.update(it -> new Card("title " + step, it.rank(), it.votes(), Set.of("l" + step % 3)));
                case 4 -> card.update(it -> new Card("both " + step, step + 1, it.votes(), it.labels()));
                case 5 ->
                    card.find().ifPresent(shown -> card.save(shown, new Card(shown.title(), step + 1, 0, Set.of())));
                default -> card.update(Card::voted);
            }
        }

        void editTree(Replica at, int step) {
            ReplicatedTree<Integer, Card> board = board(at);
            List<Integer> nodes = nodesOf(at).stream().map(TreeNode::id).toList();
            if (nodes.isEmpty()) {
                add(board, step, TreePlace.top());
                return;
            }
            Integer node = any(nodes);
            Integer other = any(nodes);
            TreePlace<Integer> place = any(
                    List.of(TreePlace.top(), TreePlace.under(other), TreePlace.before(other), TreePlace.after(other)));
            switch (random.nextInt(8)) {
                case 0, 1 -> add(board, step, place);
                case 2, 3 -> {
                    if (!board.<Boolean>read(tree -> tree.path(other).contains(node))) {
                        board.move(node, place);
                    }
                }
                case 4 -> board.remove(node);
                case 5 ->
                    board.read(tree -> tree.removed().stream().map(TreeNode::id).findFirst())
                            .ifPresent(board::restore);
                default -> {
                    if (cards(at).at(node).update(Card::voted)) {
                        votes.merge(node, 1, Integer::sum);
                    }
                }
            }
        }

        void add(ReplicatedTree<Integer, Card> board, int step, TreePlace<Integer> place) {
            board.add(100 + step, new Card("node", 0, 0, Set.of()), place);
            votes.put(100 + step, 0);
        }

        void settle() {
            for (int round = 0; round < 2; round++) {
                for (Site from : sites) {
                    sites.forEach(
                            to -> from.replica.deltasSince(to.replica.version()).forEach(to.replica::receive));
                }
            }
            sites.forEach(Site::check);
            for (Site site : sites) {
                assertEquals(sites.getFirst().mirror, site.mirror);
                assertEquals(nodesOf(sites.getFirst().replica), nodesOf(site.replica));
                Map<Integer, Integer> counted = new HashMap<>();
                List<TreeNode<Integer, ?>> all = nodesOf(site.replica);
                all.addAll(board(site.replica).read(tree -> tree.removed()));
                all.forEach(node ->
                        counted.put(node.id(), site.mirror.get(node.id()).votes()));
                assertEquals(votes, counted);
                assertEquals(votes.size(), all.size());
            }
        }
    }

    private static List<TreeNode<Integer, ?>> nodesOf(Replica replica) {
        return board(replica).read(tree -> {
            List<TreeNode<Integer, ?>> nodes = new ArrayList<>();
            tree.walk(nodes::add);
            return nodes;
        });
    }

    @Test
    void listenersMirrorTheirTables_andAllReplicasAgree() {
        for (long seed : Scale.seeds(4, 40)) {
            try {
                Schedule schedule = new Schedule(seed);
                for (int step = 0; step < 300; step++) {
                    schedule.step(step);
                }
                schedule.settle();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
    }
}
