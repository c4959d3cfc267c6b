// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.op.OpCausalLog;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A change has one true outcome also where a rule meets initial content, a held-back value, a later edit or a sign-in. */
final class OutcomesTest {

    record Invoice(String subject, long total) {}

    record Room(String id, String name, String remark) {}

    record House(@MergeById("id") List<Room> rooms) {}

    record Photo(
            String id, String pixels, @MergeAs(Kind.TEXT) String caption) {}

    private static final String SPACE = "s";
    private static final UploadRule<String> FIXED_TOTAL = UploadRule.readOnly("invoice", Invoice.class, "total");

    private final Devices devices = new Devices();
    private final MemoryStore file = new MemoryStore();
    private Server server;
    private Device ann;

    @AfterEach
    void close() {
        devices.close();
    }

    private void serve(UploadRule<String> rule) {
        server = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.maxMessageBytes(64 << 10).rule(rule));
    }

    private static UploadRule<String> refusing(Predicate<ReplicaObjects> isWrong) {
        return (user, upload) -> isWrong.test(upload.after()) ? Verdict.refuse("it is wrong") : Verdict.accept();
    }

    private Space office() {
        return server.space(SPACE);
    }

    private Space startOffline() {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        ann = devices.device(() -> "ann", cable, file);
        return ann.space(SPACE);
    }

    private Space downloadAndGoOffline() {
        ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        Space space = ann.synced(SPACE);
        ann.goOffline(SPACE);
        return space;
    }

    /** Returns the only piece of work that is set aside. */
    private static ReplicaObjects work(Space space) {
        List<SetAsideWork> all = space.sync().setAside();
        assertEquals(1, all.size(), all::toString);
        return all.get(0).read();
    }

    private static void assertRefused(CompletableFuture<Void> answer) {
        CompletionException failure = assertThrows(CompletionException.class, () -> done(answer));
        assertEquals(
                SyncReason.Kind.RULE,
                assertInstanceOf(SyncException.class, failure.getCause())
                        .reason()
                        .kind());
    }

    /** Waits until the device has an answer for all its changes, whichever that is. */
    private static void settle(Space space) {
        until(space.sync().synced()::isDone);
    }

    @Test
    void resetAfterARefusedReset_isSetAsideAndAllAmountsStay() {
        serve(refusing(objects -> objects.set("marks").contains("wrong")));
        stored(office(), () -> office().counterMap("stock").increment("nails", 7));
        Space space = downloadAndGoOffline();
        stored(office(), () -> office().counterMap("stock").increment("nails", 3));
        var refused = space.sync()
                .confirm(() -> space.update(all -> {
                    all.counterMap("stock").remove("nails");
                    all.set("marks").add("wrong");
                }));
        space.counterMap("stock").increment("nails", 1);
        var reset = space.sync().confirm(() -> space.counterMap("stock").remove("nails"));
        ann.goOnline();

        assertRefused(refused);
        assertRefused(reset);
        settle(space);
        assertEquals(11, office().counterMap("stock").get("nails"));
    }

    @Test
    void correctionOfOneFieldOfARefusedSave_isStored() {
        serve(FIXED_TOTAL);
        stored(office(), () -> office().document("invoice").write(new Invoice("Paint", 250)));
        Space space = downloadAndGoOffline();
        var invoice = space.document("invoice");
        var save = space.sync().confirm(() -> invoice.write(new Invoice("Piant and brushes", 5)));
        var correction =
                space.sync().confirm(() -> invoice.update(it -> it.at("subject").assign("Paint and brushes")));
        ann.goOnline();

        assertRefused(save);
        done(correction);
        Invoice expected = new Invoice("Paint and brushes", 250);
        assertEquals(expected, office().document("invoice").read(Invoice.class));
        assertEquals(expected, ann.synced(SPACE).document("invoice").read(Invoice.class));
    }

    @Test
    void correctionWhileTheRuleChecksTheWrongValue_isStored() {
        CompletableFuture<Void> isAsked = new CompletableFuture<>();
        CompletableFuture<Void> isCorrected = new CompletableFuture<>();
        serve(refusing(after -> {
            isAsked.complete(null);
            done(isCorrected);
            return after.<String, Integer>map("stock").get("nails").orElse(0) < 0;
        }));
        Space space = devices.device("ann", server).synced(SPACE);
        var mistake = space.sync().confirm(() -> space.map("stock").put("nails", -40));
        done(isAsked);
        var correction = space.sync().confirm(() -> space.map("stock").put("nails", 40));
        isCorrected.complete(null);

        assertRefused(mistake);
        done(correction);
        assertEquals(Map.of("nails", 40), office().map("stock").snapshot());
        assertEquals(Map.of("nails", -40), work(space).map("stock").snapshot());
    }

    @Test
    void refusedChangeOfOtherInitialContent_failsItsConfirm() {
        serve(refusing(after -> after.map("options").get("plan").isPresent()));
        stored(office(), () -> office().initialize(all -> all.map("options").put("units", "metres")));
        Space space = startOffline();
        space.initialize(all -> all.map("options").put("units", "feet"));
        var answer = space.sync().confirm(() -> space.map("options").put("plan", "premium"));
        ann.goOnline();

        assertRefused(answer);
        assertEquals(Map.of("units", "metres"), office().map("options").snapshot());
        assertEquals(Map.of("units", "metres"), ann.synced(SPACE).map("options").snapshot());
        assertEquals(Map.of("plan", "premium"), work(space).map("options").snapshot());
    }

    @Test
    void resetOfOtherInitialContent_keepsWhatOthersHaveCounted() {
        serve(refusing(after -> false));
        stored(office(), () -> office().initialize(all -> all.counter("stock").increment(10)));
        stored(office(), () -> office().counter("stock").increment(3));
        Space space = startOffline();
        space.initialize(all -> all.counter("stock").increment(20));
        space.counter("stock").reset();
        ann.goOnline();

        assertEquals(3, ann.synced(SPACE).counter("stock").value());
    }

    @Test
    void refusedOperationsAfterUnsentOnes_areReadable() {
        serve((user, upload) -> upload.names().contains("price") ? Verdict.refuse("no") : Verdict.accept());
        Space space = startOffline();
        space.operations("text", OpText.type()).update(text -> text.insert(0, "kept"));
        space.operations("log", OpCausalLog.type()).update(log -> log.append("kept"));
        space.update(tx -> {
            tx.operations("text", OpText.type()).update(text -> text.insert(4, "refused"));
            tx.operations("log", OpCausalLog.type()).update(log -> log.append("refused"));
            tx.register("price").assign(1);
        });
        ann.goOnline();
        settle(space);

        assertEquals("refused", work(space).operations("text", OpText.type()).read(OpText::value));
        assertEquals(
                List.of("refused"),
                work(space).operations("log", OpCausalLog.type()).read(OpCausalLog::value));
    }

    @Test
    void otherInitialContentOfAProtectedDocument_givesWayAndBlocksNothing() {
        serve(FIXED_TOTAL);
        Invoice served = new Invoice("Paint", 250);
        stored(
                office(),
                () -> office().initialize(all -> all.document("invoice").write(served)));
        Space space = startOffline();
        space.initialize(all -> all.document("invoice").write(new Invoice("Untitled", 250)));
        ann.goOnline();
        settle(space);

        done(space.sync().confirm(() -> space.set("colours").add("ochre")));
        assertEquals(Set.of("ochre"), office().set("colours").snapshot());
        assertEquals(served, ann.synced(SPACE).document("invoice").read(Invoice.class));
        assertEquals(List.of(), space.sync().setAside());
    }

    @Test
    void editOfARefusedItem_isSetAsideWithIt() {
        serve(refusing(after -> after.document("house").read(House.class).rooms().stream()
                .anyMatch(room -> "Vault".equals(room.name()))));
        Space space = downloadAndGoOffline();
        var house = space.document("house");
        house.update(it -> it.at("rooms").records(Room.class, "id").add(new Room("r1", "Vault", null)));
        var answer = space.sync()
                .confirm(() -> house.update(it -> it.at("rooms")
                        .records(Room.class, "id")
                        .update("r1", room -> new Room(room.id(), room.name(), "damp walls"))));
        ann.goOnline();

        assertRefused(answer);
        settle(space);
        assertEquals(List.of(), office().document("house").read(House.class).rooms());
        List<String> remarks = space.sync().setAside().stream()
                .flatMap(work -> work.read().document("house").read(House.class).rooms().stream())
                .map(Room::remark)
                .filter(Objects::nonNull)
                .toList();
        assertEquals(List.of("damp walls"), remarks);
    }

    @Test
    void editOfAHeldBackItemAfterAFailedUpload_blocksNoOtherChange() {
        AtomicBoolean isRuleDown = new AtomicBoolean(true);
        serve(refusing(after -> {
            if (isRuleDown.get()) {
                throw new IllegalStateException("the rule cannot reach its database");
            }
            return false;
        }));
        Space space = startOffline();
        var album = space.document("album");
        space.counter("views").increment();
        album.update(it -> it.at("photos").records(Photo.class, "id").add(new Photo("p1", "x".repeat(100_000), "")));
        ann.goOnline();
        until(() -> space.sync().report().hasReason(SyncReason.Kind.RULE));
        ann.goOffline(SPACE);
        album.update(it -> it.at("photos")
                .records(Photo.class, "id")
                .update("p1", photo -> new Photo("p1", photo.pixels(), "dawn")));
        isRuleDown.set(false);
        ann.goOnline();

        done(space.sync().confirm(() -> space.counter("views").increment()));
        ann.spaces().close();
        Space restarted = startOffline();
        ann.goOnline();
        done(restarted.sync().confirm(() -> restarted.counter("views").increment()));
        assertEquals(3, office().counter("views").value());
    }

    @Test
    void textThatIsTypedAfterARefusedTransaction_isStoredAndTheRefusedTextIsReadable() {
        serve(refusing(after -> after.flag("signed").isEnabled()));
        Space space = downloadAndGoOffline();
        space.update(all -> {
            all.text("minutes").append("red ");
            all.counter("revisions").increment();
            all.flag("signed").enable();
        });
        space.text("minutes").append("green ");
        space.update(all -> {
            all.text("minutes").append("blue ");
            all.counter("revisions").increment();
        });
        ann.goOnline();
        settle(space);

        assertEquals("green blue ", office().text("minutes").toString());
        assertEquals(1, office().counter("revisions").value());
        assertEquals("red ", work(space).text("minutes").toString());
    }

    @Test
    void refusedTextOnBothSidesOfStoredText_isReadable() {
        serve(refusing(after -> after.flag("signed").isEnabled()));
        Space space = downloadAndGoOffline();
        for (String word : List.of("red ", "green ", "blue ")) {
            space.update(all -> {
                all.text("minutes").append(word);
                if (!word.equals("green ")) {
                    all.flag("signed").enable();
                }
            });
        }
        ann.goOnline();
        settle(space);

        assertEquals("green ", office().text("minutes").toString());
        List<String> aside = space.sync().setAside().stream()
                .flatMap(
                        work -> Stream.of(work.read().text("minutes").toString().split(" ")))
                .sorted()
                .toList();
        assertEquals(List.of("blue", "red"), aside);
    }

    @Test
    void afterASignInWithForgetAfter_theRuleSeesOnlyTheUsersObjects() {
        UnaryOperator<SpacesBuilder> forgetting = settings -> settings.forgetAfter(Duration.ofDays(30));
        try (Spaces alone = forgetting.apply(Spaces.builder("ann")).store(file).open()) {
            Space space = alone.space(SPACE);
            stored(space, () -> {
                space.set("tools").addAll(List.of("saw", "drill"));
                space.set("tools").remove("drill");
            });
            stored(space, new Stepped(alone)::maintain);
        }
        Set<String> names = ConcurrentHashMap.newKeySet();
        server = devices.server(
                new MemoryStore(),
                forgetting,
                endpoint -> endpoint.rule((user, upload) -> {
                    names.addAll(upload.names());
                    return Verdict.accept();
                }));
        try (Spaces app = forgetting
                .apply(Spaces.builder("ann"))
                .store(file)
                .server(new Cable(server.endpoint()), () -> "ann")
                .open()) {
            done(app.space(SPACE).sync().synced());
        }

        assertEquals(Set.of("tools"), names);
        assertEquals(Set.of("saw"), office().set("tools").snapshot());
    }
}
