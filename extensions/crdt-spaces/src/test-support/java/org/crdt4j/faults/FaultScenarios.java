// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.faults;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.LONG;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.Seats;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.lease.MissedRestore;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.StoreException;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The rules by which spaces lose nothing that was confirmed. Each test arranges the one order of events in which its rule matters. */
public abstract class FaultScenarios {

    private static final String FILLER = "x".repeat(20_000); // makes a snapshot due

    private static final Duration BRIEF = Duration.ofMillis(100);

    protected Processes processes;
    protected Path directory;

    protected abstract Store newStore();

    @BeforeEach
    public final void open(@TempDir Path temporary) {
        directory = temporary;
        processes = new Processes(newStore());
    }

    @AfterEach
    public final void close() {
        processes.close();
    }

    protected static void add(Space space, String item) {
        space.<String>set("cart").add(item);
    }

    protected static void addStored(Space space, String item) {
        stored(space, () -> add(space, item));
    }

    protected static Set<String> cart(Space space) {
        return space.<String>set("cart").snapshot();
    }

    protected final Running deaf() {
        return processes.start(new Line(processes.store).deaf(), same -> same);
    }

    private static Reason reasonOf(CompletableFuture<Void> failing) {
        CompletionException failure = assertThrows(CompletionException.class, () -> done(failing));
        return assertInstanceOf(LostChangesException.class, failure.getCause()).reason();
    }

    private static int writers(Space space) {
        return VersionVector.parse(space.readToken().toText()).size();
    }

    @Test
    public void fencedProcess_storesNothingMore_getsItsChangesBack_andGoesOn() {
        Running paused = deaf();
        Space ann = paused.space("ann");
        Set<String> view = ConcurrentHashMap.newKeySet();
        ann.<String>set("cart").onChange(change -> {
            view.addAll(change.change().added());
            view.removeAll(change.change().removed());
        });
        addStored(ann, "milk");
        Line.Held commit = paused.line().holdBefore("append");
        CompletableFuture<Void> tea = ann.confirm(() -> add(ann, "tea"));
        commit.awaitArrival();
        add(ann, "jam");
        paused.line().loseLease();
        addStored(processes.start().space("ann"), "rice"); // under the same identity and number as the tea

        commit.resume();

        assertEquals(Reason.FENCED, reasonOf(tea));
        until(() -> !paused.losses().isEmpty() && view.equals(Set.of("milk", "rice")));
        assertEquals(
                Set.of("milk", "tea", "jam"),
                paused.losses().get(0).copy().set("cart").snapshot());
        addStored(ann, "salt");
        assertEquals(Set.of("milk", "rice", "salt"), cart(processes.start().space("ann")));
        assertEquals(1, paused.losses().size());
        assertEquals(1, paused.spaces().stats().fences());
    }

    @Test
    public void poolThatEndsAfterAMissedRestore_dropsOnlyTheFirstChangesOfASpace() throws FencedException {
        Running paused = deaf();
        Space ann = paused.space("ann");
        Space bob = paused.space("bob");
        addStored(ann, "milk");
        assertEquals(Set.of(), cart(bob));
        Line.Held commit = paused.line().holdBefore("append");
        CompletableFuture<Void> tea = ann.confirm(() -> add(ann, "tea"));
        commit.awaitArrival();
        CompletableFuture<Void> jam = bob.confirm(() -> add(bob, "jam")); // a device may have an event with its number
        Store.Lease other = processes.store.lease(LONG);
        MissedRestore.mark(processes.store, other);
        assertTrue(other.endPool());

        commit.resume();

        done(tea);
        assertEquals(Reason.FENCED, reasonOf(jam));
        until(() -> !paused.losses().isEmpty());
        assertEquals(Set.of("jam"), paused.losses().get(0).copy().set("cart").snapshot());
        addStored(bob, "rice");
        Running next = processes.start();
        assertEquals(Set.of("milk", "tea"), cart(next.space("ann")));
        assertEquals(Set.of("rice"), cart(next.space("bob")));
    }

    @Test
    public void changeThatEndsAfterTheFence_isNotStoredUnderTheNextLease() {
        Running paused = deaf();
        Space ann = paused.space("ann");
        addStored(ann, "milk");
        paused.line().loseLease();
        addStored(processes.start().space("ann"), "rice");

        CompletableFuture<Void> tea = ann.confirm(() -> ann.update(tx -> {
            tx.<String>set("cart").add("tea");
            done(CompletableFuture.runAsync(() -> add(paused.space("bob"), "notices the fence")));
            until(() -> paused.spaces().stats().fences() == 1);
        }));

        assertEquals(Reason.FENCED, reasonOf(tea));
        addStored(paused.space("bob"), "is stored after the tea would be");
        assertEquals(2, processes.store.read("ann", 0).entries().size());
        until(() -> paused.losses().size() == 2);
    }

