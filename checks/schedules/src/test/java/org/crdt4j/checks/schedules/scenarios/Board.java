// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.NoSuchElementException;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.document.Document;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;

/**
 * A table of one run, its indexes, and its model. Three authors change cards of their own, so the rounds that each has finished say what the
 * table has. The cards of a transaction lie at both ends of the table. Thread-safe, with one thread for each author.
 */
final class Board {

    /** More objects than an index visits in one hold of the lock. */
    static final int MANY_OBJECTS = 510;

    private static final int SINGLE = 0;
    private static final int TRANSACTIONS = 1;
    private static final int PEER = 2;

    /** The ways in which this replica changes the table. */
    enum Way {
        UPDATE,
        UPDATE_THAT_READS,
        READ_BETWEEN_TWO_HALVES,
        TRANSACTION,
        TRANSACTION_THAT_READS,
        ROLLBACK,
        COMPACTION;

        boolean changesOneCard() {
            return compareTo(READ_BETWEEN_TWO_HALVES) <= 0;
        }
    }

    /** The rounds that each author has finished. */
    record State(int single, int transactions, int peer) {

        /** Returns the cards in the order of their IDs. */
        List<Card> cards() {
            return List.of(
                    Card.of(1, single),
                    Card.of(2, transactions),
                    Card.of(3, peer),
                    Card.of(80 + transactions, transactions),
                    Card.of(90 + peer, peer));
        }

        boolean follows(State other) {
            return single >= other.single && transactions >= other.transactions && peer >= other.peer;
        }
    }

    /** The messages of the peer: those with the first cards, and then those of each round. */
    record Messages(List<byte[]> first, List<List<byte[]>> rounds) {

        /** The other objects are below the prefix of the table, between its first and its last cards. */
        static Messages of(int rounds, boolean areStates, int otherObjects) {
            Replica peer = Replicas.builder(2).recentEventBytes(0).open();
            Replica twin = Replicas.open(1);
            peer.update(tx -> {
                new State(0, 0, 0)
                        .cards()
                        .forEach(card -> Card.tableIn(tx).at(card.id()).create(card));
                IntStream.range(0, otherObjects)
                        .forEach(n -> tx.flag("card/5/" + n).enable());
            });
            List<byte[]> first = peer.deltasSince(twin.version());
            List<List<byte[]>> later = new ArrayList<>();
            for (int round = 0; round < rounds; round++) {
                Replicas.copy(peer, twin);
                List<byte[]> pushed = Replicas.pushes(peer, at -> at.update(tx -> advance(tx, 3, 90)));
                later.add(areStates ? peer.deltasSince(twin.version()) : pushed);
            }
            return new Messages(first, later);
        }
    }

    final Replica replica;
    final ReplicatedTable<Integer, Card> table;
    final TableIndex<Integer, String, Card> byColumn;
    final TableIndex<Integer, Boolean, Card> latestFirst;
    final TableIndex<Integer, Integer, Card> byRoundsHad;

    private final Messages messages;
    private final AtomicIntegerArray begun = new AtomicIntegerArray(3);
    private final AtomicIntegerArray done = new AtomicIntegerArray(3);

    Board(Messages messages) {
        this(messages, Replicas.open(1));
    }

    Board(Messages messages, Replica replica) {
        this.replica = replica;
        table = Card.tableIn(replica);
        byColumn = table.index(Card::column);
        latestFirst = table.index(_ -> true, Card.LATEST_FIRST);
        byRoundsHad = table.indexEach(
                card -> IntStream.rangeClosed(0, card.round()).boxed().toList());
        this.messages = messages;
        messages.first.forEach(replica::receive);
    }

    /** Returns the cards in the order of {@link #latestFirst}. */
    static List<Card> sortedLatestFirst(List<Card> cards) {
        return cards.stream()
                .sorted(Card.LATEST_FIRST.thenComparing(Comparator.comparingInt(Card::id)))
                .toList();
    }

