// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.Serializable;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Test;

/** What the reads of an index return, and how long a replica keeps what it has built. */
final class TableIndexTest {

    private final Replica here = Replica.builder("here").open();
    private final ReplicatedTable<Integer, Ticket> tickets = Ticket.table(here);

    private static void send(Replica from, Replica to) {
        from.deltasSince(to.version()).forEach(to::receive);
    }

    @Test
    void recordsAreInTheOrderOfTheIndex_andThenInThatOfTheirIds() {
        Ticket.filled(here, 12);
        var byId = tickets.index(Ticket::agent);
        var byParity = tickets.index(Ticket::agent, Comparator.comparing(it -> it.rank() % 2 == 0));
        assertEquals(IntStream.range(0, 12).boxed().toList(), byId.get("ann").ids());
        assertEquals(
                List.of(1, 3, 5, 7, 9, 11, 0, 2, 4, 6, 8, 10),
                byParity.get("ann").ids());

        tickets.at(10).update(it -> it.ranked(1));
        tickets.at(3).update(it -> it.to("bob"));
        tickets.at(0).delete();
        assertEquals(
                List.of(1, 5, 7, 9, 10, 11, 2, 4, 6, 8), byParity.get("ann").ids());
        assertEquals(List.of(new Ticket(3, "bob", 3, Set.of())), byId.get("bob"));
        assertEquals(List.of(), byId.get("cy"));
    }

    @Test
    void aResultNeverChanges_andItsPartsHaveTheirIds() {
        Ticket.filled(here, 5);
        var index = tickets.index(Ticket::agent);
        IndexedRecords<Integer, Ticket> all = index.get("ann");
        var byAgent = index.snapshot();
        List<Ticket> before = List.copyOf(tickets.snapshot().values());
        tickets.at(1).delete();
        tickets.at(2).update(it -> it.to("bob"));

        assertEquals(Set.of("ann", "bob"), index.snapshot().keySet());
        assertEquals(before, all);
        assertEquals(Map.of("ann", before), byAgent);
        assertEquals(List.of(2, 3), all.subList(1, 4).subList(1, 3).ids());
        assertEquals(before.subList(2, 4), all.subList(1, 4).subList(1, 3));
        assertThrows(IndexOutOfBoundsException.class, () -> all.subList(1, 4).get(3));
        assertThrows(
                IndexOutOfBoundsException.class, () -> all.subList(1, 4).ids().get(3));
        assertThrows(IndexOutOfBoundsException.class, () -> all.subList(0, 6));
        assertThrows(UnsupportedOperationException.class, () -> all.remove(0));
        assertThrows(UnsupportedOperationException.class, byAgent::clear);
        assertFalse(Serializable.class.isAssignableFrom(IndexedRecords.class));
    }

    @Test
    void aNullKeyLeavesTheRecordOut_andAnOptionalIsAnOrdinaryKey() {
        Ticket.filled(here, 3).at(1).update(it -> it.to(null));
        var assigned = tickets.index(Ticket::agent);
        var byAgent = tickets.index(it -> Optional.ofNullable(it.agent()));

        assertEquals(Set.of("ann"), assigned.snapshot().keySet());
        assertEquals(List.of(), assigned.unreadable());
        assertEquals(List.of(1), byAgent.get(Optional.empty()).ids());
        assertThrows(NullPointerException.class, () -> assigned.get(null));
        assertThrows(
                IllegalArgumentException.class,
                () -> tickets.index(it -> new int[] {it.rank()}).get(new int[1]));
    }

    @Test
    void aRecordIsOnceUnderEachOfItsKeys_evenIfTheirHashCodesAreEqual() {
        assertEquals("Aa".hashCode(), "BB".hashCode());
        Ticket.filled(here, 3);
        var index = tickets.indexEach(it -> it.rank() == 2 ? null : Arrays.asList("Aa", null, "Aa", it.agent()));
        assertEquals(List.of(0, 1), index.get("Aa").ids());

        tickets.at(0).update(it -> it.to("BB"));
        assertEquals(List.of(0), index.get("BB").ids());
        assertEquals(List.of(0, 1), index.get("Aa").ids());
        tickets.at(0).delete();
        assertEquals(Set.of("Aa", "ann"), index.snapshot().keySet());
    }

