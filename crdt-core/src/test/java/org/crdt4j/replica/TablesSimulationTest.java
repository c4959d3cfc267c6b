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
import java.util.TreeMap;
import java.util.stream.IntStream;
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
 * lag. The table has more than a thousand records, and other objects and conflicts of types below its prefix. Its listings, listeners and
 * {@link CardIndexes} are compared with a scan. Replay a schedule with {@code -Dtest=TablesSimulationTest -Dcrdt4j.seed=SEED}.
 */
@Tag("slow")
@Tag("simulation")
final class TablesSimulationTest {

    private static final int STEPS = 300;

    /* The archive has the IDs from the first on. Its first card may have the name of a counter too. */
    private static final int FIRST_OF_ARCHIVE = 1_000;
    private static final int ARCHIVE = 1_100;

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
        final Random random;
        Replica replica;
        Subscription listening;
        CardIndexes indexes;

        Site(List<byte[]> network, Random random) {
            this.network = network;
            this.random = random;
            open(storage);
        }

        void open(InMemoryStorage from) {
            replica = Replica.builder("site")
                    .storage(from)
                    .listenerExecutor(calls::add)
                    .open();
            replica.onPush(network::add);
            indexes = new CardIndexes(cards(replica), random);
            listen();
        }

        void listen() {
            mirror.clear();
            listening = cards(replica).onChange(mirror::putAll, (id, change) -> {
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
            Map<Integer, Card> scanned = scan(replica);
            List<Integer> ids = cards(replica).ids();
            assertEquals(scanned.size(), ids.size(), "the number of IDs");
            assertEquals(List.copyOf(scanned.keySet()), ids);
            assertEquals(scanned, cards(replica).snapshot());
            assertEquals(scanned, mirror);
            indexes.checkPages(scanned);
        }
    }

    /** Finds each card that a schedule can have made, without a listing. */
    private static Map<Integer, Card> scan(ReplicaObjects objects) {
        ReplicatedTable<Integer, Card> cards = cards(objects);
        Map<Integer, Card> found = new TreeMap<>();
        IntStream.concat(
                        IntStream.range(-STEPS, 100 + STEPS),
                        IntStream.range(FIRST_OF_ARCHIVE, FIRST_OF_ARCHIVE + ARCHIVE))
                .forEach(id -> cards.at(id).find().ifPresent(card -> found.put(id, card)));
        return found;
    }

    private static ReplicatedTable<Integer, Card> cards(ReplicaObjects objects) {
        return objects.table("card", Integer.class, Card.class);
    }

    private static ReplicatedTree<Integer, Card> board(ReplicaObjects objects) {
        return objects.tree("board", cards(objects));
    }

    /** One schedule. The cards below 6 are deleted and created again; those from 100 on are the nodes of the tree, and lose no vote. */
    private static final class Schedule {
        final Random random;
        final List<byte[]> network = new ArrayList<>();
        final List<Site> sites;
        final Map<Integer, Integer> votes = new HashMap<>();

        Schedule(long seed) {
            random = new Random(seed);
            sites = Stream.generate(() -> new Site(network, new Random(random.nextLong())))
                    .limit(3)
                    .toList();
            sites.get(0).replica.update(tx -> {
                for (int id = FIRST_OF_ARCHIVE; id < FIRST_OF_ARCHIVE + ARCHIVE; id++) {
                    cards(tx).at(id).create(new Card("old", id % 5, 0, id % 50 == 0 ? Set.of("l1", "l2") : Set.of()));
                }
            });
            if (random.nextBoolean()) {
                sites.get(1).replica.counter("card/" + FIRST_OF_ARCHIVE).increment();
            }
            exchangeAll();
            network.clear();
        }

        <T> T any(List<T> items) {
            return items.get(random.nextInt(items.size()));
        }

        void step(int step) {
            Site site = any(sites);
            Replica at = site.replica;
            switch (random.nextInt(22)) {
                case 0, 1, 2 -> editCard(at, step);
                case 3, 4, 5 -> editTree(at, step);
                case 6 ->
                    at.update(tx -> {
                        editCard(tx, step);
                        maybeRead(site, tx);
                        editCard(tx, step);
                        maybeRead(site, tx);
                    });
                case 7 ->
                    assertThrows(
                            ArithmeticException.class,
                            () -> at.update(tx -> {
                                editCard(tx, step);
                                board(tx).add(-step - 1, new Card("withdrawn", 0, 0, Set.of()), TreePlace.top());
                                maybeRead(site, tx);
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
                case 14, 15 -> editArchive(at, step);
                case 16 -> editOtherObject(site);
                case 17, 18 -> site.indexes.vary();
                case 19 -> site.indexes.checkReads(at, scan(at));
                default -> {
                    site.check();
                    if (random.nextInt(8) == 0) {
                        site.listening.close();
                        site.listen();
                    }
                }
            }
        }

        void maybeRead(Site site, Transaction tx) {
            if (random.nextInt(3) == 0) {
                site.indexes.checkReads(tx, scan(tx));
            }
        }

        /* A change of the whole archive lets a replica free the indexes that are not read. */
        void editArchive(Replica at, int step) {
            if (random.nextInt(20) == 0) {
                at.update(tx -> IntStream.range(FIRST_OF_ARCHIVE, FIRST_OF_ARCHIVE + ARCHIVE)
                        .forEach(id -> cards(tx).at(id).update(Card::voted)));
            } else {
                edit(cards(at).at(FIRST_OF_ARCHIVE + 1 + random.nextInt(ARCHIVE - 1)), step);
            }
        }

        /* The first site takes a name for a set, and the others take it for a counter. */
        void editOtherObject(Site site) {
            String card = "card/" + (FIRST_OF_ARCHIVE + 200 * random.nextInt(6));
            if (random.nextBoolean()) {
                site.replica.document(card + "/draft").write(new Card("no record", 0, 0, Set.of("l1")));
            } else if (site.replica.plainValue(card + "/likes").isEmpty()) {
                if (site.equals(sites.getFirst())) {
                    site.replica.set(card + "/likes").add("ann");
                } else {
                    site.replica.counter(card + "/likes").increment();
                }
            }
        }

        void editCard(ReplicaObjects at, int step) {
            edit(cards(at).at(random.nextInt(6)), step);
        }

        void edit(ReplicatedRecord<Card> card, int step) {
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

        void exchangeAll() {
            for (int round = 0; round < 2; round++) {
                for (Site from : sites) {
                    sites.forEach(
                            to -> from.replica.deltasSince(to.replica.version()).forEach(to.replica::receive));
                }
            }
        }

        void settle() {
            exchangeAll();
            sites.forEach(Site::check);
            for (Site site : sites) {
                site.indexes.checkReads(site.replica, scan(site.replica));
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
    void listenersAndIndexesAgreeWithAScan_andAllReplicasAgree() {
        for (long seed : Scale.seeds(4, 40)) {
            try {
                Schedule schedule = new Schedule(seed);
                for (int step = 0; step < STEPS; step++) {
                    schedule.step(step);
                }
                schedule.settle();
            } catch (RuntimeException | AssertionError failure) {
                throw new AssertionError("schedule " + seed + " failed; replay it with -Dcrdt4j.seed=" + seed, failure);
            }
        }
    }
}
