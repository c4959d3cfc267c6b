// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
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
    void anOwnRuleRefusesAnInvalidWriteThatLosesAndAcceptsAValidOne() {
        rule = (user, upload) -> refuseIf(upload.after().map("stock").snapshot().containsValue(-1));
        Device ann = offlineDevice();
        ann.space("s").map("stock").put("nails", -1);
        ann.space("s").map("stock").put("screws", 2);
        long written = System.currentTimeMillis();
        Line.until(() -> System.currentTimeMillis() > written + 1);
        office.map("stock").putAll(Map.of("nails", 5, "screws", 6));

        assertEquals(
                Map.of("nails", -1),
                workAfterSync(ann).get(0).read().map("stock").snapshot());
        assertEquals(Map.of("nails", 5, "screws", 6), office.map("stock").snapshot());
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
}
