// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.document.Document;
import org.crdt4j.house.Scale;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Indexes, listings and live pages beside writers on other threads. */
@Timeout(300)
final class IndexThreadsTest {

    private final ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor();
    private final Replica here =
            Replica.builder("here").listenerExecutor(threads).open();

    @AfterEach
    void endTheThreads() {
        threads.close();
    }

    @Test
    void aSlowFunction_stopsNoWriter_andItsPageLosesNoChange() throws Exception {
        var tickets = Ticket.filled(here, 3);
        CompletableFuture<Boolean> entered = new CompletableFuture<>();
        CompletableFuture<Boolean> released = new CompletableFuture<>();
        var index = tickets.index(it -> {
            if (it.agent().equals("slow") && entered.complete(true)) {
                released.join();
            }
            return it.agent();
        });
        BlockingQueue<List<Integer>> pages = new LinkedBlockingQueue<>();
        index.onChange("ann", 9, page -> pages.add(page.ids()));
        assertEquals(List.of(0, 1, 2), pages.take());

        tickets.at(0).update(it -> it.to("slow"));
        entered.join();
        here.update(tx -> {
            tickets.within(tx).at(1).delete();
            assertEquals(List.of(2), index.get("ann").ids());
        });
        released.complete(true);
        assertEquals(List.of(1, 2), pages.take());
        assertEquals(List.of(2), pages.take());
    }

    @Test
    void aReadInsideTheUpdateOfADocument_doesNotUseUpItsChange() {
        var index = Ticket.filled(here, 1).index(Ticket::agent);
        here.object("ticket/0", Document.type()).update(it -> {
            it.at("agent").assign("half");
            assertEquals(Set.of("half"), index.snapshot().keySet());
            it.at("agent").assign("whole");
        });
        assertEquals(Set.of("whole"), index.snapshot().keySet());
    }

    @Test
    void aReadInsideTheUpdateOfADocument_showsOtherThreadsNoHalfOfIt() {
        var index = Ticket.filled(here, 1).index(Ticket::agent);
        CompletableFuture<Set<String>> seen = new CompletableFuture<>();
        Thread reader = Thread.ofPlatform()
                .unstarted(() -> seen.complete(index.snapshot().keySet()));
        here.object("ticket/0", Document.type()).update(it -> {
            it.at("agent").assign("half");
            assertEquals(1, index.get("half").size());
            reader.start();
            Await.until(
                    "the reader waits or is done", () -> reader.getState() == Thread.State.BLOCKED || seen.isDone());
            it.at("agent").assign("whole");
        });
        assertEquals(Set.of("whole"), seen.join());
    }

    /* Each transaction gives all tickets the next rank, and replaces one of them. The table takes more than one hold of the lock to visit. */
    @Test
    @SuppressWarnings(
            "ThreadPriorityCheck") // a virtual thread that never blocks would keep its carrier from the others
    void readersAndListeners_seeWholeTransactions_andNeverAnEarlierOne() throws Exception {
        int size = 600;
        int rounds = Scale.of(8, 40);
        var tickets = Ticket.table(here);
        IntStream.range(0, size).forEach(id -> tickets.at(id).create(new Ticket(id, "ann", 0, Set.of())));
        var shared = tickets.index(Ticket::agent, Ticket.BY_RANK);
        List<Integer> shown = new CopyOnWriteArrayList<>();
        shared.onChange(
                "ann",
                size,
                page -> shown.add(
                        page.size() == size && ranksOf(page).size() == 1
                                ? page.getFirst().rank()
                                : -1));
        AtomicInteger committed = new AtomicInteger();
        List<Supplier<Collection<Ticket>>> reads = List.of(
                () -> shared.get("ann"),
                () -> tickets.index(Ticket::agent).get("ann"),
                () -> tickets.snapshot().values(),
                () -> firstCallOf(tickets).values());
        List<Future<?>> readers = new ArrayList<>();
        for (Supplier<Collection<Ticket>> read : reads) {
            readers.add(threads.submit(() -> {
                for (int least = 0; least < rounds; Thread.yield()) {
                    least = Math.max(least, committed.get());
                    Collection<Ticket> all = read.get();
                    int rank = all.iterator().next().rank();
                    assertEquals(size, all.size());
                    assertEquals(Set.of(rank), ranksOf(all));
                    assertTrue(rank >= least, rank + " after " + least);
                    least = rank;
                }
            }));
        }
        for (int round = 1; round <= rounds; round++) {
            int rank = round;
            here.update(tx -> {
                tickets.within(tx).at(rank - 1).delete();
                tickets.within(tx).ids().forEach(id -> tickets.within(tx).at(id).update(it -> it.ranked(rank)));
                tickets.within(tx).at(size + rank - 1).create(new Ticket(size + rank - 1, "ann", rank, Set.of()));
            });
            committed.set(round);
        }
        for (Future<?> reader : readers) {
            reader.get();
        }
        Await.until("the last page has come", () -> shown.contains(rounds));
        assertEquals(
                shown.stream().filter(rank -> rank >= 0).sorted().distinct().toList(), shown);
    }

    private static Set<Integer> ranksOf(Collection<Ticket> tickets) {
        return tickets.stream().map(Ticket::rank).collect(Collectors.toSet());
    }

    private static Map<Integer, Ticket> firstCallOf(ReplicatedTable<Integer, Ticket> tickets) {
        CompletableFuture<Map<Integer, Ticket>> first = new CompletableFuture<>();
        try (Subscription _ = tickets.onChange(first::complete, (_, _) -> {})) {
            return first.join();
        }
    }
}
