// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.lang.reflect.Proxy;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.OrElse;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class InitialContentTest {
    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private final Server server = devices.server(database);

    record Settings(
            @OrElse("") String theme,
            @OrElse("") String font,
            Set<String> tags,
            @MergeAs(Kind.COUNTER) long credit) {}

    private static void first(Transaction tx) {
        tx.<String>list("list").addAll(List.of("milk", "bread"));
        tx.<String>movableList("movable").addAll(List.of("one", "two"));
        tx.text("text").append("hello dear world");
        tx.counter("counter").increment(10);
        tx.pnCounter("pn").increment(10);
        tx.register("colour").assign("blue");
        tx.register("cleared").assign("old");
        tx.<String, String>map("map").put("a", "1");
        List.of("x", "y").forEach(tx.set("set")::add);
        tx.document("settings").write(new Settings("light", "serif", Set.of("p", "q"), 5));
    }

    private static void second(Transaction tx) {
        tx.<String>list("list").addAll(List.of("milk", "bread", "eggs"));
        tx.<String>movableList("movable").addAll(List.of("one", "two", "three"));
        tx.text("text").append("hello dear world again");
        tx.counter("counter").increment(20);
        tx.pnCounter("pn").increment(10);
        tx.register("colour").assign("green");
        tx.register("cleared").assign("new");
        tx.<String, String>map("map").put("a", "2");
        List.of("z", "y", "x").forEach(tx.set("set")::add);
        tx.document("settings").write(new Settings("dark", "sans", Set.of("p", "q"), 7));
        tx.register("added").assign("later");
    }

    @Test
    void contentThatAServerHasStoredStaysBesideThatOfARestoredDatabase() {
        MemoryStore backup = Devices.backup(database);
        Device ann = devices.device("ann", server);
        ann.space("s").initialize(tx -> tx.<String, String>map("folders").put("first", "Inbox"));
        ann.synced("s");
        Device bob = devices.device("bob", server);
        bob.synced("s");
        bob.goOffline("s");
        bob.space("s").<String, String>map("folderOfTask").put("rent", "first");
        ann.goOffline("s");

        Server restored = devices.server(backup);
        Space office = restored.space("s");
        Processes.stored(
                office,
                () -> office.initialize(tx -> tx.<String, String>map("folders").put("second", "Inbox")));
        for (Device device : List.of(ann, bob)) {
            device.cable().leadTo(restored.endpoint());
            device.goOnline();
            assertEquals(
                    Set.of("first", "second"),
                    device.synced("s").map("folders").snapshot().keySet());
        }
        assertEquals(Set.of("first", "second"), office.map("folders").snapshot().keySet());
        assertEquals(1, office.map("folderOfTask").size());
    }

    private static void editAsAnn(Space space) {
        space.list("list").remove(0);
        space.counter("counter").increment(1);
        space.register("colour").assign("red");
        space.set("set").remove("x");
        space.document("settings").update(it -> it.at("theme").assign("ann"));
    }

    private static void editAsBob(Space space) {
        space.<String>list("list").add(2, "tea");
        space.movableList("movable").remove(1);
        space.text("text").delete(6, 11);
        space.counter("counter").increment(2);
        space.pnCounter("pn").increment(2);
        space.register("cleared").clear();
        space.map("map").remove("a");
        space.set("set").remove("y");
        space.document("settings").update(it -> it.at("font").assign("bob"));
    }

    private static List<Object> values(Space space) {
        return List.of(
                space.list("list").snapshot().stream()
                        .map(String::valueOf)
                        .sorted()
                        .toList(),
                space.movableList("movable").snapshot(),
                space.text("text").toString(),
                space.counter("counter").value(),
                space.pnCounter("pn").value(),
                space.register("colour").value(),
                space.register("cleared").value(),
                space.map("map").snapshot(),
                space.set("set").snapshot(),
                space.document("settings").read(Settings.class));
    }

    private static final List<Object> BOTH_EDITS = List.of(
            List.of("bread", "tea"),
            List.of("one"),
            "hello world",
            13L,
            12L,
            Optional.of("red"),
            Optional.empty(),
            Map.of(),
            Set.of(),
            new Settings("ann", "bob", Set.of("p", "q"), 5));

    private Device edited(String user, Consumer<Transaction> defaults, Consumer<Space> edits) {
        Device device = offline(user, new MemoryStore());
        device.space("s").initialize(defaults);
        edits.accept(device.space("s"));
        return device;
    }

    private void meet(Device... all) {
        for (Device device : all) {
            device.goOnline();
            device.synced("s");
        }
        for (Device device : all) {
            assertEquals(values(server.space("s")), values(device.synced("s")));
        }
    }

    private Device restarted(Device device, String user) {
        device.spaces().close();
        return offline(user, device.store());
    }

    @Test
    void anObjectThatArrivesBetweenTheRunsOfTheFunctionKeepsItsContent() {
        Space space = server.space("s");
        AtomicInteger runs = new AtomicInteger();
        space.initialize(tx -> {
            tx.growOnlySet("tags").add("default");
            if (runs.incrementAndGet() == 2) {
                done(CompletableFuture.runAsync(() -> space.growOnlySet("tags").add("theirs")));
            }
        });
        assertEquals(Set.of("theirs"), space.growOnlySet("tags").snapshot());
    }

    @Test
    void twoOfflineDevicesShareOneCopyAndKeepBothEdits() {
        Device ann = edited("ann", InitialContentTest::first, InitialContentTest::editAsAnn);
        Device bob = restarted(edited("bob", InitialContentTest::first, InitialContentTest::editAsBob), "bob");
        meet(ann, bob, edited("eve", InitialContentTest::first, space -> {}));
        server.space("s").initialize(InitialContentTest::first);
        assertEquals(BOTH_EDITS, values(server.space("s")));
    }

    @Test
    void editsOfOtherDefaultsAreRepeatedOnThoseThatCameFirst() {
        Device ann = edited("ann", InitialContentTest::first, InitialContentTest::editAsAnn);
        Device bob = restarted(edited("bob", InitialContentTest::second, InitialContentTest::editAsBob), "bob");
        meet(ann, bob);
        assertEquals(BOTH_EDITS, values(server.space("s")));
        assertEquals(Optional.of("later"), ann.space("s").register("added").value());

        Device eve = edited(
                "eve",
                InitialContentTest::second,
                space -> space.counter("counter").increment(100));
        meet(eve, restarted(bob, "bob"));
        List<Object> expected = new ArrayList<>(BOTH_EDITS);
        expected.set(3, 113L);
        assertEquals(expected, values(server.space("s")));
    }

    @Test
    void theOrderOfIterationDoesNotMatter() {
        Device ann = edited("ann", tx -> List.of("a", "b", "c").forEach(tx.set("set")::add), space -> {});
        Device bob = edited("bob", tx -> List.of("c", "a", "b").forEach(tx.set("set")::add), space -> {});
        assertEquals(ann.space("s").readToken(), bob.space("s").readToken());
    }

    @Test
    void twoServersStoreOneOfTwoContents() {
        Server other = devices.server(database);
        for (int round = 0; round < 10; round++) {
            Space here = server.space("s" + round);
            Space there = other.space("s" + round);
            CompletableFuture<Void> racing = CompletableFuture.runAsync(() -> done(
                    there.confirm(() -> there.initialize(tx -> tx.list("ids").add(UUID.randomUUID())))));
            done(here.confirm(() -> here.initialize(tx -> tx.list("ids").add(UUID.randomUUID()))));
            done(racing);
            here.refresh();
            assertEquals(1, here.list("ids").size());
        }
    }

    @Test
    void aServerThatCommitsLongAfterItsClaimDoublesNothing() {
        try (Processes processes = new Processes(new MemoryStore())) {
            Processes.Running paused = processes.start();
            Space here = paused.space("s");
            Line.Held commit = paused.line().holdCommitOfChanges();
            CompletableFuture<Void> late =
                    here.confirm(() -> here.initialize(tx -> tx.list("list").add("first")));
            commit.awaitArrival();

            Space there = processes.start().space("s");
            done(there.confirm(() -> there.initialize(tx -> tx.list("list").add("second"))));
            commit.resume();
            done(late);

            assertEquals(
                    List.of("first"), processes.start().space("s").list("list").snapshot());
        }
    }

    /* Returns the commit of a server that has claimed the objects of an upload, and has not stored it. */
    private static Line.Held uploadWithoutCommit(Device device, Server slow) {
        done(slow.space("s").confirm(() -> slow.space("s").counter("other").increment()));
        device.cable().leadTo(slow.endpoint());
        Line.Held commit = slow.process().line().holdCommitOfChanges();
        device.goOnline();
        commit.awaitArrival();
        return commit;
    }

    private static void syncDespitePauses(Device device) {
        CompletableFuture<Void> synced = device.space("s").sync().synced();
        until(() -> {
            device.cable().fire(delay -> delay.toSeconds() < 10);
            return synced.isDone();
        });
        done(synced);
    }

    /* If the server's clock is behind, the device corrects its times, and uploads a state in place of its changes. */
    @ParameterizedTest
    @CsvSource({"false, 0", "true, 0", "false, 2", "true, 2"})
    void anUploadThatIsCommittedLongAfterItsClaimDoublesNothingAndHoldsNobodyUp(
            boolean isRivalADevice, int minutesBehind) {
        Server slow = devices.server(
                database,
                builder -> builder,
                builder -> builder.clock(() -> Instant.now().minus(Duration.ofMinutes(minutesBehind))));
        Device ann = edited("ann", InitialContentTest::first, InitialContentTest::editAsAnn);
        Line.Held commit = uploadWithoutCommit(ann, slow);

        Device bob = edited("bob", isRivalADevice ? InitialContentTest::second : tx -> {}, space -> {});
        if (!isRivalADevice) {
            done(server.space("s").confirm(() -> server.space("s").initialize(InitialContentTest::second)));
        }
        bob.goOnline();
        syncDespitePauses(bob);
        assertEquals("hello dear world", bob.space("s").text("text").toString());
        bob.space("s").text("text").delete(6, 11);
        bob.synced("s");
        commit.resume();

        Space expected = server.space("expected");
        expected.initialize(InitialContentTest::first);
        editAsAnn(expected);
        expected.text("text").delete(6, 11);
        assertEquals(values(expected), values(ann.synced("s")));
        assertEquals(values(expected), values(bob.synced("s")));
        assertEquals(values(expected), values(devices.server(database).space("s")));
    }

    @Test
    void contentThatARuleTakesOnlyWithItsCorrectionIsNeverStoredAlone() {
        Server strict = devices.server(
                database,
                builder -> builder,
                builder -> builder.rule((user, upload) ->
                        upload.after().register("price").value().equals(Optional.of(1))
                                ? Verdict.refuse("too low")
                                : Verdict.accept()));
        Device ann = edited(
                "ann",
                tx -> tx.register("price").assign(1),
                space -> space.register("price").assign(5));
        Line.Held commit = uploadWithoutCommit(ann, strict);

        done(server.space("s")
                .confirm(() ->
                        server.space("s").initialize(tx -> tx.register("price").assign(100))));
        assertEquals(Optional.empty(), server.space("s").register("price").value());
        commit.resume();

        ann.synced("s");
        assertEquals(
                Optional.of(5),
                devices.server(database).space("s").register("price").value());
    }

    @Test
    void aClaimDoesNotKeepTheContentOfADeviceOnceThatIsStored() {
        meet(edited("ann", tx -> tx.text("text").append("private"), space -> {}));
        List<Store.Mark> claims = database.marks("s", "initial/", "", 10);
        assertEquals(1, claims.size());
        assertFalse(new String(claims.get(0).value(), StandardCharsets.ISO_8859_1).contains("private"));
    }

    @Test
    void contentThatIsAddedWhileAnAnswerArrivesLeavesOneCopy() throws Exception {
        server.space("s").initialize(tx -> tx.list("list").add("first"));
        Store file = new MemoryStore();
        AtomicReference<Runnable> atNextClaim = new AtomicReference<>(() -> {});
        Store watched = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (method.getName().equals("mark")
                            && arguments[1].toString().startsWith("initial/")) {
                        atNextClaim.getAndSet(() -> {}).run();
                    }
                    return method.invoke(file, arguments);
                });
        Device bob = offline("bob", watched);
        bob.space("s").initialize(tx -> tx.text("text").append("The answer reads the claim of this text."));
        FutureTask<Boolean> adding = new FutureTask<>(
                () -> bob.space("s").initialize(tx -> tx.list("list").add("second")), true);
        atNextClaim.set(() -> {
            Thread application = new Thread(adding);
            application.start();
            until(() -> application.getState() != Thread.State.RUNNABLE); // it has ended, or waits for the answer
        });

        bob.goOnline();
        until(adding::isDone);
        adding.get();

        assertEquals(List.of("first"), bob.synced("s").list("list").snapshot());
        assertEquals(List.of("first"), server.space("s").list("list").snapshot());
    }

    @Test
    void twoDevicesThatUploadAtOnceToTwoServersLeaveOneCopy() {
        Device ann = devices.device("ann", server);
        Device bob = devices.device("bob", devices.server(database));
        for (int round = 0; round < 10; round++) {
            String name = "s" + round;
            ann.synced(name);
            bob.synced(name);
            ann.space(name).initialize(tx -> tx.list("list").add("first"));
            bob.space(name).initialize(tx -> tx.list("list").add("second"));
            CompletableFuture<Void> both = CompletableFuture.allOf(
                    ann.space(name).sync().synced(), bob.space(name).sync().synced());
            until(() -> {
                ann.cable().fire(delay -> delay.toSeconds() < 10);
                bob.cable().fire(delay -> delay.toSeconds() < 10);
                return both.isDone();
            });
            assertEquals(1, ann.synced(name).list("list").size());
            assertEquals(1, bob.synced(name).list("list").size());
        }
    }

    @Test
    void deletedContentStaysDeletedAfterItsObjectIsDropped() {
        Space space = server.space("s");
        space.list("plain").add("mine");
        Consumer<Transaction> defaults = tx -> {
            tx.list("list").add("milk");
            tx.list("plain").add("milk");
        };
        space.initialize(defaults);
        assertEquals(List.of("mine"), space.list("plain").snapshot());
        space.list("list").delete();
        space.list("plain").delete();
        space.history().erase();

        Server later = devices.server(database);
        later.space("s").initialize(defaults);
        List<Device> fresh = List.of(
                edited("ann", defaults, none -> {}),
                edited("bob", tx -> tx.list("list").add("tea"), none -> {}));
        for (Device device : fresh) {
            device.cable().leadTo(later.endpoint());
            device.goOnline();
            assertEquals(List.of(), device.synced("s").names("", "", 10));
        }
        assertEquals(List.of(), later.space("s").names("", "", 10));
    }

    @Test
    void contentThatWasWrittenWithoutTheCallIsNotDoubled() {
        server.space("s").update(InitialContentTest::first);
        editAsAnn(server.space("s"));
        server.space("s").pnCounter("pn").increment(-10);
        meet(edited("bob", InitialContentTest::first, InitialContentTest::editAsBob));
        assertEquals(BOTH_EDITS, values(server.space("s")));
    }

    @Test
    void aUserWhoMayOnlyReadSeesDefaultsUntilTheSpaceHasItsOwn() {
        devices.access.put("bob s", Access.READ);
        Device bob = edited("bob", InitialContentTest::second, space -> {});
        bob.goOnline();
        assertEquals(20, bob.synced("s").counter("counter").value());
        assertEquals(List.of(), server.space("s").names("", "", 10));

        server.space("s").initialize(InitialContentTest::first);
        assertEquals(values(server.space("s")), values(bob.synced("s")));
        bob.await("s", State.STORED);
        assertEquals(List.of(), bob.losses());
    }

    @Test
    void contentThatARuleRefusesWaitsUntilTheServerHasIt() {
        Server strict = devices.server(
                database,
                builder -> builder,
                builder -> builder.rule((user, upload) ->
                        upload.names().contains("price") ? Verdict.refuse("the office sets it") : Verdict.accept()));
        Device ann = edited(
                "ann",
                tx -> {
                    tx.list("list").add("milk");
                    tx.register("price").assign(1);
                },
                space -> space.list("list").add("tea"));
        ann.cable().leadTo(strict.endpoint());
        ann.goOnline();
        assertEquals("the office sets it", ann.await("s", State.REFUSED).reason());
        assertEquals(Optional.empty(), strict.space("s").register("price").value());

        strict.space("s").initialize(tx -> tx.register("price").assign(1));
        until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 5); // the pause after a refusal
            return ann.status("s").state() == State.STORED;
        });
        assertEquals(List.of("milk", "tea"), strict.space("s").list("list").snapshot());
    }

    @Test
    void contentThatIsRefusedKeepsNoOtherContentFromItsObject() {
        Server strict = devices.server(
                database, builder -> builder, builder -> builder.rule((user, upload) -> Verdict.refuse("no")));
        Device ann = edited("ann", tx -> tx.register("price").assign(1), space -> {});
        ann.cable().leadTo(strict.endpoint());
        ann.goOnline();
        Line.until(() -> strict.endpoint().refusals().getOrDefault(SyncReason.Kind.RULE, 0L) > 0);

        strict.space("s").initialize(tx -> tx.register("price").assign(100));
        assertEquals(Optional.of(100), strict.space("s").register("price").value());
        Line.until(() -> ann.space("s").register("price").value().equals(Optional.of(100)));
    }

    @Test
    void whatCouldNotBeOneCopyIsRefusedAndChangesNothing() {
        Space space = offline("ann", new MemoryStore()).space("s");
        List<Consumer<Transaction>> refused = List.of(
                tx -> tx.list("ids").add(UUID.randomUUID()),
                tx -> tx.register("task/" + UUID.randomUUID()).assign("x"),
                tx -> tx.boundedCounter("stock").increment(5),
                tx -> tx.causalLog("log").append("welcome"));
        for (Consumer<Transaction> content : refused) {
            assertThrows(
                    IllegalArgumentException.class,
                    () -> space.initialize(
                            content.andThen(tx -> tx.counter("fine").increment())));
        }
        assertEquals(List.of(), space.names("", "", 10));
    }

    @Test
    void aStoreThatWasUsedWithoutAServerMergesItsDefaultsAndEdits() {
        meet(edited("ann", InitialContentTest::first, InitialContentTest::editAsAnn));
        MemoryStore file = new MemoryStore();
        try (Spaces alone = Spaces.builder("bob").store(file).open()) {
            alone.space("s").initialize(InitialContentTest::second);
            editAsBob(alone.space("s"));
        }
        meet(offline("bob", file));
        assertEquals(BOTH_EDITS, values(server.space("s")));
    }

    @Test
    void defaultsThatWereDeletedBeforeTheFirstSignInLeaveTheServerToo() {
        server.space("s").initialize(InitialContentTest::first);
        MemoryStore file = new MemoryStore();
        try (Spaces alone = Spaces.builder("bob").store(file).open()) {
            alone.space("s").initialize(InitialContentTest::first);
            alone.space("s").list("list").delete();
            alone.space("s").history().erase();
        }
        meet(offline("bob", file));
        assertEquals(List.of(), server.space("s").list("list").snapshot());
    }

    @Test
    void givenTimesAreJudgedByTheClockOfTheSpace_atAServerAndOnADevice() {
        Instant past = Instant.parse("2025-03-01T12:00:00Z");
        Instant future = Instant.parse("9000-03-01T12:00:00Z");
        for (Space space :
                List.of(server.space("s"), offline("ann", new MemoryStore()).space("s"))) {
            assertThrows(IllegalArgumentException.class, () -> space.initialize(tx -> writeAt(tx, future)));
            assertThrows(IllegalArgumentException.class, () -> space.update(tx -> writeAt(tx, future)));
            assertEquals(List.of(), space.names("", "", 10));

            space.initialize(tx -> {
                writeAt(tx, past);
                tx.register("colour").assign("blue", past);
            });
            assertEquals(List.of("colour", "meters", "visits"), space.names("", "", 10));
        }
    }

    private static void writeAt(Transaction tx, Instant time) {
        tx.counter("visits").increment();
        tx.mapOf("meters", LastWriterWinsRegister.type()).update("hall", meter -> meter.assign(7, time));
    }

    private Device offline(String user, Store store) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> user, cable, store);
    }
}
