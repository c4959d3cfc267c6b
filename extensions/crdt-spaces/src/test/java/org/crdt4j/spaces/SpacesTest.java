// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.LONG;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.Phaser;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TakeResult;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an application does with spaces while nothing fails. */
final class SpacesTest {

    private final Processes processes = new Processes(new MemoryStore());

    @AfterEach
    void close() {
        processes.close();
    }

    private static SpacesBuilder hasty(SpacesBuilder builder) {
        return builder.unloadAfter(Duration.ofMillis(1));
    }

    @Test
    void handle_outlivesTheUnloadingOfItsSpace_underOneIdentity() {
        Running one = processes.start(SpacesTest::hasty);
        Space ann = one.space("user/ann");
        ReplicatedSet<String> cart = ann.set("cart");
        assertEquals(0, one.spaces().stats().loads());

        for (String item : List.of("milk", "tea", "rice")) {
            cart.add(item);
            until(() -> one.spaces().stats().loaded() == 0);
        }

        assertEquals(0, one.spaces().stats().memory());
        assertEquals(Set.of("milk", "tea", "rice"), cart.snapshot());
        assertFalse(ann.readToken().toText().contains(","), "one writer");
    }

    @Test
    void nameWithTwoTypes_keepsBoth_andSnapshotsGoOn() {
        Space ofOne = processes
                .start(new Line(processes.store).deaf(), builder -> builder)
                .space("ann");
        ofOne.onChange("", change -> {});
        Running two = processes.start();
        Space ofTwo = two.space("ann");
        stored(ofTwo, () -> ofTwo.counter("cart").increment(3));
        stored(ofOne, () -> ofOne.<String>set("cart").add("milk"));
        until(() -> !ofTwo.typeConflicts().isEmpty());

        stored(ofTwo, () -> ofTwo.text("note").insert(0, "long ".repeat(10_000)));
        until(() -> two.spaces().stats().snapshots() > 0);

        Space loaded = processes.start().space("ann");
        assertEquals(Set.of("milk"), loaded.set("cart").snapshot());
        assertEquals(3, loaded.counter("cart").value());
        assertEquals(ofTwo.typeConflicts(), loaded.typeConflicts());
    }

    @Test
    void close_storesAllChanges_andEndsAllUse() {
        Running one = processes.start();
        Space ann = one.space("ann");
        ann.update(tx -> {
            tx.counter("orders").increment();
            tx.text("note").insert(0, "hello");
        });
        one.spaces().close();

        assertThrows(IllegalStateException.class, () -> ann.counter("orders").value());
        assertThrows(IllegalStateException.class, () -> one.spaces().list("", "", 1));
        Space again = processes.start().space("ann");
        assertEquals(1, again.counter("orders").value());
        assertEquals("hello", again.text("note").toString());
        assertEquals(1, processes.store.identities().size());
    }

    @Test
    void listener_hearsOtherProcesses_andKeepsItsSpaceLoaded() {
        Running one = processes.start(SpacesTest::hasty);
        List<String> heard = new CopyOnWriteArrayList<>();
        Subscription listening = one.space("ann").onChange("c", change -> heard.add(change.name() + change.local()));
        one.space("other").counter("n").increment();
        until(() -> one.spaces().stats().loaded() == 1);

        one.space("ann").counter("c1").increment();
        assertEquals(List.of("c1true"), heard);
        processes.start().space("ann").counter("c2").increment();
        until(() -> heard.size() == 2);

        assertEquals(List.of("c1true", "c2false"), heard);
        listening.close();
        until(() -> one.spaces().stats().loaded() == 0);
    }

