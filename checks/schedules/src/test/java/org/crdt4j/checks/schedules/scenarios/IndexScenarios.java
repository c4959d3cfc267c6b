// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Random;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.checks.schedules.scenarios.Board.Messages;
import org.crdt4j.checks.schedules.scenarios.Board.State;
import org.crdt4j.checks.schedules.scenarios.Board.Way;
import org.crdt4j.net.storage.RecordingDisk;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TableIndex;

/** Indexes, listings and live pages beside writers, transactions and a peer. */
final class IndexScenarios {

    /** A read of a board, and the same read of a list of cards. */
    private record Query(String name, Function<Board, Object> read, Function<List<Card>, Object> model) {

        void check(Board board, Board.Observer observer) {
            State least = board.done();
            observer.saw(name, read.apply(board), least, model);
        }
    }

    private static final List<Query> QUERIES = List.of(
            new Query("snapshot", board -> List.copyOf(board.table.snapshot().values()), cards -> cards),
            new Query("ids", board -> board.table.ids(), IndexScenarios::idsOf),
            new Query("size", board -> board.table.size(), List::size),
            new Query("remains", board -> board.table.remains(), _ -> List.of()),
            new Query("a key", board -> List.copyOf(board.byColumn.get("odd")), cards -> inColumn(cards, "odd")),
            new Query(
                    "the IDs of a key",
                    board -> List.copyOf(board.byColumn.get("even").ids()),
                    cards -> idsOf(inColumn(cards, "even"))),
            new Query("all keys", board -> Map.copyOf(board.byColumn.snapshot()), IndexScenarios::byColumn),
            new Query("an order", board -> List.copyOf(board.latestFirst.get(true)), Board::sortedLatestFirst),
            new Query(
                    "one of several keys",
                    board -> List.copyOf(board.byRoundsHad.get(1)),
                    cards -> cards.stream().filter(card -> card.round() >= 1).toList()),
            new Query(
                    "a new index",
                    board -> Map.copyOf(board.table.index(Card::column).snapshot()),
                    IndexScenarios::byColumn),
            new Query(
                    "a transaction",
                    board -> board.replica.updateAndGet(
                            tx -> Map.copyOf(board.byColumn.within(tx).snapshot())),
                    IndexScenarios::byColumn));

    private IndexScenarios() {}

    private static List<Integer> idsOf(List<Card> cards) {
        return cards.stream().map(Card::id).toList();
    }

    private static List<Card> inColumn(List<Card> cards, String column) {
        return cards.stream().filter(card -> card.column().equals(column)).toList();
    }

    private static Map<String, List<Card>> byColumn(List<Card> cards) {
        return cards.stream().collect(Collectors.groupingBy(Card::column));
    }

    private static <T> List<T> draw(Random random, List<T> items, int count) {
        return Stream.generate(() -> pick(random, items)).limit(count).toList();
    }

    /** Each result is that of one moment during its call, and has the caller's own writes. The indexes may be built meanwhile. */
    static Plan indexes(Random random) {
        return indexes(random, 0);
    }

    /** The same holds if the first read takes the lock several times, and the table changes in between. */
    static Plan inPortions(Random random) {
        return indexes(random, Board.MANY_OBJECTS);
    }

    private static Plan indexes(Random random, int otherObjects) {
        List<Way> ways = draw(random, List.of(Way.values()), 2);
        Query own = pick(random, QUERIES);
        List<Query> first = draw(random, QUERIES, 2);
        List<Query> second = draw(random, QUERIES, 2);
        boolean isBuilt = otherObjects == 0 && random.nextBoolean();
        Messages messages = Messages.of(1, random.nextBoolean(), otherObjects);
        return new Plan(ways + " isBuilt=" + isBuilt, threads -> {
            Board board = new Board(messages);
            if (isBuilt) {
                reading(board, QUERIES).run();
            }
            threads.together(reading(board, first), reading(board, second), board::receiveFromPeer, () -> {
                Board.Observer observer = board.new Observer();
                for (Way way : ways) {
                    board.change(way);
                    own.check(board, observer);
                }
            });
            reading(board, QUERIES).run();
        });
    }

    /** A read inside the update of a record does not show half of that update to another thread. */
    static Plan readInAnUpdate(Random random) {
        Query query = pick(
                random,
                QUERIES.stream().filter(each -> each.name.contains("key")).toList());
        Messages messages = Messages.of(0, false, 0);
        return new Plan(query.name, threads -> {
            Board board = new Board(messages);
            reading(board, List.of(query)).run();
            threads.together(() -> board.change(Way.READ_BETWEEN_TWO_HALVES), reading(board, List.of(query)));
            reading(board, List.of(query)).run();
        });
    }

    private static Task reading(Board board, List<Query> queries) {
        return () -> {
            Board.Observer observer = board.new Observer();
            queries.forEach(query -> query.check(board, observer));
        };
    }