    @Test
    void aReadHasOwnWritesAndWhatATokenCovers_beforeAnyListenerHasRun() throws InterruptedException {
        Replica there = Replica.builder("there").listenerExecutor(_ -> {}).open();
        var index = tickets.index(Ticket::agent).within(there);
        index.onChange("ann", 5, _ -> {});
        Ticket.filled(here, 3);
        send(here, there);
        assertTrue(there.await(here.readToken(), Duration.ZERO));
        assertEquals(3, index.get("ann").size());
        tickets.within(there).at(1).update(it -> it.to("bob"));
        assertEquals(List.of(1), index.get("bob").ids());
    }

    @Test
    void theFunctionRunsInAReadOnly_onceForEachChangedRecord_andWithoutTheLock() {
        Ticket.filled(here, 20);
        List<Integer> visited = new ArrayList<>();
        var index = tickets.index(it -> {
            visited.add(here.parts().lock().isHeld() ? -1 : it.id());
            return it.agent();
        });
        assertEquals(List.of(), visited);
        assertEquals(20, index.get("ann").size());
        assertEquals(20, visited.size());

        visited.clear();
        tickets.at(7).update(it -> it.ranked(1));
        tickets.at(7).update(it -> it.ranked(2));
        tickets.at(8).delete();
        assertEquals(List.of(), visited);
        assertEquals(19, index.within(here).get("ann").size());
        assertEquals(19, index.get("ann").size());
        assertEquals(List.of(7), visited);
    }

    @Test
    void twoIndexesWithTheSameFunction_shareNoResult() {
        Ticket.filled(here, 2);
        AtomicReference<String> user = new AtomicReference<>("ann");
        Function<Ticket, Boolean> isMine = it -> it.agent().equals(user.get());
        var ofAnn = tickets.index(isMine);
        assertEquals(2, ofAnn.get(true).size());
        user.set("bob");
        assertEquals(0, tickets.index(isMine).get(true).size());
        assertEquals(2, ofAnn.get(true).size());
    }

    @Test
    void aTransactionSeesItsWrites_byBothHandles_andItsRollbackLeavesNoTrace() {
        Ticket.filled(here, 3);
        var index = tickets.index(Ticket::agent, Ticket.BY_RANK);
        List<IndexedRecords<Integer, Ticket>> inside = new ArrayList<>();
        assertThrows(
                CancellationException.class,
                () -> here.update(tx -> {
                    tickets.within(tx).at(0).delete();
                    assertEquals(List.of(1, 2), index.within(tx).get("ann").ids());
                    tickets.within(tx).at(9).create(new Ticket(9, "ann", -1, Set.of()));
                    tickets.within(tx).at(1).update(it -> it.to("bob"));
                    assertEquals(List.of(9, 2), index.get("ann").ids());
                    assertEquals(
                            List.of(1),
                            tickets.within(tx).index(Ticket::agent).get("bob").ids());
                    inside.add(index.within(tx).get("ann"));
                    throw new CancellationException();
                }));

        assertEquals(List.of(0, 1, 2), index.get("ann").ids());
        assertEquals(
                List.of(0, 1, 2),
                here.updateAndGet(tx -> index.within(tx).get("ann").ids()));
        assertEquals(new Ticket(9, "ann", -1, Set.of()), inside.getFirst().getFirst());
        var ended = here.updateAndGet(index::within);
        assertThrows(IllegalStateException.class, () -> ended.get("ann"));
    }

    record Term(int id, int from, int to) {
        Term {
            if (from > to) {
                throw new IllegalArgumentException("it ends before it begins");
            }
        }
    }