    @Test
    void withoutNotifications_pollsTokensAndRefreshBringChanges() throws InterruptedException {
        Space polling = processes
                .start(new Line(processes.store).deaf(), builder -> builder.pollEvery(Duration.ofMillis(5)))
                .space("ann");
        Space deaf =
                processes.start(new Line(processes.store).deaf(), same -> same).space("ann");
        Space writer = processes.start().space("ann");
        assertEquals(0, polling.counter("n").value() + deaf.counter("n").value());

        stored(writer, () -> writer.counter("n").increment());
        until(() -> polling.counter("n").value() == 1);
        assertTrue(deaf.await(ReadToken.parse(writer.readToken().toText()), LONG));
        assertEquals(1, deaf.counter("n").value());

        stored(writer, () -> writer.counter("n").increment());
        deaf.refresh();
        assertEquals(2, deaf.counter("n").value());
    }

    @Test
    void token_ofAnUnconfirmedChange_arrivesWithItsCommit() throws InterruptedException {
        Running one = processes.start();
        Space other = processes.start().space("ann");
        Line.Held commit = one.line().holdBefore("append");
        one.space("ann").counter("n").increment();
        ReadToken token = one.space("ann").readToken();

        assertFalse(other.await(token, Duration.ZERO));
        CompletableFuture<Boolean> seen = other.awaitAsync(token, LONG);
        commit.resume();

        assertTrue(done(seen));
    }

    @Test
    void changesDuringACommit_shareTheNext_andConfirmCoversAllSpacesUsed() {
        Running one = processes.start();
        Line.Held first = one.line().holdBefore("append");
        one.space("first").counter("n").increment();
        first.awaitArrival();

        CompletableFuture<Void> all = one.space("first").confirm(() -> {
            for (int index = 0; index < 400; index++) {
                one.space("user/" + index).counter("n").increment();
            }
        });
        Line.Held second = one.line().holdBefore("append");
        first.resume();
        second.awaitArrival();
        assertFalse(all.isDone());
        second.resume();
        done(all);

        assertEquals(2, one.spaces().stats().commits());
        assertEquals(400, one.spaces().list("user/", "", 1_000).size());
    }

    @Test
    void confirm_ofTwoSpacesInOppositeOrder_doesNotDeadlock() {
        Running one = processes.start();
        Phaser both = new Phaser(2);
        CompletableFuture<?>[] threads = List.of("ab", "ba").stream()
                .map(order -> CompletableFuture.runAsync(
                        () -> {
                            Space first = one.space(order.substring(0, 1));
                            Space second = one.space(order.substring(1));
                            stored(first, () -> {
                                first.counter("n").increment();
                                both.arriveAndAwaitAdvance();
                                stored(second, () -> second.counter("n").increment());
                            });
                        },
                        task -> new Thread(task).start()))
                .toArray(CompletableFuture<?>[]::new);

        done(CompletableFuture.allOf(threads));

        assertEquals(2, one.space("a").counter("n").value());
        assertEquals(2, one.space("b").counter("n").value());
    }

    @Test
    void insideAnUpdate_anotherSpaceAndWaitingAreRefused_andNothingChanges() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Space bob = one.space("bob");
        List<Runnable> refused = List.of(
                () -> bob.counter("n").value(),
                () -> bob.counter("n").increment(),
                () -> bob.onChange("", change -> {}),
                () -> stored(ann, () -> {}),
                ann::delete,
                ann::refresh,
                one.spaces()::close);

        for (Runnable each : refused) {
            IllegalStateException refusal = assertThrows(
                    IllegalStateException.class,
                    () -> ann.update(tx -> {
                        tx.counter("n").increment();
                        assertEquals(1, one.space("ann").counter("n").value());
                        each.run();
                    }));
            assertTrue(refusal.getMessage().contains("of space 'ann'"), refusal.getMessage());
        }