    /** A live page shows states that have existed since its subscription, in their order, and its last call has the last state. */
    static Plan livePages(Random random) {
        Way way = pick(random, List.of(Way.values()));
        Way other = way.changesOneCard() ? Way.TRANSACTION : Way.UPDATE;
        boolean hasPeer = random.nextBoolean();
        boolean hasEarlierPage = random.nextInt(4) > 0;
        boolean closesEarlierPage = random.nextInt(4) == 0;
        boolean writerSubscribes = random.nextBoolean();
        int limit = pick(random, List.of(2, 9));
        Messages messages = Messages.of(1, random.nextBoolean(), 0);
        String text = way + " peer=" + hasPeer + " earlier=" + hasEarlierPage + " closes=" + closesEarlierPage;
        return new Plan(text + " writerSubscribes=" + writerSubscribes + " limit=" + limit, threads -> {
            Board board = new Board(messages);
            Page earlier = new Page(board, 9);
            Page later = new Page(board, limit);
            Subscription subscription = hasEarlierPage ? earlier.subscribe() : () -> {};
            Task writing = hasPeer ? board::receiveFromPeer : () -> board.change(other);
            Task subscribing = () -> {
                if (closesEarlierPage) {
                    subscription.close();
                }
                later.subscribe();
            };
            if (writerSubscribes) {
                threads.together(() -> board.change(way), () -> {
                    writing.run();
                    subscribing.run();
                });
            } else {
                threads.together(() -> board.change(way), writing, subscribing);
            }
            board.replica.close();
            earlier.check(hasEarlierPage && !closesEarlierPage);
            later.check(true);
            assertEquals(0L, board.replica.stats().listenerFailures(), "failures");
        });
    }

    /** An executor makes the call for an earlier change, while a thread changes the table and then adds a page. */
    static Plan queuedPages(Random random) {
        Way way = pick(random, List.of(Way.UPDATE, Way.TRANSACTION));
        boolean subscribes = random.nextInt(3) > 0;
        Messages messages = Messages.of(1, false, 0);
        return new Plan(way + " subscribes=" + subscribes, threads -> {
            Queue<Runnable> calls = new ConcurrentLinkedQueue<>();
            Task calling = () -> {
                for (Runnable call = calls.poll(); call != null; call = calls.poll()) {
                    call.run();
                }
            };
            Board board = new Board(
                    messages, Replicas.builder(1).listenerExecutor(calls::add).open());
            Page earlier = new Page(board, 9);
            Page later = new Page(board, 9);
            earlier.subscribe();
            calling.run();
            board.receiveFromPeer();
            board.latestFirst.get(true); // the call then has few places, and is paused at each of them often
            threads.together(calling, () -> {
                board.change(way);
                if (subscribes) {
                    later.subscribe();
                }
            });
            calling.run();
            earlier.check(true);
            later.check(subscribes);
        });
    }

    /** Follows the calls of a live page. */
    private static final class Page {
        private final Board board;
        private final int limit;
        private final List<List<Card>> pages = new CopyOnWriteArrayList<>();
        private final List<String> faults = new CopyOnWriteArrayList<>();
        private final AtomicInteger inside = new AtomicInteger();

        Page(Board board, int limit) {
            this.board = board;
            this.limit = limit;
        }

        private Object model(List<Card> cards) {
            return Board.sortedLatestFirst(cards).stream().limit(limit).toList();
        }

        Subscription subscribe() {
            State least = board.done();
            Board.Observer observer = board.new Observer();
            return board.latestFirst.onChange(true, limit, page -> {
                if (inside.incrementAndGet() != 1) {
                    faults.add("two calls overlap");
                } else if (!pages.isEmpty() && pages.getLast().equals(page)) {
                    faults.add("a page is repeated: " + page);
                }
                pages.add(List.copyOf(page));
                try {
                    observer.saw("a page", List.copyOf(page), least, this::model);
                } catch (AssertionError wrong) {
                    faults.add(wrong.getMessage());
                }
                inside.decrementAndGet();
            });
        }

        void check(boolean isOpen) {
            assertEquals(List.of(), faults, "the calls of a page");
            if (isOpen) {
                assertEquals(
                        model(board.done().cards()),
                        pages.isEmpty() ? "no call" : pages.getLast(),
                        "a page lacks the last change");
            }
        }
    }

    /** A page has only records that are forced, although its call reads the index later than the change which has caused it. */
    static Plan durablePages(Random random) {
        boolean inTransaction = random.nextBoolean();
        return new Plan("inTransaction=" + inTransaction, threads -> {
            try (RecordingDisk disk = new RecordingDisk();
                    Replica replica =
                            Replicas.builder(1).storage(disk.storage()).open()) {
                ReplicatedTable<Integer, Card> table = Card.tableIn(replica);
                TableIndex<Integer, Boolean, Card> all = table.index(_ -> true);
                List<Card> unforced = new CopyOnWriteArrayList<>();
                List<List<Integer>> pages = new CopyOnWriteArrayList<>();
                all.onChange(true, 9, page -> {
                    page.stream().filter(card -> !disk.hasForced(card.column())).forEach(unforced::add);
                    pages.add(page.ids());
                });
                Consumer<Card> create = inTransaction
                        ? card -> replica.update(
                                tx -> table.within(tx).at(card.id()).create(card))
                        : card -> table.at(card.id()).create(card);
                threads.together(
                        () -> create.accept(new Card(1, 0, "qwrtz#")), () -> create.accept(new Card(2, 0, "xcvbn#")));
                assertEquals(List.of(), unforced, "what a page has shown is not forced");
                assertEquals(List.of(1, 2), pages.getLast(), "a page lacks the last change");
            }
        });
    }
}
