// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A rule judges only what the user did, a refusal takes only what it has to, and the user can read what it has taken. */
@Tag("slow")
final class JudgedWorkTest {
    record Offer(String title, long price) {}

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private volatile UploadRule<String> rule = (user, upload) -> Verdict.accept();
    private final Server server = serverOf(database);
    private final Space office = server.space("s");

    private Server serverOf(Store store) {
        return devices.server(
                store,
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) -> rule.check(user, upload))
                        .rule(UploadRule.readOnly("offer", Offer.class, "price")));
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private Device offlineDevice() {
        Processes.done(office.confirm(() -> {}));
        Device device = devices.device("ann", server);
        device.synced("s");
        device.goOffline("s");
        return device;
    }

    private static List<SetAsideWork> workAfterSync(Device device) {
        device.goOnline();
        return device.synced("s").sync().setAside();
    }

    private static Verdict refuseIf(boolean isWrong) {
        return isWrong ? Verdict.refuse("wrong") : Verdict.accept();
    }

    @Test
    void writesOfTheServerDuringEachCheckAreNotBlamedOnTheClient() {
        office.document("offer").write(new Offer("wall", 1));
        office.pnCounter("visits").increment();
        Device ann = offlineDevice();
        rule = (user, upload) -> {
            long debit = upload.after().counter("debit").value();
            int receipts = upload.namesBefore("receipt").size();
            office.update(tx -> {
                tx.counter("debit").increment();
                tx.counter("credit").increment();
                tx.pnCounter("visits").increment(10);
                tx.flag("receipt" + debit).enable();
                tx.document("offer").update(it -> it.at("price").assign(debit + 2));
            });
            return refuseIf(upload.after().counter("credit").value() != debit
                    || upload.namesAfter("receipt").size() != receipts
                    || upload.after().pnCounter("visits").value()
                            != upload.before().pnCounter("visits").value() + 1);
        };
        ann.space("s").update(tx -> {
            tx.pnCounter("visits").increment();
            tx.document("offer").update(it -> it.at("title").assign("fence"));
        });

        assertEquals(List.of(), workAfterSync(ann));
        assertEquals("fence", office.document("offer").read(Offer.class).title());
    }

    @Test
    void aCountIsJudgedWithItsTrueTotalAfterACorrectionAndARefusal() {
        rule = (user, upload) -> refuseIf(
                !Set.of(0L, 1L, 3L).contains(upload.after().counter("n").value()));
        Device ann = offlineDevice();
        var counter = ann.space("s").counter("n");
        counter.increment(50);
        counter.reset();
        List.of(1, 70, 2).forEach(counter::increment);

        assertEquals(70, workAfterSync(ann).get(0).read().counter("n").value());
        assertEquals(3, office.counter("n").value());
    }

    @Test
    void aSlowServerDoesNotStoreWhatAnotherHasRefused() {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> answered = new CompletableFuture<>();
        rule = (user, upload) -> {
            boolean isFirst = asked.complete(null);
            if (isFirst) {
                answered.join();
            }
            return refuseIf(!isFirst);
        };
        Device ann = devices.device("ann", server);
        ann.synced("s").counter("litres").increment(3);
        Processes.done(asked);
        ann.spaces().close();
        Device again = devices.device(() -> "ann", new Cable(serverOf(database).endpoint()), ann.store());
        assertEquals(1, again.synced("s").sync().setAside().size());

        answered.complete(null);

        Line.until(() -> server.endpoint().refusals().get(SyncReason.Kind.SERVER_CANNOT_STORE) == 1);
        assertEquals(0, office.counter("litres").value());
    }

    @Test
    @Tag("long")
    void piecesAreInTheOrderOfTheirMakingAlsoBeyondTheRefusalsOfOlderReleases() {
        rule = (user, upload) ->
                Verdict.refuse("not " + upload.names().iterator().next());
        Device ann = offlineDevice();
        List<String> names = IntStream.range(0, 300)
                .mapToObj(index -> "field " + index % 290)
                .toList();
        names.forEach(name -> List.of("o", "k").forEach(ann.space("s").text(name)::append));

        List<SetAsideWork> pieces = workAfterSync(ann);

        assertEquals(
                names.stream().map(Set::of).toList(),
                pieces.stream().map(SetAsideWork::objects).toList());
        assertEquals("ok", pieces.get(299).read().text("field 9").toString());
        assertEquals(1, server.endpoint().refusals().get(SyncReason.Kind.RULE));
    }

    @Test
    @Tag("long")
    void typingThatFillsSeveralPartsIsOnePieceAfterTwoRefusals() {
        rule = (user, upload) -> refuseIf(upload.names().contains("letter"));
        Device ann = offlineDevice();
        var letter = ann.space("s").text("letter");
        for (int key = 0; key < 3_000; key++) {
            letter.append(String.valueOf(key % 10));
            ann.space("s").counter("keys").increment();
        }
        letter.delete(3, 8);
        letter.insert(1, "corrected");
        String typed = letter.toString();

        assertEquals(
                List.of(typed),
                workAfterSync(ann).stream()
                        .map(work -> work.read().text("letter").toString())
                        .toList());
        assertEquals(3_000, office.counter("keys").value());
        assertEquals(2, server.endpoint().refusals().get(SyncReason.Kind.RULE));
    }

    @Test
    void workShowsTheEditedNodesOfATreeAndOnlyTheIdsOfTheirParents() {
        var type = MovableTree.<String, String>type();
        List.of("a", "b", "c", "d")
                .forEach(id -> office.operations("tree", type).update(it -> it.addTop(id, "of the office")));
        rule = (user, upload) -> refuseIf(true);
        Device ann = offlineDevice();
        var tree = ann.space("s").operations("tree", type);
        tree.update(it -> it.add("x", "a", "added"));
        tree.update(it -> it.rename("b", "renamed"));
        tree.update(it -> it.move("c", "x"));

        List<String> nodes = workAfterSync(ann)
                .get(0)
                .read()
                .operations("tree", type)
                .read(it -> it.value().stream()
                        .map(node -> node.parent().orElse("") + "/" + node.id() + ":"
                                + node.name().orElse(""))
                        .toList());

        assertEquals(List.of("/a:", "a/x:added", "x/c:", "/b:renamed"), nodes);
    }

    @Test
    void whatADeviceBringsBackIsJudgedApartFromItsQueue() {
        Processes.done(office.confirm(() -> office.document("offer 1").write(new Offer("wall", 5))));
        Store backup = Devices.backup(database);
        office.document("offer 1").delete();
        office.document("offer 2").write(new Offer("gate", 6));
        for (int photo = 0; photo < 4; photo++) {
            office.map("photos").put(photo, "x".repeat(30_000));
        }
        for (int messageBytes : new int[] {1 << 20, 64 << 10}) {
            Device ann = offlineDevice();
            ann.space("s").document("offer 2").write(new Offer("gate", 1));
            var valid = ann.space("s")
                    .sync()
                    .confirm(() -> ann.space("s")
                            .document("offer 2")
                            .update(it -> it.at("title").assign("door")));
            Server restored = devices.server(
                    Devices.backup(backup),
                    settings -> settings,
                    endpoint -> endpoint.maxMessageBytes(messageBytes)
                            .rule(UploadRule.readOnly("offer", Offer.class, "price")));
            ann.cable().leadTo(restored.endpoint());

            assertEquals(
                    List.of(Set.of("offer 2")),
                    workAfterSync(ann).stream().map(SetAsideWork::objects).toList());
            Processes.done(valid);
            for (Space each : List.of(restored.space("s"), ann.space("s"))) {
                assertEquals(List.of("offer 2", "photos"), each.names("", "", 9));
                assertEquals(new Offer("door", 6), each.document("offer 2").read(Offer.class));
            }
        }
    }

    @Test
    void removalsOfManyTypesSkipTheRuleInTheLaterPartsOfWhatADeviceBringsBack() {
        Processes.stored(office, () -> fill("0"));
        Store backup = Devices.backup(database);
        for (int tree = 0; tree < 6; tree++) { // these follow the lost events, and fill several parts
            office.operations("a tree " + tree, MovableTree.<String, String>type())
                    .update(it -> it.addTop("top", "x".repeat(25_000)));
        }
        fill("1");
        for (String name : List.of("0", "1")) {
            office.text("text" + name).delete(1, 2);
            office.richText("rich" + name).delete(1, 2);
            office.counter("count" + name).reset();
            office.movableList("list" + name).remove(0);
            office.map("map" + name).remove("key");
            office.document("document" + name).delete();
        }
        Device ann = offlineDevice();
        Server restored = devices.server(
                backup,
                settings -> settings,
                endpoint -> endpoint.maxMessageBytes(64 << 10).rule((user, upload) -> refuseIf(true)));
        ann.cable().leadTo(restored.endpoint());

        assertEquals(List.of(), workAfterSync(ann));
        List<String> objects = office.names("", "", 99);
        assertEquals(objects, restored.space("s").names("", "", 99));
        objects.forEach(name ->
                assertEquals(office.plainValue(name), restored.space("s").plainValue(name)));
    }

    private void fill(String name) {
        office.text("text" + name).append("letters");
        office.richText("rich" + name).insert(0, "letters");
        office.counter("count" + name).increment(3);
        office.movableList("list" + name).add("item");
        office.map("map" + name).put("key", 1);
        office.document("document" + name).write(new Offer("wall", 5));
    }

    @Test
    void defaultsThatADeviceHasGivenUpAreNotBroughtBack() {
        Store backup = Devices.backup(database);
        rule = (user, upload) -> refuseIf(upload.after().set("tools").contains("forbidden"));
        Device ann =
                signedInAfter(space -> space.initialize(tx -> tx.set("tools").add("forbidden")));
        ann.goOnline();
        Line.until(() -> server.endpoint().refusals().get(SyncReason.Kind.RULE) >= 2);
        ann.goOffline("s");
        office.initialize(tx -> tx.set("tools").add("brush"));
        Processes.done(office.confirm(() -> {}));
        ann.goOnline();
        assertEquals(Set.of("brush"), ann.synced("s").set("tools").snapshot());
        Processes.done(office.confirm(() -> office.set("tools").add("tape")));
        ann.synced("s");
        ann.goOffline("s");
        Server restored = serverOf(backup);
        rule = (user, upload) -> refuseIf(upload.before().set("tools").contains("forbidden"));
        ann.cable().leadTo(restored.endpoint());

        assertEquals(List.of(), workAfterSync(ann));
        assertEquals(Set.of("brush", "tape"), restored.space("s").set("tools").snapshot());
    }

    @Test
    void aRefusalOfDefaultsCostsNothingIfItComesWithTheContentOfTheServer() {
        CompletableFuture<Void> asked = new CompletableFuture<>();
        CompletableFuture<Void> written = new CompletableFuture<>();
        rule = (user, upload) -> {
            asked.complete(null);
            written.join();
            return refuseIf(upload.after().set("tools").contains("forbidden"));
        };
        Device ann = offlineDevice();
        Space space = ann.space("s");
        space.initialize(tx -> tx.set("tools").add("forbidden"));
        var valid = space.sync().confirm(() -> space.set("tools").add("tape"));
        ann.goOnline();
        Processes.done(asked);
        office.initialize(tx -> tx.set("tools").add("brush"));
        written.complete(null);

        Processes.done(valid);
        assertEquals(List.of(), space.sync().setAside());
        assertEquals(Set.of("brush", "tape"), office.set("tools").snapshot());
    }

    @Test
    void changesInAStateWithRefusedDefaultsAreSetAsideAndLaterOnesAreHeldBack() {
        rule = (user, upload) -> refuseIf(upload.after().set("tools").contains("forbidden"));
        Device ann = signedInAfter(space -> {
            space.initialize(tx -> tx.set("tools").add("forbidden"));
            space.set("tools").add("tape");
            space.set("notes").add("call");
        });
        Space space = ann.space("s");
        ann.goOnline();
        Line.until(() -> office.set("notes").contains("call"));
        space.set("tools").add("glue");
        Processes.done(space.sync().confirm(() -> space.set("notes").add("write")));
        office.initialize(tx -> tx.set("tools").add("brush"));
        Line.until(() -> space.sync().status().state() == SyncStatus.State.STORED);

        assertEquals(Set.of("brush", "glue"), office.set("tools").snapshot());
        List<SetAsideWork> pieces = space.sync().setAside();
        assertEquals(1, pieces.size());
        assertTrue(pieces.get(0).read().set("tools").contains("tape"));
    }

    private Device signedInAfter(Consumer<Space> use) {
        MemoryStore file = new MemoryStore();
        try (Spaces alone = Spaces.builder("ann").store(file).open()) {
            use.accept(alone.space("s"));
            alone.space("s")
                    .register("photo")
                    .assign(new Random(1).ints(9_000).boxed().toList());
            Line.until(() -> file.read("s", 0).snapshot() != null);
        }
        return offlineOn(file);
    }

    private Device offlineOn(Store file) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> "ann", cable, file);
    }

    @Test
    void aRefusalOfAStateTakesOnlyTheObjectsOfItsTransactions() {
        office.counter("made").increment(40);
        rule = (user, upload) -> refuseIf(upload.after().counter("debit").value()
                != upload.after().counter("credit").value());
        Device ann = signedInAfter(space -> {
            space.initialize(tx -> tx.document("offer").write(new Offer("untitled", 0)));
            space.update(tx -> {
                tx.document("offer").write(new Offer("wall", 5));
                tx.counter("made").increment();
            });
            space.update(tx -> {
                tx.counter("debit").increment();
                tx.counter("credit").increment();
            });
            IntStream.range(0, 50).forEach(space.set("notes")::add);
        });
        Space space = ann.space("s");
        var valid = space.sync().confirm(() -> space.set("notes").add(50));
        var linked = space.sync().confirm(() -> space.counter("made").increment(2));
        Processes.done(space.confirm(() -> {}));
        Device other = offlineOn(ann.store());
        assertEquals(3, other.space("s").counter("made").value());

        List<SetAsideWork> pieces = workAfterSync(ann);

        Processes.done(valid);
        assertThrows(CompletionException.class, linked::join);
        assertEquals(
                List.of(Set.of("offer", "made")),
                pieces.stream().map(SetAsideWork::objects).toList());
        assertEquals(3, pieces.get(0).read().counter("made").value());
        assertEquals(
                new Offer("wall", 5), pieces.get(0).read().document("offer").read(Offer.class));
        Line.until(() -> other.space("s").counter("made").value() == 40);
        for (Space each : List.of(office, space, offlineOn(ann.store()).space("s"))) {
            assertEquals(new Offer("untitled", 0), each.document("offer").read(Offer.class));
            assertEquals(40, each.counter("made").value());
            assertEquals(1, each.counter("debit").value());
            assertEquals(51, each.set("notes").size());
        }
    }

    @Test
    void aRefusalBesideATransactionThatExceedsAMessageLetsThatTransactionGoUp() {
        Server narrow = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint ->
                        endpoint.maxMessageBytes(64 << 10).rule(UploadRule.readOnly("offer", Offer.class, "price")));
        for (boolean isRefusalFirst : List.of(true, false)) {
            String name = "first " + isRefusalFirst;
            Device ann = devices.device("ann", narrow);
            Space space = ann.synced(name);
            ann.goOffline(name);
            space.document("offer").write(new Offer("wall", isRefusalFirst ? 5 : 0));
            space.update(tx ->
                    IntStream.range(0, 30).forEach(key -> tx.map("rows").put(key, key + "x".repeat(5_000))));
            space.document("offer").write(new Offer("wall", 5));
            ann.goOnline();

            assertEquals(
                    List.of(Set.of("offer")),
                    ann.synced(name).sync().setAside().stream()
                            .map(SetAsideWork::objects)
                            .toList());
            assertEquals(30, narrow.space(name).map("rows").size());
            assertEquals(narrow.space(name).plainValue("offer"), space.plainValue("offer"));
        }
    }
}