    @Test
    public void spaceThatWasReadBeforeTheLease_isReadAgain() {
        Running loading = deaf();
        Running ending = processes.start();
        Line.Held read = loading.line().holdAfter("read");
        CompletableFuture<Set<String>> first = CompletableFuture.supplyAsync(() -> cart(loading.space("ann")));
        read.awaitArrival();
        addStored(ending.space("ann"), "milk");
        loading.line().loseLease();
        processes.start(); // takes that identity
        ending.spaces().close();
        Space bob = loading.space("bob");
        assertEquals(Reason.FENCED, reasonOf(bob.confirm(() -> add(bob, "notices the fence"))));
        addStored(bob, "under the identity that wrote the milk");

        read.resume();
        done(first);
        addStored(loading.space("ann"), "tea");

        assertEquals(Set.of("milk", "tea"), cart(processes.start().space("ann")));
    }

    @Test
    public void export_hasNothingUnconfirmed() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Path file = directory.resolve("ann.crdt");
        addStored(ann, "milk");
        Line.Held read = one.line().holdBefore("read");
        CompletableFuture<Void> export = CompletableFuture.runAsync(() -> ann.exportTo(file));
        read.awaitArrival();
        Line.Held commit = one.line().holdBefore("append");
        add(ann, "tea");

        read.resume();
        done(export);
        commit.resume();