    @Test
    void aRecordThatCannotBeRead_isListedAndLogged_andReturns() {
        Replica there = Replica.builder("there").open();
        var terms = here.table("term", Integer.class, Term.class);
        var index = terms.index(_ -> true);
        terms.at(1).create(new Term(1, 1, 9));
        terms.at(2).create(new Term(2, 1, 9));
        assertEquals(List.of(1, 2), index.get(true).ids());
        send(here, there);
        terms.at(1).update(_ -> new Term(1, 6, 9));
        terms.within(there).at(1).update(_ -> new Term(1, 1, 4));
        send(there, here);

        try (CapturedLog log = new CapturedLog()) {
            assertEquals(List.of(2), index.get(true).ids());
            assertEquals(List.of(1), index.unreadable());
            assertEquals(1, log.with("term/1", "unreadable()").size());
        }
        terms.at(1).save(new Term(1, 6, 9), new Term(1, 6, 8));
        assertEquals(List.of(1, 2), index.get(true).ids());
        assertEquals(List.of(), index.unreadable());
    }

    @Test
    void aRecordThatTheFunctionOrTheOrderRefuses_isListed_untilItIsDeleted() {
        Ticket.filled(here, 3);
        var byKey = tickets.index(it -> it.agent().strip());
        var byOrder = tickets.index(_ -> "ann", Comparator.comparing(Ticket::agent));
        tickets.at(1).update(it -> it.to(null));
        for (var index : List.of(byKey, byOrder)) {
            assertEquals(List.of(0, 2), index.get("ann").ids());
            assertEquals(List.of(1), index.unreadable());
        }
        tickets.at(1).delete();
        assertEquals(List.of(), byKey.unreadable());
        assertEquals(List.of(), byOrder.unreadable());
    }

    @SuppressWarnings("ArrayRecordComponent") // the array is what is tested
    record Score(int id, int[] points) {}

    @Test
    void aReaderThatChangesAMutableRecord_changesNeitherTheIndexNorItsOrder() {
        var scores = here.table("score", Integer.class, Score.class);
        IntStream.range(0, 3).forEach(id -> scores.at(id).create(new Score(id, new int[] {10 * id})));
        var index = scores.index(_ -> true, Comparator.comparingInt(it -> it.points()[0]));
        index.get(true).get(1).points()[0] = 99;
        scores.at(3).create(new Score(3, new int[] {15}));

        assertEquals(List.of(0, 1, 3, 2), index.get(true).ids());
        assertArrayEquals(new int[] {10}, index.get(true).get(1).points());
    }

    @Test
    void aKeyThatReadsTheClock_leavesEachRecordOnce() {
        Ticket.filled(here, 10);
        AtomicInteger now = new AtomicInteger();
        var overdue = tickets.index(it -> it.rank() < now.get());
        assertEquals(10, overdue.get(false).size());
        now.set(5);
        tickets.at(2).update(it -> it.to("bob"));
        assertEquals(List.of(2), overdue.get(true).ids());
        assertEquals(9, overdue.get(false).size());
    }

    @Test
    void anOrderThatHasChanged_isLogged_andTheIndexIsBuiltAgain() {
        Ticket.filled(here, 4);
        AtomicInteger sign = new AtomicInteger(1);
        var index = tickets.index(Ticket::agent, Comparator.comparingInt(it -> sign.get() * it.rank()));
        assertEquals(List.of(0, 1, 2, 3), index.get("ann").ids());
        sign.set(-1);
        tickets.at(0).delete();
        try (CapturedLog log = new CapturedLog()) {
            assertEquals(List.of(3, 2, 1), index.get("ann").ids());
            assertEquals(1, log.with("its order has changed").size());
        }
    }

    @Test
    void aRecordLeavesTheIndexAndItsPages_whenItExpires() {
        AtomicLong minutes = new AtomicLong();
        Replica expiring = Replica.builder("expiring")
                .time(() -> Instant.parse("2030-01-01T00:00:00Z").plus(Duration.ofMinutes(minutes.get())))
                .ticker(() -> Duration.ofMinutes(minutes.get()).toNanos())
                .timeToLive("ticket/", Duration.ofMinutes(10))
                .open();
        var table = Ticket.filled(expiring, 2);
        var index = table.index(Ticket::agent);
        List<List<Integer>> pages = new ArrayList<>();
        index.onChange("ann", 5, page -> pages.add(page.ids()));
        while (minutes.incrementAndGet() < 30) {
            table.at(1).update(it -> it.ranked(it.rank() + 1));
            expiring.expire();
            assertEquals(
                    table.at(0).find().isPresent() ? List.of(0, 1) : List.of(1),
                    index.get("ann").ids());
        }
        assertEquals(List.of(1), pages.getLast());
    }