        assertEquals(0, ann.counter("n").value() + bob.counter("n").value());
    }

    @Test
    void listenersAndContinuations_mayUseOtherSpacesAndWaitForThem() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Space total = one.space("total");
        ann.onChange("", change -> stored(total, () -> total.counter("n").increment()));

        ann.update(tx -> tx.counter("n").increment());
        processes.start().space("ann").counter("n").increment();
        done(ann.confirm(() -> ann.counter("n").increment())
                .thenRun(() -> stored(total, () -> total.counter("n").increment())));

        until(() -> total.counter("n").value() == 4);
    }

    @Test
    void longTransaction_holdsUpNoOtherSpace() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Space bob = one.space("bob");
        Line.Held commit = one.line().holdBefore("append");
        ann.counter("n").increment();
        commit.awaitArrival();
        ann.counter("n").increment();

        ann.update(tx -> {
            commit.resume();
            done(CompletableFuture.runAsync(
                    () -> stored(bob, () -> bob.counter("n").increment())));
        });

        assertEquals(List.of("ann", "bob"), one.spaces().list("", "", 9));
    }

    @Test
    void spacesAndObjects_areListedInPages() {
        Running one = processes.start();
        Space ann = one.space("user/ann");
        stored(ann, () -> {
            List.of("a", "b/1", "b/2", "b/3", "b/4", "c")
                    .forEach(name -> ann.<String>set(name).add("x"));
            ann.<String>set("b/2").remove("x");
            List.of("team/1", "user/bob", "user/eve")
                    .forEach(name -> one.space(name).flag("on").enable());
            assertEquals(0, one.space("user/unwritten").counter("n").value());
        });

        assertEquals(List.of("user/ann", "user/bob"), one.spaces().list("user/", "", 2));
        assertEquals(List.of("user/eve"), one.spaces().list("user/", "user/bob", 2));
        assertEquals(List.of("b/1", "b/3"), ann.names("b/", "", 2));
        assertEquals(List.of("b/4"), ann.names("b/", "b/3", 2));
        assertEquals(List.of(), ann.names("b/", "z", 2));
    }

    @Test
    void changes_nameEachChangedSpace_withoutLoadingAny_andLoadedOnesAreUpToDate() {
        Running writer = processes.start();
        Running index = processes.start(new Line(processes.store).deaf(), same -> same);
        assertEquals(0, index.space("a").counter("n").value());
        for (String name : List.of("a", "b", "c")) {
            stored(writer.space(name), () -> writer.space(name).counter("n").increment());
        }

        List<SpaceChange> page = index.spaces().changes(0, 2);
        assertEquals(List.of("a", "b"), page.stream().map(SpaceChange::space).toList());
        assertEquals(1, index.spaces().stats().loads());
        assertEquals(1, index.space("a").counter("n").value());

        writer.space("b").delete();
        List<SpaceChange> rest = processes.start().spaces().changes(page.get(1).position(), 9);
        assertEquals(
                List.of("c false", "b true"),
                rest.stream().map(each -> each.space() + " " + each.isDeleted()).toList());
    }

    @Test
    void delete_emptiesTheSpaceEverywhere_andListenersHearIt() {
        Running one = processes.start();
        Space ann = one.space("ann");
        Set<String> view = ConcurrentHashMap.newKeySet();
        processes.start().space("ann").<String>set("cart").onChange(change -> {
            view.addAll(change.change().added());
            view.removeAll(change.change().removed());
        });
        ann.<String>set("cart").add("milk");
        until(() -> view.equals(Set.of("milk")));
        ann.<String>set("cart").add("rice");

        ann.delete();

        assertTrue(ann.set("cart").isEmpty());
        assertEquals(List.of(), one.spaces().list("", "", 9));
        ann.<String>set("cart").add("tea");
        until(() -> view.equals(Set.of("tea")));
        assertEquals(0, one.spaces().stats().losses());
    }

    @Test
    void listenerThatBeganWithTheValue_hearsTheDifferenceOfADeletionAndOfAFence() {
        Running one = processes.start();
        Space ann = one.space("ann");
        stored(ann, () -> ann.text("note").append("Hello world"));
        StringBuilder shown = new StringBuilder();
        AtomicReference<String> latest = new AtomicReference<>();
        ann.text("note").onChange(shown::append, change -> {
            change.change().applyTo(shown);
            latest.set(shown.toString());
        });

        ann.delete();
        stored(ann, () -> ann.text("note").append("Hello"));
        until(() -> "Hello".equals(latest.get()));
        one.line().loseLease();
        ann.text("note").append(" lost");
        until(() -> !one.losses().isEmpty());
        ann.text("note").append("!");

        until(() -> "Hello!".equals(latest.get()));
    }

    @Test
    void export_goesIntoAnotherSpace_aReplica_andBackAfterADeletion(@TempDir Path directory) {
        Running one = processes.start();
        Space ann = one.space("ann");
        Space bob = one.space("bob");
        Path file = directory.resolve("ann.crdt");
        ann.<String>set("cart").add("milk");
        ann.counter("n").increment(2);
        bob.<String>set("cart").add("tea");
        bob.counter("n").increment(3);

        ann.exportTo(file);
        bob.importFrom(file);
        bob.importFrom(file);
        ann.delete();
        ann.<String>set("cart").add("rice");
        ann.importFrom(file);

        for (Running each : List.of(one, processes.start())) {
            assertEquals(Set.of("milk", "tea"), each.space("bob").set("cart").snapshot());
            assertEquals(5, each.space("bob").counter("n").value());
            assertEquals(Set.of("milk", "rice"), each.space("ann").set("cart").snapshot());
        }
        try (Replica replica = Replica.builder("plain").open()) {
            assertEquals(List.of(), replica.importFrom(file));
            assertEquals(2, replica.counter("n").value());
        }
    }

    @Test
    void import_putsTextBack_thatWasTypedBesideCompactedText(@TempDir Path directory) {
        Path ofOffice = directory.resolve("office.crdt");
        Path ofShip = directory.resolve("ship.crdt");
        try (Replica office = Replica.builder("office").open();
                Replica ship = Replica.builder("ship").open()) {
            office.text("log").append("ab");
            office.text("log").insert(1, "xy");
            ship.receiveAll(office.deltasSince(ship.version()));
            ship.text("log").insert(2, "1234");
            office.text("log").delete(1, 3);
            for (int round = 1; round <= 300; round++) { // many more removals than a text keeps in any case
                office.text("log").insert(1, "-");
                office.text("log").delete(1, 2);
                if (round % 50 == 0) {
                    office.compact(List.of(office.version()));
                }
            }
            office.exportTo(ofOffice);
            ship.exportTo(ofShip);
        }
        Space space = processes.start().space("voyage");
        space.importFrom(ofOffice);

        space.importFrom(ofShip);
        space.importFrom(ofShip);

        assertEquals("a1234b", space.text("log").toString());
        assertEquals("a1234b", processes.start().space("voyage").text("log").toString());
    }

    @Test
    void oldExport_givesNoNewLease(@TempDir Path directory) {
        Path file = directory.resolve("old.crdt");
        Instant yesterday = Instant.now().minus(Duration.ofDays(1));
        try (Replica old = Replica.builder("old").time(() -> yesterday).open()) {
            old.expiringMap("online").put("ann", "here", Duration.ofHours(1));
            old.expiringMap("online").put("bob", "here", Duration.ofDays(2));
            old.exportTo(file);
        }
        Space room = processes.start().space("room");
        room.importFrom(file);

        assertEquals(Set.of("bob"), room.expiringMap("online").snapshot().keySet());
    }

    @Test
    void damagedExport_changesNothing(@TempDir Path directory) throws IOException {
        Running one = processes.start();
        Path file = directory.resolve("ann.crdt");
        one.space("ann").<String, String>map("names").put("a", "Ann");
        one.space("ann").exportTo(file);
        byte[] whole = Files.readAllBytes(file);
        Files.write(file, Arrays.copyOf(whole, whole.length - 1));

        assertThrows(CorruptDataException.class, () -> one.space("bob").importFrom(file));

        assertEquals(Map.of(), one.space("bob").map("names").snapshot());
        assertEquals(List.of("ann"), one.spaces().list("", "", 9));
    }

    @Test
    void rights_comeFromAProcessThatHasUnloadedTheSpace_andFromOneThatHasEnded() throws InterruptedException {
        Running unloading = processes.start(builder -> builder.memory(1));
        Running ending = processes.start();
        Space shop = processes.start().space("shop");
        assertEquals(0, shop.boundedCounter("stock").value());
        unloading.space("shop").boundedCounter("stock").increment(3);
        unloading.space("other").counter("n").value();
        ending.space("shop").boundedCounter("stock").increment(4);
        ending.spaces().close();

        assertFalse(shop.boundedCounter("stock").requestRights(8, LONG));
        assertTrue(shop.boundedCounter("stock").requestRights(6, LONG));
        stored(shop, () -> shop.boundedCounter("stock").decrement(6));

        Space successor = processes.start().space("shop");
        assertEquals(1, successor.boundedCounter("stock").value());
        assertEquals(0, successor.boundedCounter("stock").ownRights().intValue());
        assertEquals(3, processes.store.identities().size());
    }

    @Test
    void salesOfManyThreads_getTheStockOfRunningAndEndedProcesses() throws Exception {
        Space running = processes.start().space("shop");
        Running ending = processes.start();
        var stock = processes.start().space("shop").boundedCounter("stock");
        assertEquals(TakeResult.SOLD_OUT, stock.take(1, LONG));
        stored(running, () -> running.boundedCounter("stock").increment(20));
        ending.space("shop").boundedCounter("stock").increment(30);
        ending.spaces().close();

        ExecutorService threads = Executors.newFixedThreadPool(8);
        try {
            List<TakeResult> results = new ArrayList<>();
            for (Future<TakeResult> sale :
                    threads.invokeAll(Collections.<Callable<TakeResult>>nCopies(60, () -> stock.take(1, LONG)))) {
                results.add(sale.get());
            }
            assertEquals(50, Collections.frequency(results, TakeResult.TAKEN));
            assertEquals(10, Collections.frequency(results, TakeResult.SOLD_OUT));
        } finally {
            threads.shutdownNow();
        }
    }

    @Test
    void badArguments_areRefused() {
        Spaces spaces = processes.start().spaces();

        for (String name : List.of("", "a\nb", "x".repeat(301), "\ud800")) {
            assertThrows(IllegalArgumentException.class, () -> spaces.space(name));
        }
        assertThrows(IllegalArgumentException.class, () -> spaces.list("", "", 0));
        assertThrows(IllegalArgumentException.class, () -> spaces.changes(-1, 1));
        assertThrows(IllegalArgumentException.class, () -> Spaces.builder("a").lease(Duration.ZERO));
        assertThrows(IllegalStateException.class, () -> Spaces.builder("a").open());
    }

    @Test
    void undo_outlivesUnloading_butBringsNothingBackIntoADeletedSpace() {
        Running one = processes.start(SpacesTest::hasty);
        Space ann = one.space("ann");
        ReplicatedText note = ann.text("note");
        note.append("a secret");
        note.delete(2, 8);
        until(() -> one.spaces().stats().loaded() == 0);
        assertTrue(note.undo());
        assertEquals("a secret", note.toString());
        note.delete(2, 8);

        ann.delete();

        assertFalse(note.undo());
        assertEquals("", note.toString());
    }

    @Test
    void undoOfALostEdit_leavesTheTextThatHasItsNumbersNow() {
        Running one = processes.start();
        Space ann = one.space("ann");
        ReplicatedText note = ann.text("note");
        Line.Held commit = one.line().holdBefore("append");
        note.append("lost");
        commit.awaitArrival();
        one.line().loseLease();
        commit.resume();
        until(() -> !one.losses().isEmpty());
        ann.text("note").append("kept");

        assertFalse(note.undo());

        assertEquals("kept", note.toString());
    }

    @Test
    void conflictOfTypes_isReportedOnce_alsoAfterADeletion() {
        Line line = new Line(processes.store).deaf();
        Space here = processes.start(line, builder -> builder).space("ann");
        Space there = processes
                .start(new Line(processes.store).deaf(), builder -> builder)
                .space("ann");
        List<String> early = new CopyOnWriteArrayList<>();
        List<String> late = new CopyOnWriteArrayList<>();
        here.onTypeConflict(conflict -> early.add(conflict.object()));

        for (String name : List.of("first", "second")) {
            here.delete();
            there.refresh();
            Line.Held commit = line.holdBefore("append"); // so that neither knows of the other's type
            here.set(name).add("milk");
            stored(there, () -> there.counter(name).increment());
            commit.resume();
            until(() -> early.contains(name));
            stored(here, () -> here.set(name).add("tea"));
        }
        here.onTypeConflict(conflict -> late.add(conflict.object()));

        until(() -> !late.isEmpty());
        assertEquals(List.of("first", "second"), early);
        assertEquals(List.of("second"), late);
    }

    @Test
    void close_finishesTheSnapshotThatIsDue() {
        Running first = processes.start();
        first.line().holdBefore("snapshot").fail();
        stored(first.space("ann"), () -> first.space("ann").register("r").assign("x".repeat(20_000)));
        until(() -> first.spaces().stats().failures() == 1);
        Running brief = processes.start();
        Line.Held snapshot = brief.line().holdBefore("snapshot");
        brief.space("ann").names("", "", 1);
        snapshot.awaitArrival();
        Thread closing = new Thread(brief.spaces()::close);

        closing.start();
        until(() -> closing.getState() == Thread.State.TIMED_WAITING || !closing.isAlive());
        snapshot.resume();
        until(() -> !closing.isAlive());

        assertEquals(1, brief.spaces().stats().snapshots());
    }

    @Test
    void close_passesOverASpaceThatIsUnloadedMeanwhile() {
        ThreadLocal<Runnable> atNextExpiry = ThreadLocal.withInitial(() -> () -> {});
        InstantSource clock = () -> {
            Runnable step = atNextExpiry.get();
            atNextExpiry.remove();
            step.run();
            return Instant.EPOCH;
        };
        Running one = processes.start(builder ->
                hasty(builder).timeToLive("cart", Duration.ofHours(1)).replicas(replica -> replica.time(clock)));
        Map<String, Subscription> listeners = new HashMap<>();
        for (String name : List.of("ann", "bob")) {
            listeners.put(name, one.space(name).onChange("", change -> {}));
            one.space(name).set("cart").add("milk");
        }
        LoadedSpace second = one.spaces().engine.spaces.cache.values().get(1);
        CompletableFuture<Void> unloaded = new CompletableFuture<>();
        atNextExpiry.set(
                () -> { // the last one of the first space
                    listeners.get(second.name()).close();
                    until(() -> {
                        one.spaces().engine.spaces.cache.trim();
                        return !one.spaces().engine.spaces.cache.contains(second.name());
                    });
                    unloaded.complete(null);
                });

        one.spaces().close();

        assertTrue(unloaded.isDone());
        assertEquals(List.of(), one.losses());
    }

    @Test
    void failureThatCannotBeLogged_doesNotEndTheWriting() {
        final class Unprintable extends RuntimeException {
            private static final long serialVersionUID = 1;

            @Override
            public String getMessage() {
                throw new OutOfMemoryError("while logging");
            }
        }
        Running one = processes.start();
        one.line().holdBefore("append").fail(new Unprintable());

        stored(one.space("ann"), () -> one.space("ann").counter("n").increment());

        assertEquals(1, processes.start().space("ann").counter("n").value());
    }

    @Test
    void smallSpace_isCountedWithAtLeastItsHeap_beforeItIsMeasured() {
        Running writer = processes.start();
        Space ann = writer.space("ann");
        stored(ann, () -> ann.operations("note", OpText.type()).update(text -> text.append("a")));
        Running roomy = processes.start();
        Running tight = processes.start(builder -> builder.memory(1));

        roomy.space("ann").names("", "", 1);
        tight.space("ann").names("", "", 1);

        assertTrue(roomy.spaces().stats().memory() >= tight.spaces().stats().memory());
    }
}