        try (Replica replica = Replica.builder("plain").open()) {
            replica.importFrom(file);
            assertEquals(Set.of("milk"), replica.set("cart").snapshot());
        }
    }

    @Test
    public void deletedSpace_staysDeleted_andItsEventNumbersAreNotUsedAgain() throws InterruptedException {
        Running late = deaf();
        Space ann = late.space("ann");
        addStored(ann, "milk");
        ReadToken before = ann.readToken();
        processes.start().space("ann").delete();

        assertEquals(Reason.DELETED, reasonOf(ann.confirm(() -> add(ann, "tea"))));

        until(() -> late.losses().size() == 1);
        addStored(ann, "rice");
        assertEquals(Set.of("rice"), cart(processes.start().space("ann")));
        assertFalse(ann.await(before, Duration.ZERO), "the rice must not pass for the milk");
    }

    @Test
    public void unconfirmedSpace_isNotUnloaded() {
        Running one = processes.start(builder -> builder.memory(1).patience(Duration.ofMillis(1)));
        Space ann = one.space("ann");
        Line.Held commit = one.line().holdBefore("append");
        CompletableFuture<Void> milk = ann.confirm(() -> add(ann, "milk"));
        commit.awaitArrival();

        Thread.currentThread().interrupt(); // ends the wait for the commit at once
        assertThrows(IllegalStateException.class, () -> cart(one.space("bob")));
        assertTrue(Thread.interrupted());

        CompletableFuture<Void> tea = ann.confirm(() -> add(ann, "tea"));
        commit.resume();
        done(CompletableFuture.allOf(milk, tea));
        assertEquals(Set.of("milk", "tea"), cart(processes.start().space("ann")));
    }

    @Test
    public void spaceInTheMiddleOfAWrite_isNotUnloaded() {
        Running one = processes.start(builder -> builder.unloadAfter(Duration.ofMillis(1)));
        Space ann = one.space("ann");

        stored(
                ann,
                () -> ann.update(tx -> {
                    done(CompletableFuture.runAsync(() -> cart(one.space("bob"))));
                    until(() -> one.spaces().stats().loaded() <= 1); // the cache has passed by
                    assertEquals(1, one.spaces().stats().loaded());
                    tx.<String>set("cart").add("milk");
                }));

        until(() -> one.spaces().stats().loaded() == 0);
        assertEquals(Set.of("milk"), cart(ann));
    }

    @Test
    public void snapshot_replacesOnlyWhatItHasRead_andHasNothingUnconfirmed() {
        Running one = deaf();
        Space ann = one.space("ann");
        addStored(ann, "milk");
        Line.Held read = one.line().holdBefore("read");
        stored(ann, () -> ann.register("filler").assign(FILLER));
        read.awaitArrival();
        Line.Held commit = one.line().holdBefore("append");
        CompletableFuture<Void> tea = ann.confirm(() -> add(ann, "tea"));
        commit.awaitArrival();
        Line.Held snapshot = one.line().holdAfter("read");
        read.resume();
        snapshot.awaitArrival();
        Running other = deaf();
        Line.Held otherSnapshot = other.line().holdBefore("snapshot");
        addStored(other.space("ann"), "rice");

        snapshot.resume();
        until(() -> one.spaces().stats().snapshots() == 1);

        assertEquals(1, processes.store.read("ann", 0).entries().size());
        assertEquals(Set.of("milk", "rice"), cart(deaf().space("ann")));
        otherSnapshot.resume();
        commit.resume();
        done(tea);
    }

    @Test
    public void snapshot_ofALoadedSpace_hasExactlyTheEntriesUpToItsPosition() {
        Running one = deaf();
        Space ann = one.space("ann");
        addStored(ann, "milk");
        Line.Held read = one.line().holdAfter("read");
        stored(ann, () -> ann.register("filler").assign(FILLER));
        read.awaitArrival();
        addStored(ann, "tea"); // only the loaded space has it, not the read

        read.resume();
        until(() -> one.spaces().stats().snapshots() == 1);

        Store.Log log = processes.store.read("ann", 0);
        assertEquals(3, log.snapshot().position() + log.entries().size());
        assertEquals(Set.of("milk", "tea"), cart(deaf().space("ann")));
    }

    @Test
    public void commitInDoubt_isRepeated_andCountsOnce() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Space other = processes.start().space("ann");
        Runnable order = () -> ann.update(tx -> {
            tx.counter("orders").increment();
            tx.text("note").append("x");
            tx.<String>causalLog("log").append("ordered");
        });
        Line.Held answer = one.line().holdAfter("append");
        CompletableFuture<Void> first = ann.confirm(order);
        answer.awaitArrival();
        stored(other, () -> other.text("note").append("y"));
        ann.refresh();
        CompletableFuture<Void> second = ann.confirm(order);

        answer.fail();
        done(CompletableFuture.allOf(first, second));

        assertEquals(3, processes.store.read("ann", 0).entries().size());
        for (Space each : List.of(ann, other, processes.start().space("ann"))) {
            each.refresh();
            assertEquals(2, each.counter("orders").value());
            assertEquals("xyx", each.text("note").toString());
            assertEquals(2, each.causalLog("log").size());
        }
    }

    @Test
    public void outage_loadedSpacesGoOnInBoundedMemory_othersThrow_andAllIsStoredAfterwards() {
        Running one = processes.start();
        Space ann = one.space("ann");
        addStored(ann, "milk");
        one.line().cut();

        CompletableFuture<Void> all = ann.confirm(() -> {
            ann.set("cart").remove("milk");
            for (int count = 0; count < 12_000; count++) {
                ann.counter("n").increment();
            }
            add(ann, "tea");
        });

        until(() -> !one.spaces().stats().isStoring());
        assertThrows(StoreException.class, () -> cart(one.space("bob")));
        assertFalse(all.isDone());
        assertEquals(1, one.spaces().stats().unconfirmed());
        assertTrue(
                one.spaces().stats().memory() < 1_500_000, one.spaces().stats().toString());
        one.line().mend();
        done(all);
        Space again = processes.start().space("ann");
        assertEquals(12_000, again.counter("n").value());
        assertEquals(Set.of("tea"), cart(again));
        assertTrue(one.spaces().stats().isStoring());
    }

    @Test
    public void closeInAnOutage_throws_andHandsTheChangesBack() {
        Running one = processes.start(builder -> builder.patience(Duration.ofMillis(1)));
        Space ann = one.space("ann");
        assertEquals(Set.of(), cart(ann));
        one.line().cut();
        CompletableFuture<Void> milk = ann.confirm(() -> add(ann, "milk"));

        assertThrows(StoreException.class, one.spaces()::close);

        assertEquals(Reason.CLOSED, reasonOf(milk));
        until(() -> one.losses().size() == 1);
        assertEquals(Set.of("milk"), one.losses().get(0).copy().set("cart").snapshot());
    }

    @Test
    public void close_afterOneSpaceWasDeleted_storesTheLateChangesOfTheOthers() {
        Running one = deaf();
        Space ann = one.space("ann");
        Space bob = one.space("bob");
        addStored(ann, "milk");
        addStored(bob, "milk");
        deaf().space("ann").delete();
        Line.Held earlier = one.line().holdBefore("append");
        add(bob, "jam");
        earlier.awaitArrival();
        add(ann, "tea");
        CompletableFuture<Void> closed = new CompletableFuture<>();
        Thread closing = inThread(one.spaces()::close, closed);
        until(() -> closing.getState() == Thread.State.TIMED_WAITING);
        Line.Held first = one.line().holdBefore("append"); // it has the tea and the last renewal
        earlier.resume();
        first.awaitArrival();
        add(bob, "rice");
        Line.Held second = one.line().holdBefore("append");

        first.resume();
        second.awaitArrival();
        until(() -> isRefused(bob));
        until(() -> closing.getState() == Thread.State.TIMED_WAITING || closed.isDone());
        second.resume();

        assertEquals(Reason.DELETED, reasonOf(closed));
        assertEquals(
                List.of("ann"),
                one.losses().stream().map(LostChangesException::space).toList());
        assertEquals(Set.of("milk", "jam", "rice"), cart(deaf().space("bob")));
    }

    private static boolean isRefused(Space space) {
        try {
            cart(space);
            return false;
        } catch (IllegalStateException closed) {
            return true;
        }
    }

    private static Thread inThread(Runnable code, CompletableFuture<Void> outcome) {
        Thread thread = new Thread(() -> outcome.completeAsync(
                () -> {
                    code.run();
                    return null;
                },
                Runnable::run));
        thread.start();
        return thread;
    }

    @Test
    public void close_waitsForOnLost() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        CompletableFuture<Void> mayEnd = new CompletableFuture<>();
        List<Object> rescued = new CopyOnWriteArrayList<>();
        Running one = processes.start(
                new Line(processes.store).deaf(),
                builder -> builder.onLost(loss -> {
                    begun.complete(null);
                    done(mayEnd);
                    rescued.addAll(loss.copy().set("cart").snapshot());
                }));
        addStored(one.space("ann"), "milk");
        deaf().space("ann").delete();
        add(one.space("ann"), "tea");
        done(begun);
        CompletableFuture<Void> closed = new CompletableFuture<>();
        CompletableFuture<Set<Object>> atTheEnd = closed.thenApply(none -> Set.copyOf(rescued));

        Thread closing = inThread(one.spaces()::close, closed);
        until(() -> closed.isDone() || (one.line().isClosed() && closing.getState() == Thread.State.TIMED_WAITING));
        mayEnd.complete(null);

        assertEquals(Set.of("milk", "tea"), done(atTheEnd));
    }

    @Test
    public void close_reportsTheLossOfASpaceThatIsStillInUse() {
        Running one = processes.start(builder -> builder.patience(Duration.ofMillis(1)));
        try (Seats.Seat seat = new Seats(one.spaces(), AddWinsSet.type()).take("ann")) {
            one.line().cut();
            seat.replica().set("cart").add("milk");

            assertThrows(StoreException.class, one.spaces()::close);

            assertEquals(Set.of("milk"), one.losses().get(0).copy().set("cart").snapshot());
        }
        assertEquals(1, one.spaces().stats().losses());
    }

    @Test
    public void fencedProcess_thatReadsTheEventsOfItsHeir_stillHandsItsChangesBack() {
        Running paused = processes.start(new Line(processes.store).deaf(), builder -> builder.lease(BRIEF));
        Space ann = paused.space("ann");
        addStored(ann, "milk");
        Line.Held commit = paused.line().holdCommitOfChanges();
        add(ann, "tea");
        commit.awaitArrival();
        ann.counter("n").increment();
        awaitExpiry();
        Running heir = deaf();
        addStored(heir.space("ann"), "rice");
        stored(heir.space("ann"), () -> heir.space("ann").register("filler").assign(FILLER));
        until(() -> heir.spaces().stats().snapshots() == 1);

        ann.refresh();
        commit.resume();

        until(() -> !paused.losses().isEmpty());
        assertEquals(
                Set.of("milk", "tea"), paused.losses().get(0).copy().set("cart").snapshot());
        assertEquals(1, paused.losses().get(0).copy().counter("n").value());
        assertEquals(Set.of("milk", "rice"), cart(ann));
    }

    private static void awaitExpiry() {
        long since = System.nanoTime();
        until(() -> System.nanoTime() - since > 2 * BRIEF.toNanos());
    }

    @Test
    public void token_ofALostChange_isNeverSatisfied_andOneOfAStoredChangeIs() throws InterruptedException {
        Running victim = deaf();
        Space ann = victim.space("ann");
        Line.Held first = victim.line().holdBefore("append");
        CompletableFuture<Void> milk = ann.confirm(() -> add(ann, "milk"));
        ReadToken ofStored = ReadToken.parse(ann.readToken().toText());
        first.resume();
        done(milk);
        Line.Held second = victim.line().holdBefore("append");
        add(ann, "tea");
        second.awaitArrival();
        ReadToken ofLost = ReadToken.parse(ann.readToken().toText());
        victim.line().loseLease();

        for (String item : List.of("rice", "salt", "jam")) {
            Running heir = deaf();
            Space again = heir.space("ann");
            Line.Held commit = heir.line().holdBefore("append");
            CompletableFuture<Void> added = again.confirm(() -> add(again, item));
            assertFalse(again.await(ofLost, LONG), "before the first commit of the heir");
            commit.resume();
            done(added);
            assertEquals(1, writers(again));
            assertTrue(again.await(ofStored, Duration.ZERO));
            assertFalse(again.await(ofLost, LONG));
            heir.spaces().close();
        }
        second.resume();
        until(() -> !victim.losses().isEmpty());
        assertFalse(ann.await(ofLost, LONG));
    }

    @Test
    public void requestForRights_leavesAnExpiredLeaseWithItsHolder() throws InterruptedException {
        Running asking = deaf();
        Running cutOff = processes.start(builder -> builder.lease(BRIEF));
        Space shop = cutOff.space("shop");
        stored(shop, () -> shop.boundedCounter("stock").increment(10));
        Line.Held commit = cutOff.line().holdCommitOfChanges();
        CompletableFuture<Void> sale =
                shop.confirm(() -> shop.boundedCounter("stock").decrement(10));
        commit.awaitArrival();
        awaitExpiry();

        assertFalse(asking.space("shop").boundedCounter("stock").requestRights(1, Duration.ofMillis(50)));
        commit.resume();

        done(sale);
        assertEquals(0, cutOff.spaces().stats().fences());
    }

    @Test
    public void inheritedIdentity_storesNothingOnTopOfAReadThatLagged() {
        Running first = deaf();
        addStored(first.space("ann"), "milk");
        first.spaces().close();
        Running heir = deaf();
        Space ann = heir.space("ann");
        addStored(heir.space("bob"), "salt");
        heir.line().readFrom(new MemoryStore(), 1);
        assertEquals(Set.of(), cart(ann));

        assertEquals(Reason.FENCED, reasonOf(ann.confirm(() -> add(ann, "tea"))));

        addStored(ann, "rice");
        until(() -> !heir.losses().isEmpty());
        assertEquals(Set.of("tea"), heir.losses().get(0).copy().set("cart").snapshot());
        assertEquals(Set.of("milk", "rice"), cart(deaf().space("ann")));
        assertEquals(0, heir.spaces().stats().fences(), "the other spaces are not touched");
    }

    @Test
    public void readThatLacksOnlyChangesOfOthers_delaysTheCommitAndLosesNothing() {
        addStored(deaf().space("ann"), "milk");
        Running one = deaf();
        one.line().readFrom(new MemoryStore(), 1);

        addStored(one.space("ann"), "tea");

        assertEquals(Set.of("milk", "tea"), cart(one.space("ann")));
        assertEquals(List.of(), one.losses());
    }

    @Test
    public void spaceThatThisLeaseHasWritten_isNotLoadedFromAReadThatLags() {
        Running one =
                processes.start(new Line(processes.store).deaf(), builder -> builder.unloadAfter(Duration.ofMillis(1)));
        Space ann = one.space("ann");
        addStored(ann, "milk");
        until(() -> one.spaces().stats().loaded() == 0);

        one.line().readFrom(new MemoryStore(), Integer.MAX_VALUE);
        assertThrows(StoreException.class, () -> cart(ann));
        one.line().readFrom(new MemoryStore(), 2);
        addStored(ann, "tea");

        assertEquals(Set.of("milk", "tea"), cart(deaf().space("ann")));
        assertEquals(0, one.spaces().stats().fences());
    }

    @Test
    public void refreshFromAStandby_fencesNothing() {
        Running one = deaf();
        Space ann = one.space("ann");
        addStored(ann, "milk");
        Line.Held question = one.line().holdAfter("head");
        one.line().readFrom(new MemoryStore(), 1);

        ann.refresh();
        question.awaitArrival();
        CompletableFuture<Void> tea = ann.confirm(() -> add(ann, "tea"));
        question.resume();

        done(tea);
        assertEquals(0, one.spaces().stats().fences());
    }

    @Test
    public void refusedEntry_isPassedByNoSnapshot_andByNoIdentity() {
        Running first = processes.start();
        stored(first.space("ann"), () -> first.space("ann").register("note").assign("y".repeat(3_000)));
        first.spaces().close();
        Codec strict = Codec.standard().with(Limits.defaults().withMaxValueBytes(2_000));
        Running second = processes.start(builder -> builder.codec(strict));
        Space ann = second.space("ann");

        for (int count = 0; count < 12; count++) {
            addStored(ann, count + "z".repeat(1_900));
        }
        Running third = processes.start(builder -> builder.codec(strict));
        assertEquals(12, cart(third.space("ann")).size());
        until(() -> third.spaces().stats().failures() + third.spaces().stats().snapshots() > 0);

        assertEquals(1, second.spaces().stats().behind());
        assertNull(processes.store.read("ann", 0).snapshot());
        Space whole = processes.start().space("ann");
        assertTrue(whole.names("note", "", 1).contains("note"));
        assertEquals(12, cart(whole).size());
    }

    @Test
    public void entryOfAnUnknownFormat_failsTheLoad() throws FencedException {
        Store.Change change = new Store.Change("newer", new byte[] {99, 1, 1});
        processes.store.lease(LONG).append(List.of(new Store.Append("ann", 0, List.of(change))));
        Running one = processes.start();

        assertThrows(CorruptDataException.class, () -> cart(one.space("ann")));

        assertEquals(0, one.spaces().stats().memory());
        assertThrows(CorruptDataException.class, () -> one.space("ann").exportTo(directory.resolve("ann")));
        assertFalse(Files.exists(directory.resolve("ann")));
    }

    private Store.Head appendAChange() throws FencedException {
        Store.Append append = new Store.Append("ann", 0, List.of(new Store.Change("", new byte[] {1})));
        return processes.store.lease(LONG).append(List.of(append)).get("ann");
    }

    @Test
    public void marksThatWereMadeFromLostChanges_areRefused() throws FencedException {
        Store store = processes.store;
        assertTrue(store.mark("ann", Store.Head.NONE, "index", null, Map.of()));
        Store.Head first = appendAChange();
        Store.Head second = appendAChange();
        Map<String, byte[]> writes = Map.of("index", new byte[] {1});

        for (Store.Head lost : List.of(
                new Store.Head(0, 1, second.tag()),
                new Store.Head(0, 2, first.tag()),
                new Store.Head(0, 3, second.tag()),
                new Store.Head(1, 2, second.tag()))) {
            assertFalse(store.mark("ann", lost, "index", null, writes), lost.toString());
        }
        assertFalse(store.mark("bob", first, "index", null, writes));

        assertTrue(store.mark("ann", first, "index", null, writes));
        assertTrue(store.snapshot("ann", second, new byte[] {2}));
        assertFalse(store.mark("ann", second, "index", null, writes));
        assertTrue(store.mark("ann", second, "index", writes.get("index"), writes));
    }

    @Test
    public void snapshotThatReliesOnALostMark_isRefused() throws FencedException {
        Store store = processes.store;
        Store.Head head = appendAChange();
        byte[] state = {2};
        byte[] index = {3};

        assertFalse(store.snapshot("ann", head, state, "index", index));
        assertTrue(store.mark("ann", 0, "index", null, Map.of("index", index)));
        assertFalse(store.snapshot("ann", head, state, "index", null));
        assertFalse(store.snapshot("ann", head, state, "index", new byte[] {4}));
        assertEquals(1, store.read("ann", 0).entries().size());

        assertTrue(store.snapshot("ann", head, state, "index", index));
        assertEquals(List.of(), store.read("ann", 0).entries());
    }

    @Test
    public void thousandKills_withThreeProcessesRunning_leaveThreeIdentities() {
        int kills = Scale.of(21, 1_000);
        Running[] running = {deaf(), deaf(), deaf()};
        for (int kill = 0; kill < kills; kill++) {
            Running victim = running[kill % 3];
            Space shop = victim.space("shop");
            stored(shop, () -> shop.counter("n").increment());
            victim.line().cut();
            victim.line().loseLease();
            victim.spaces().close(); // only ends its threads, since nothing reaches the store
            running[kill % 3] = deaf();
        }

        Space shop = running[0].space("shop");
        assertEquals(kills, shop.counter("n").value());
        assertEquals(3, processes.store.identities().size());
        assertEquals(3, writers(shop));
    }
}