    /* One round changes a card, deletes one and creates one. */
    private static void advance(ReplicaObjects objects, int id, int firstOfTheOthers) {
        ReplicatedTable<Integer, Card> table = Card.tableIn(objects);
        int round = table.at(id).find().orElseThrow().round();
        table.at(id).update(Card::next);
        table.at(firstOfTheOthers + round).delete();
        table.at(firstOfTheOthers + round + 1).create(Card.of(firstOfTheOthers + round + 1, round + 1));
    }

    void change(Way way) {
        switch (way) {
            case UPDATE -> round(SINGLE, () -> table.at(1).update(Card::next));
            case UPDATE_THAT_READS ->
                round(
                        SINGLE,
                        () -> table.at(1).update(card -> {
                            byColumn.snapshot();
                            return card.next();
                        }));
            case READ_BETWEEN_TWO_HALVES -> round(SINGLE, this::updateInTwoHalves);
            case TRANSACTION -> round(TRANSACTIONS, () -> replica.update(tx -> advance(tx, 2, 80)));
            case TRANSACTION_THAT_READS -> round(TRANSACTIONS, () -> replica.update(this::advanceAndRead));
            case ROLLBACK ->
                assertThrows(
                        NoSuchElementException.class,
                        () -> replica.update(tx -> {
                            advanceAndRead(tx);
                            throw new NoSuchElementException();
                        }));
            case COMPACTION -> replica.compact();
        }
    }

    /* The handle of a document in a table would change a copy, which no index sees. */
    private void updateInTwoHalves() {
        replica.object("card/1", Document.type()).update(document -> {
            document.updateOrCreate(Card.class, card -> new Card(1, card.round() + 1, card.column()));
            byColumn.snapshot();
            document.updateOrCreate(Card.class, card -> Card.of(1, card.round()));
        });
    }

    private void advanceAndRead(ReplicaObjects transaction) {
        advance(transaction, 2, 80);
        ReplicatedTable<Integer, Card> inside = table.within(transaction);
        List<Card> scan = IntStream.of(1, 2, 3, 80, 81, 82, 83, 90, 91, 92, 93)
                .mapToObj(id -> inside.at(id).find())
                .flatMap(found -> found.stream())
                .toList();
        assertEquals(sortedLatestFirst(scan), latestFirst.within(transaction).get(true), "an index in a transaction");
        assertEquals(scan.stream().map(Card::id).toList(), inside.ids(), "the IDs in a transaction");
    }

    void receiveFromPeer() {
        messages.rounds.forEach(round -> round(PEER, () -> round.forEach(replica::receive)));
    }

    private void round(int author, Runnable change) {
        begun.incrementAndGet(author);
        change.run();
        done.incrementAndGet(author);
    }

    /** Returns the state that the table has at least. */
    State done() {
        return new State(done.get(SINGLE), done.get(TRANSACTIONS), done.get(PEER));
    }

    /** What one reader or page has seen. Its results must be those of states that have existed, in their order. For one thread at a time. */
    final class Observer {
        private List<State> possible = List.of(new State(0, 0, 0));

        /** Checks a result, which has to be that of a state from {@code least} until now. */
        void saw(String what, Object result, State least, Function<List<Card>, Object> model) {
            List<State> candidates = new ArrayList<>();
            for (int single = least.single; single <= begun.get(SINGLE); single++) {
                for (int round = least.transactions; round <= begun.get(TRANSACTIONS); round++) {
                    for (int peer = least.peer; peer <= begun.get(PEER); peer++) {
                        candidates.add(new State(single, round, peer));
                    }
                }
            }
            candidates.removeIf(state -> possible.stream().noneMatch(state::follows));
            possible = candidates.stream()
                    .filter(state -> model.apply(state.cards()).equals(result))
                    .toList();
            if (possible.isEmpty()) {
                throw new AssertionError(what + " shows no state that has existed: " + result + " for " + candidates);
            }
        }
    }
}
