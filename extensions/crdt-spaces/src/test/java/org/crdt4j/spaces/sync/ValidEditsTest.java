// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.Stream;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.crdt.Passage;
import org.crdt4j.document.MergeById;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.op.OpLastWriterWinsMap;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A refusal takes the refused change and what depends on it, and nothing else. */
@Tag("slow")
final class ValidEditsTest {

    record Task(String id, String title) {}

    record Plan(@MergeById("id") List<Task> tasks) {}

    private static final String SPACE = "s";
    private static final String LARGE = "x".repeat(100_000);

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final MemoryStore file = new MemoryStore();
    private volatile String forbidden = "price";
    private Server server = serve(64 << 10);
    private Device ann = start();

    @AfterEach
    void close() {
        devices.close();
    }

    private Server serve(int maxMessageBytes) {
        return devices.server(
                database,
                settings -> settings,
                endpoint -> endpoint.maxMessageBytes(maxMessageBytes)
                        .rule((user, upload) -> upload.names().contains(forbidden)
                                ? Verdict.refuse("the office sets it")
                                : Verdict.accept()));
    }

    private Device start() {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> "ann", cable, file);
    }

    /* The app starts again, without a network. */
    private void restart() {
        ann.spaces().close();
        ann = start();
    }

    private Space space() {
        return ann.space(SPACE);
    }

    private Space office() {
        return server.space(SPACE);
    }

    /* Connects, and waits until a further change is stored, which follows all that can go ahead. */
    private void send() {
        CompletableFuture<Void> last =
                space().sync().confirm(() -> space().counter("rounds").increment());
        ann.goOnline();
        done(last);
    }

    private void sendToALargerServer() {
        server = serve(4 << 20);
        restart();
        ann.goOnline();
        ann.synced(SPACE);
    }

    private void withAPrice(Consumer<ReplicaObjects> change) {
        space().update(tx -> {
            change.accept(tx);
            tx.register("price").assign(1);
        });
    }

    private void beginWith(Consumer<Space> content) {
        content.accept(space());
        send();
        ann.goOffline(SPACE);
    }

    private List<Set<String>> setAside() {
        return space().sync().setAside().stream().map(SetAsideWork::objects).toList();
    }

    private static SyncException failureOf(CompletableFuture<Void> answer) {
        return assertInstanceOf(
                SyncException.class,
                assertThrows(CompletionException.class, () -> done(answer)).getCause());
    }

    @Test
    void anItemThatIsHeldBackStaysWhenItsMoveIsRefused() {
        space().document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").add(new Task("a", LARGE)));
        withAPrice(tx -> tx.document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").moveToEnd("a")));
        space().document("plan").update(it -> it.at("name").assign("week"));
        send();
        sendToALargerServer();

        assertEquals(
                List.of(new Task("a", LARGE)),
                office().document("plan").read(Plan.class).tasks());
        assertEquals(List.of(Set.of("plan", "price")), setAside());
    }

    /* The last two changes make the device go back to the earlier queue when the rule refuses the wine. */
    @Test
    void anItemThatIsHeldBackStaysWhenALaterNeighbourIsRefused() {
        beginWith(space -> space.list("drinks").add("water"));
        space().update(tx -> {
            tx.register("cover").assign(LARGE);
            tx.list("drinks").add("tea");
        });
        send();
        ann.goOffline(SPACE);
        withAPrice(tx -> tx.list("drinks").add("wine"));
        takeAStepWithoutUpload();
        space().list("photos").add(LARGE);
        space().list("photos").remove(0);
        send();
        sendToALargerServer();

        assertEquals(List.of("water", "tea"), office().list("drinks").elements());
    }

    /* The device connects and orders its queue, but the link breaks before the server sees a change. */
    private void takeAStepWithoutUpload() {
        ann.cable().mend();
        ann.cable().cutAt(frame -> frame instanceof Frame.Sync sync && sync.upload().length > 0);
        until(() -> {
            ann.spaces().reconnect();
            return ann.cable().isCut();
        });
        ann.goOffline(SPACE);
    }

    @Test
    void aMarkThatEndsBeforeHeldBackTextWaitsAndDoesNotCoverIt() {
        beginWith(space -> space.richText("page").insert(0, "Title"));
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.richText("page").insert(5, " and text");
        });
        space().richText("page").mark(0, 5, "bold", true);
        send();
        assertEquals(
                List.of(new Passage("Title", Map.of())),
                office().richText("page").passages());

        sendToALargerServer();

        assertEquals(
                List.of(new Passage("Title", Map.of("bold", true)), new Passage(" and text", Map.of())),
                office().richText("page").passages());
        assertEquals(List.of(), setAside());
    }

    @Test
    void ofTwoRemovalsFromAHeldBackChangeOnlyTheAcceptedOneCounts() {
        beginWith(space -> space.update(tx -> {
            tx.list("photos").add(LARGE);
            tx.set("tags").addAll(List.of("beach", "rain"));
            tx.counter("taken").increment();
        }));
        space().set("tags").remove("rain");
        withAPrice(tx -> tx.set("tags").remove("beach"));
        space().counter("taken").increment(10);
        send();

        assertEquals(Set.of("beach"), space().set("tags").snapshot());
        assertEquals(10, office().counter("taken").value());
        sendToALargerServer();
        assertEquals(Set.of("beach"), office().set("tags").snapshot());
        assertEquals(List.of(LARGE), office().list("photos").elements());
        assertEquals(11, office().counter("taken").value());
        assertEquals(List.of(Set.of("price", "tags")), setAside());
        assertEquals(List.of(), file.marks(Secrets.SPACE, "queue before ", "", 10));
    }

    @Test
    void aChangeStaysWhenItsRemovalIsHeldBackWithItAndThenRefused() {
        space().document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").add(new Task("a", LARGE)));
        space().update(tx -> {
            tx.document("plan").update(it -> it.at("tasks", "a", "note").assign("first"));
            tx.set("tags").add("beach");
        });
        withAPrice(tx -> {
            tx.document("plan").update(it -> it.at("tasks", "a", "note").assign("second"));
            tx.set("tags").remove("beach");
        });
        send();
        sendToALargerServer();

        assertEquals(Set.of("beach"), office().set("tags").snapshot());
        assertEquals(
                Optional.of("first"),
                office().document("plan").read(it -> it.at("tasks", "a", "note").value()));
        assertEquals(List.of(Set.of("plan", "price", "tags")), setAside());
    }

    /* The removal is held back for the photo of its transaction, and may still be refused. */
    @Test
    void editsOfAHeldBackItemAreNotConfirmedWhileItsRemovalWaits() {
        space().document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").add(new Task("a", LARGE)));
        List<CompletableFuture<Void>> edits = Stream.of("first", "second")
                .map(note -> space().sync()
                        .confirm(() -> space().document("plan")
                                .update(it -> it.at("tasks", "a", "note").assign(note))))
                .toList();
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.document("plan")
                    .update(it -> it.at("tasks").records(Task.class, "id").remove("a"));
        });
        send();

        edits.forEach(edit -> assertTrue(failureOf(edit).mayStillBeSent()));
        assertEquals(List.of("rounds"), office().names("", "", 10));
        sendToALargerServer();
        assertEquals(List.of(LARGE), office().list("photos").elements());
        assertEquals(space().plainValue("plan"), office().plainValue("plan"));
        assertEquals(List.of(), setAside());
    }

    /* The removal is held back, and each later change goes ahead of it and is refused. */
    private void holdBackAndOvertake(Consumer<ReplicaObjects> removal, List<Consumer<ReplicaObjects>> refused) {
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            removal.accept(tx);
        });
        refused.forEach(this::withAPrice);
        send();
        sendToALargerServer();
        assertEquals(1, office().list("photos").elements().size());
    }

    @Test
    void aRemovalThatIsHeldBackOutlastsTheRefusedWriteThatWentAheadOfIt() {
        beginWith(space -> {
            space.set("tags").addAll(List.of("beach", "rain"));
            space.map("notes").put("first", "milk");
        });
        holdBackAndOvertake(
                tx -> {
                    tx.set("tags").remove("beach");
                    tx.map("notes").delete();
                },
                List.of(
                        tx -> tx.set("tags").add("beach"),
                        tx -> tx.map("notes").put("first", "tea"),
                        tx -> tx.map("notes").remove("first")));

        assertEquals(Set.of("rain"), office().set("tags").snapshot());
        assertEquals(Map.of(), office().map("notes").snapshot());
    }

    /* An operation waits for the held-back ones before it, and its transaction with it. */
    private void heldBackWithAPhoto(Consumer<ReplicaObjects> change) {
        space().update(tx -> {
            tx.operations("uploads", OpPnCounter.type()).update(it -> it.increment(1));
            change.accept(tx);
        });
    }

    private void holdBackAWriteAndItsRemoval() {
        heldBackWithAPhoto(tx -> tx.list("photos").add(LARGE));
        heldBackWithAPhoto(tx -> tx.multiValueRegister("drink").assign("water"));
        heldBackWithAPhoto(tx -> tx.multiValueRegister("drink").delete());
    }

    @Test
    void aHeldBackRemovalTakesNoNewerValueInThePlaceOfARefusedWrite() {
        beginWith(space -> space.multiValueRegister("drink").assign("milk"));
        holdBackAWriteAndItsRemoval();
        space().multiValueRegister("drink").assign("tea");
        withAPrice(tx -> tx.multiValueRegister("drink").assign("wine"));
        withAPrice(tx -> tx.multiValueRegister("drink").assign("beer"));
        takeAStepWithoutUpload();
        send();
        sendToALargerServer();

        assertEquals(
                Set.of("tea"), Set.copyOf(office().multiValueRegister("drink").values()));
    }

    @Test
    void aHeldBackRemovalTakesTheOlderValueInThePlaceOfARefusedWrite() {
        beginWith(space -> space.multiValueRegister("drink").assign("milk"));
        withAPrice(tx -> tx.multiValueRegister("drink").assign("wine"));
        holdBackAWriteAndItsRemoval();
        space().update(tx -> {
            tx.multiValueRegister("drink").assign("beer");
            tx.register("discount").assign(1);
        });
        takeAStepWithoutUpload();
        refuseOneAfterTheOther("discount");
        sendToALargerServer();

        assertEquals(Set.of(), Set.copyOf(office().multiValueRegister("drink").values()));
    }

    /* The rule refuses the prices, and only when the device has set these aside it refuses another object. */
    private void refuseOneAfterTheOther(String second) {
        ann.cable().mend();
        ann.cable()
                .cutAt(frame -> frame instanceof Frame.Sync sync
                        && sync.upload().length > 0
                        && setAside().size() > 1);
        until(() -> {
            ann.spaces().reconnect();
            return ann.cable().isCut();
        });
        ann.goOffline(SPACE);
        forbidden = second;
        send();
    }

    @Test
    void aDeletionThatIsHeldBackOutlastsTheRefusedOneThatWentAheadOfIt() {
        beginWith(space -> space.document("plan").update(it -> it.at("name").assign("week")));
        holdBackAndOvertake(
                tx -> tx.document("plan").delete(),
                List.of(
                        tx -> tx.document("plan").update(it -> it.at("name").assign("month")),
                        tx -> tx.document("plan").delete()));

        assertEquals(Optional.empty(), office().plainValue("plan"));
    }

    @Test
    void aCutThatIsHeldBackOutlastsTheRefusedDeletionThatWentAheadOfIt() {
        beginWith(space -> space.text("note").append("keep this"));
        holdBackAndOvertake(
                tx -> tx.text("note").delete(0, 5),
                List.of(tx -> tx.text("note").delete()));

        assertEquals("this", office().text("note").toString());
    }

    @Test
    void aCutThatIsHeldBackOutlastsAFurtherStepBeforeTheDeletionIsRefused() {
        beginWith(space -> {
            space.text("note").append("keep this");
            space.richText("page").insert(0, "keep this");
        });
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.text("note").delete(0, 5);
            tx.richText("page").delete(0, 5);
        });
        withAPrice(tx -> {
            tx.text("note").delete();
            tx.richText("page").delete();
        });
        takeAStepWithoutUpload();
        assertEquals(List.of(Set.of("note", "page", "photos")), setAside());
        space().register("cover").assign(LARGE);
        send();
        sendToALargerServer();

        assertEquals("this", office().text("note").toString());
        assertEquals("this", office().richText("page").toString());
    }

    @Test
    void aResetThatIsHeldBackOutlastsARefusedAmountBeforeIt() {
        beginWith(space -> space.counterMap("stock").increment("nails", 7));
        withAPrice(tx -> tx.counterMap("stock").increment("nails", 20));
        space().counterMap("stock").increment("nails", 300);
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.counterMap("stock").remove("nails");
        });
        space().counterMap("stock").increment("nails", 1);
        send();
        sendToALargerServer();

        assertEquals(1, office().counterMap("stock").get("nails"));
    }

    @Test
    void aResetThatIsHeldBackOutlastsTheRefusedOneThatWentAheadOfIt() {
        done(office().confirm(() -> office().counterMap("stock").increment("nails", 100)));
        beginWith(space -> space.counterMap("stock").increment("nails", 7));
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.counterMap("stock").remove("nails");
        });
        space().counterMap("stock").increment("nails", 1);
        withAPrice(tx -> tx.counterMap("stock").remove("nails"));
        send();
        sendToALargerServer();

        assertEquals(1, office().counterMap("stock").get("nails"));
    }

    /* The server has by then confirmed the numbers that the whole change had, so the device cannot go back. */
    @Test
    void aLargeChangeIsSetAsideWholeIfItsRemovalHasWaitedForAnotherServer() {
        space().update(tx -> {
            tx.list("photos").add(LARGE + "!");
            tx.set("tags").add("beach");
        });
        withAPrice(tx -> {
            tx.list("photos").add(LARGE + "?");
            tx.set("tags").remove("beach");
        });
        send();
        sendToALargerServer();

        assertEquals(List.of(), office().list("photos").elements());
        assertEquals(
                List.of(Set.of("beach")),
                space().sync().setAside().stream()
                        .filter(work -> !work.objects().contains("price"))
                        .map(work -> work.read().set("tags").snapshot())
                        .toList());
    }

    @Test
    void afterARestartNoChangeOvertakesThoseThatWaitForInitialContent() {
        forbidden = "notes";
        space().initialize(tx -> tx.map("notes").put("welcome", "hello"));
        space().map("notes").put("first", "milk");
        send();
        restart();
        CompletableFuture<Void> later =
                space().sync().confirm(() -> space().map("notes").put("second", "tea"));
        send();
        assertTrue(failureOf(later).mayStillBeSent());

        forbidden = "price";
        restart();
        send();
        until(() -> setAside().isEmpty());
        assertEquals(
                Map.of("welcome", "hello", "first", "milk", "second", "tea"),
                office().map("notes").snapshot());
        until(() -> file.mark(SPACE, "refused initial content") == null);
    }

    @Test
    void refusedInitialContentThatReturnsAfterARevocationGivesWayToThatOfTheServer() {
        forbidden = "notes";
        Consumer<Transaction> defaults = tx -> tx.list("notes").add("welcome");
        space().initialize(defaults);
        space().list("notes").add("tea");
        send();
        devices.access.put("ann " + SPACE, Access.NONE);
        server.endpoint().accessChanged(SPACE);
        ann.await(SPACE, SyncStatus.State.DENIED);
        space().list("notes").add("milk");
        restart();
        space().initialize(defaults);
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();

        ann.goOffline(SPACE);
        done(office().confirm(() -> office().initialize(tx -> tx.list("notes").add("hello"))));
        forbidden = "price";
        send();
        ann.synced(SPACE);
        assertEquals(
                Set.of("hello", "tea", "milk"),
                Set.copyOf(office().list("notes").elements()));
    }

    @Test
    void aClearingIsSetAsideWithTheRefusedRemovalBeforeIt() {
        beginWith(space -> {
            space.text("note").append("keep this");
            space.counterMap("stock").increment("nails", 7);
            space.removeWinsSet("guests").addAll(List.of("bob", "cy"));
        });
        withAPrice(tx -> {
            tx.text("note").delete(0, 5);
            tx.counterMap("stock").remove("nails");
            tx.removeWinsSet("guests").remove("bob");
        });
        space().counterMap("stock").increment("nails", 1);
        List<CompletableFuture<Void>> clearings = List.of(
                space().sync().confirm(() -> space().text("note").delete()),
                space().sync().confirm(() -> space().counterMap("stock").remove("nails")),
                space().sync().confirm(() -> space().removeWinsSet("guests").clear()));
        space().counterMap("stock").increment("screws", 2);
        send();

        clearings.forEach(answer -> assertFalse(failureOf(answer).mayStillBeSent()));
        for (Space each : List.of(space(), office())) {
            assertEquals("keep this", each.text("note").toString());
            assertEquals(8, each.counterMap("stock").get("nails"));
            assertEquals(2, each.counterMap("stock").get("screws"));
            assertEquals(Set.of("bob", "cy"), each.removeWinsSet("guests").snapshot());
        }
    }

    @Test
    void aRefusedResetTakesNoAmountFromEarlierWork() {
        beginWith(space -> withAPrice(tx -> tx.counterMap("stock").increment("nails", 4)));
        withAPrice(tx -> tx.counterMap("stock").increment("nails", 1));
        withAPrice(tx -> tx.counterMap("stock").remove("nails"));
        send();

        assertEquals(
                4, space().sync().setAside().get(0).read().counterMap("stock").get("nails"));
    }

    @Test
    void aDeletedDocumentDoesNotReturnInPart() {
        beginWith(space -> space.document("plan").update(it -> {
            it.at("name").assign("week");
            it.at("tasks").records(Task.class, "id").add(new Task("a", "shop"));
        }));
        Optional<Object> whole = office().plainValue("plan");
        withAPrice(tx -> tx.document("plan")
                .update(it -> it.at("tasks").records(Task.class, "id").remove("a")));
        space().document("plan").delete();
        send();

        assertEquals(whole, office().plainValue("plan"));
    }

    @Test
    void removalsThatDoNotDependOnARefusedChangeAreSent() {
        beginWith(space -> {
            space.text("note").append("keep this");
            space.text("draft").append("old");
            space.document("plan").update(it -> it.at("name").assign("week"));
        });
        withAPrice(tx -> {
            tx.text("note").delete(0, 5);
            tx.text("draft").append(" and new");
            tx.document("plan").update(it -> it.at("name").assign("month"));
        });
        space().text("note").delete(0, 4);
        space().text("draft").delete();
        space().document("plan").delete();
        send();

        assertEquals("keep ", office().text("note").toString());
        assertEquals(List.of("note", "rounds"), office().names("", "", 10));
    }

    @Test
    void revokedWorkThatIsDatedInTheFutureLosesToALaterChangeOfItsUser() {
        beginWith(space -> space.map("prices").put("tea", 2));
        ann.cable().skew = Duration.ofDays(400);
        space().map("prices").put("tea", 3);
        devices.access.put("ann " + SPACE, Access.NONE);
        server.endpoint().accessChanged(SPACE);
        ann.goOnline();
        until(() -> !setAside().isEmpty() && space().map("prices").snapshot().isEmpty());
        space().map("prices").put("tea", 4);
        regainAccess();

        assertEquals(Map.of("tea", 4), office().map("prices").snapshot());
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void revokedOperationsThatAreDatedInTheFutureLoseToLaterOnesOfTheirUser(boolean restarts) {
        beginWith(space -> space.flag("started").enable());
        ann.cable().skew = Duration.ofDays(400);
        order("water");
        space().operations("menu", OpLastWriterWinsMap.<String, Integer>type()).update(it -> it.put("tea", 3));
        loseAccess();
        if (restarts) {
            restart();
        }
        order("tea");
        space().update(tx -> tx.operations("menu", OpLastWriterWinsMap.<String, Integer>type())
                .update(it -> it.put("tea", 4)));
        regainAccess();

        for (Space each : List.of(space(), office())) {
            assertEquals(Optional.of("tea"), orderIn(each).read(OpLastWriterWinsRegister::value));
            assertEquals(Optional.of(Map.of("tea", 4)), each.plainValue("menu"));
        }
    }

    @Test
    void anOperationFollowsRevokedWorkThatAnotherProgramHasJustSetAside() {
        beginWith(space -> space.flag("started").enable());
        Device widget = start();
        ann.cable().skew = Duration.ofDays(400);
        order("water");
        loseAccess();
        orderIn(widget.space(SPACE)).update(it -> it.assign("tea"));
        widget.spaces().close();
        regainAccess();

        assertEquals(Optional.of("tea"), orderIn(office()).read(OpLastWriterWinsRegister::value));
    }

    @Test
    void anOperationFollowsRevokedWorkThatTheServerHasStoredWithoutAnAnswer() {
        beginWith(space -> space.flag("started").enable());
        send();
        ann.cable()
                .cutAt(frame -> frame instanceof Frame.State
                        && office().plainValue("order").isPresent());
        ann.cable().skew = Duration.ofDays(400);
        order("water");
        until(() -> office().plainValue("order").isPresent());
        ann.goOffline(SPACE);
        loseAccess();
        order("tea");
        regainAccess();

        assertEquals(Optional.of("tea"), orderIn(office()).read(OpLastWriterWinsRegister::value));
        assertEquals(timeOfOrder(office()), timeOfOrder(space()));
    }

    @Test
    void anOperationDoesNotFollowRevokedWorkThatWasDiscarded() {
        beginWith(space -> space.flag("started").enable());
        ann.cable().skew = Duration.ofDays(400);
        order("water");
        loseAccess();
        space().sync().setAside().forEach(SetAsideWork::discard);
        order("tea");
        regainAccess();

        assertTrue(timeOfOrder(office()).millis()
                < System.currentTimeMillis() + Duration.ofDays(1).toMillis());
    }

    @Test
    void anOperationDoesNotFollowRevokedWorkWhoseDateNoServerAccepts() {
        beginWith(space -> space.flag("started").enable());
        ann.cable().skew = Duration.ofDays(20 * 365);
        order("water");
        loseAccess();
        order("tea");
        space().sync().setAside().forEach(SetAsideWork::discard);
        regainAccess();

        assertEquals(Optional.of("tea"), orderIn(office()).read(OpLastWriterWinsRegister::value));
    }

    private static ReplicatedOperations<OpLastWriterWinsRegister<String>, OpLastWriterWinsRegister.Operation<String>, ?>
            orderIn(Space space) {
        return space.operations("order", OpLastWriterWinsRegister.<String>type());
    }

    private static HybridTimestamp timeOfOrder(Space space) {
        return orderIn(space).read(OpLastWriterWinsRegister::time).orElseThrow();
    }

    private void order(String drink) {
        orderIn(space()).update(it -> it.assign(drink));
    }

    private void regainAccess() {
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();
        until(() -> setAside().isEmpty());
        ann.synced(SPACE);
    }

    @Test
    void revokedWorkThatIsHeldBackOnItsReturnRemovesNoLaterWrite() {
        beginWith(space -> space.flag("started").enable());
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.multiValueRegister("drink").assign("water");
            tx.multiValueRegister("food").assign("bread");
        });
        loseAccess();
        space().multiValueRegister("drink").assign("tea");
        space().multiValueRegister("food").assign("cake");
        withAPrice(tx -> {
            tx.multiValueRegister("drink").assign("wine");
            tx.multiValueRegister("food").delete();
        });
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();
        sendToALargerServer();

        assertEquals(
                Set.of("water", "tea"),
                Set.copyOf(office().multiValueRegister("drink").values()));
        assertEquals(
                Set.of("bread", "cake"),
                Set.copyOf(office().multiValueRegister("food").values()));
    }

    @Test
    void workThatIsRevokedTwiceRemovesNoLaterWriteInThePlaceOfARefusedOne() {
        beginWith(space -> space.flag("started").enable());
        space().multiValueRegister("drink").assign("water");
        loseAccess();
        space().multiValueRegister("drink").assign("tea");
        withAPrice(tx -> tx.multiValueRegister("drink").assign("wine"));
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        takeAStepWithoutUpload();
        assertEquals(List.of(), setAside());
        loseAccess();
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();
        ann.synced(SPACE);

        assertEquals(
                Set.of("water", "tea"),
                Set.copyOf(office().multiValueRegister("drink").values()));
    }

    /* The wine is held back too, so the rule sees it only after the snapshot. */
    @Test
    void revokedWorkRemovesNoLaterWriteAfterASnapshot() {
        beginWith(space -> space.flag("started").enable());
        space().update(tx -> {
            tx.list("photos").add(LARGE);
            tx.multiValueRegister("drink").assign("water");
        });
        loseAccess();
        space().multiValueRegister("drink").assign("tea");
        withAPrice(tx -> {
            tx.register("cover").assign(LARGE);
            tx.multiValueRegister("drink").assign("wine");
        });
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();
        sendEnoughForASnapshot();
        sendToALargerServer();

        assertEquals(
                Set.of("water", "tea"),
                Set.copyOf(office().multiValueRegister("drink").values()));
    }

    @Test
    void revokedWorkThatIsRefusedLastHidesNoNewerRefusedValue() {
        beginWith(space -> space.flag("started").enable());
        withAPrice(tx -> tx.list("photos").add(LARGE));
        loseAccess();
        space().register("price").assign(2);
        restart();
        devices.access.put("ann " + SPACE, Access.WRITE);
        send();
        sendToALargerServer();

        assertEquals(
                List.of(Optional.of(2), Optional.of(1)),
                space().sync().setAside().stream()
                        .map(work -> work.read().register("price").value())
                        .toList());
    }

    private void loseAccess() {
        devices.access.put("ann " + SPACE, Access.NONE);
        server.endpoint().accessChanged(SPACE);
        ann.goOnline();
        until(() -> !setAside().isEmpty() && space().plainValue("started").isEmpty());
    }

    /* The values alone outweigh any earlier snapshot. The number of rows in the log depends on the speed of the machine. */
    private void sendEnoughForASnapshot() {
        long before = positionOfSnapshot();
        ann.goOffline(SPACE);
        for (int key = 0; key < 500; key++) {
            space().map("readings").put(key, "x".repeat(1_000));
        }
        send();
        until(() -> positionOfSnapshot() > before);
    }

    private long positionOfSnapshot() {
        Store.Snapshot snapshot = file.read(SPACE, 0).snapshot();
        return snapshot == null ? 0 : snapshot.position();
    }

    @Test
    void changesThatAreDatedInTheFutureAreRefusedOneByOne() {
        beginWith(space -> space.map("prices").put("tea", 2));
        ann.cable().skew = Duration.ofDays(400);
        space().map("prices").put("milk", 1);
        withAPrice(tx -> tx.map("prices").put("tea", 0));
        space().map("prices").put("photo", LARGE);
        space().map("prices").put("milk", 3);
        send();

        assertEquals(Map.of("tea", 2, "milk", 3), office().map("prices").snapshot());
        sendToALargerServer();
        assertEquals(
                Map.of("tea", 2, "milk", 3, "photo", LARGE),
                office().map("prices").snapshot());
        assertEquals(List.of(Set.of("price", "prices")), setAside());
    }
}