    @Test
    void aClosedReplica_canBeRead_alsoByANewIndex_butNotListenedTo() {
        var index = Ticket.filled(here, 2).index(Ticket::agent);
        assertEquals(2, index.get("ann").size());
        tickets.at(0).delete();
        here.close();
        assertEquals(List.of(1), index.get("ann").ids());
        assertEquals(List.of(1), tickets.index(Ticket::rank).get(1).ids());
        assertThrows(IllegalStateException.class, () -> index.onChange("ann", 1, _ -> {}));
    }

    /** Its comparator leads back to its index, and only that index keeps its key. */
    private static final class Screen {
        final Object key = new Object();
        final TableIndex<Integer, Object, Ticket> index;

        Screen(ReplicatedTable<Integer, Ticket> tickets) {
            index = tickets.index(_ -> key, this::compare);
        }

        int compare(Ticket one, Ticket other) {
            return Integer.compare(one.rank(), other.rank());
        }
    }

    private WeakReference<Object> keyOfADroppedScreen(Consumer<Screen> use) {
        Screen screen = new Screen(tickets);
        use.accept(screen);
        return new WeakReference<>(screen.key);
    }

    private void awaitCollection(WeakReference<?> reference) {
        Await.until("the object is collected", () -> {
            System.gc();
            return tickets.size() >= 0 && reference.refersTo(null);
        });
    }

    @Test
    void anIndexForEachRequest_isRight_isFreed_andIsLoggedThe16thTime() {
        Ticket.filled(here, 501);
        List<WeakReference<Object>> keys = new ArrayList<>();
        try (CapturedLog log = new CapturedLog()) {
            for (int request = 1; request <= 16; request++) {
                keys.add(keyOfADroppedScreen(
                        it -> assertEquals(501, it.index.get(it.key).size())));
                assertEquals(request / 16, log.with("keep it in a field").size());
            }
        }
        keys.forEach(this::awaitCollection);
    }

    @Test
    void aLivePage_keepsItsIndex_untilItIsClosed() {
        Ticket.filled(here, 3);
        List<Integer> sizes = new ArrayList<>();
        var open = keyOfADroppedScreen(it -> it.index.onChange(it.key, 9, page -> sizes.add(page.size())));
        awaitCollection(
                keyOfADroppedScreen(it -> it.index.onChange(it.key, 9, _ -> {}).close()));
        tickets.at(0).delete();
        assertFalse(open.refersTo(null));
        assertEquals(List.of(3, 2), sizes);
    }

    @Test
    void anIndexThatIsNotRead_isFreedWhileItsTableChanges_andBuiltAgain() {
        var index = Ticket.filled(here, 2).index(Ticket::agent, Ticket.BY_RANK);
        WeakReference<Ticket> deleted = new WeakReference<>(index.get("ann").getFirst());
        for (int id = 0; id < 2_100; id++) {
            tickets.at(id).delete();
            tickets.at(id + 2).create(new Ticket(id + 2, "ann", -id, Set.of()));
        }
        awaitCollection(deleted);
        assertEquals(List.of(2_101, 2_100), index.get("ann").ids());
    }

    @Test
    void onlyAnIndexWithAnOrder_keepsRecords_andSharesThem() {
        var unordered = Ticket.filled(here, 2).index(Ticket::agent);
        awaitCollection(new WeakReference<>(unordered.get("ann").getFirst()));

        var ordered = tickets.index(Ticket::agent, Ticket.BY_RANK);
        WeakReference<Ticket> kept = new WeakReference<>(ordered.get("ann").getFirst());
        System.gc();
        assertSame(kept.get(), unordered.get("ann").getFirst());
        assertSame(kept.get(), ordered.get("ann").getFirst());
    }
}
