// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Consumer;
import org.crdt4j.crdt.SetChange;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.ObjectChange;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the rule of an endpoint sees, and what becomes of the changes that it refuses. */
final class UploadRuleTest {

    @MergeAs(Kind.DOCUMENT)
    record Customer(String name, int discount) {}

    record Job(String title, long price, @MergeAs(Kind.TEXT) String notes, Customer customer) {}

    private static final Job ROOF = new Job("roof", 100, "", new Customer("Cy", 0));

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private volatile UploadRule<String> extra = (user, upload) ->
            upload.changes().toString().contains("secret") ? Verdict.refuse("no secrets") : Verdict.accept();
    private final Server server = serverOf(database);
    private final Device ann = devices.device("ann", server);
    private final Device bob = devices.device("bob", server);
    private final List<ObjectChange<?>> heard = new CopyOnWriteArrayList<>();

    private Server serverOf(Store store) {
        return devices.server(
                store,
                settings -> settings,
                endpoint -> endpoint.rule(UploadRule.documents("job/", Job.class))
                        .rule(UploadRule.readOnly("job/", Job.class, "price", "customer.discount"))
                        .rule((user, upload) -> extra.check(user, upload)));
    }

    @BeforeEach
    void start() {
        Space office = server.space("s");
        Processes.done(office.confirm(() -> office.document("job/1").write(ROOF)));
        office.onChange("", heard::add);
        ann.synced("s");
        bob.synced("s").onChange("", heard::add);
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private static void assign(Space space, String field, Object value) {
        space.document("job/1").update(job -> job.at(field.split("\\.", -1)).assign(value));
    }

    private static Job job(Space space) {
        return space.document("job/1").read(Job.class);
    }

    private static SyncReason refusalOf(Device device, Runnable change) {
        CompletionException failure =
                assertThrows(CompletionException.class, device.space("s").sync().confirm(change)::join);
        return assertInstanceOf(SyncException.class, failure.getCause()).reason();
    }

    private static List<String> reasons(Device device) {
        return device.space("s").sync().setAside().stream()
                .map(work -> work.reason().message())
                .sorted()
                .toList();
    }

    private Device restarted(Device device) {
        device.spaces().close();
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> "ann", cable, device.store());
    }

    private void assertNoSecretLeftTheDevice() {
        bob.synced("s");
        assertFalse(heard.toString().contains("secret"), heard::toString);
        for (Store store : List.of(database, bob.store())) {
            store.read("s", 0)
                    .entries()
                    .forEach(entry ->
                            assertFalse(new String(entry.data(), StandardCharsets.ISO_8859_1).contains("secret")));
        }
    }

    @Test
    void theRuleSeesTheUserTheReportsAndTheSpaceBeforeAndAfter() {
        List<Object> seen = new CopyOnWriteArrayList<>();
        AtomicReference<Upload> kept = new AtomicReference<>();
        extra = (user, upload) -> {
            seen.addAll(List.of(
                    user,
                    upload.space(),
                    upload.changes().get(0).change(),
                    upload.before().set("tags").contains("new"),
                    upload.after().set("tags").contains("new"),
                    upload.after().document("job/1").read(Job.class),
                    upload.namesBefore(""),
                    upload.namesAfter(""),
                    server.space("s").set("tags").contains("new")));
            assertThrows(
                    UnsupportedOperationException.class,
                    () -> upload.after().set("tags").add("more"));
            kept.set(upload);
            return Verdict.accept();
        };
        ann.space("s").set("tags").add("new");
        ann.synced("s");

        assertEquals(
                List.of(
                        "ann",
                        "s",
                        new SetChange<>(Set.of("new"), Set.of()),
                        false,
                        true,
                        ROOF,
                        List.of("job/1"),
                        List.of("job/1", "tags"),
                        false),
                seen);
        assertTrue(bob.synced("s").set("tags").contains("new"));
        assertThrows(
                IllegalStateException.class,
                () -> kept.get().after().set("tags").size());
    }

    @Test
    void theDeviceReturnsToTheValueOfTheServerAndKeepsTheRefusedContent() {
        List<Object> changes = new CopyOnWriteArrayList<>();
        ann.space("s").document("job/1").onChange(changes::add);

        SyncReason reason = refusalOf(ann, () -> assign(ann.space("s"), "price", 1L));

        assertEquals(new SyncReason(SyncReason.Kind.RULE, "clients cannot change 'price' of 'job/1'"), reason);
        assertEquals(ROOF, job(ann.synced("s")));
        ann.await("s", SyncStatus.State.STORED);
        Line.until(() -> changes.size() == 2);
        Device again = restarted(ann);
        assertEquals(ROOF, job(again.space("s")));
        SetAsideWork work = again.space("s").sync().setAside().get(0);
        assertEquals(reason, work.reason());
        assertEquals(1L, work.read().document("job/1").toMap().get("price"));
        assertEquals(List.of(), heard);
    }

    @Test
    void theTwoReadyRulesRefuseOtherClassesOtherTypesAndProtectedComponents() {
        Space space = ann.space("s");
        assertTrue(refusalOf(ann, () -> assign(space, "title", 42)).message().startsWith("'job/1' is not a valid Job"));
        assertEquals(
                "'job/2' must be a document",
                refusalOf(ann, () -> space.pnCounter("job/2").increment()).message());
        assertEquals(
                "clients cannot change 'customer.discount' of 'job/1'",
                refusalOf(ann, () -> assign(space, "customer.discount", 9)).message());
        assertEquals(
                "clients cannot change 'price' of 'job/1'",
                refusalOf(ann, space.document("job/1")::delete).message());
        assign(space, "customer.name", "Di");
        Job free = new Job("door", 0, "", new Customer("Ed", 0));
        space.document("job/2").write(free);
        ann.synced("s");

        assertEquals(new Customer("Di", 0), job(bob.synced("s")).customer());
        assertEquals(free, bob.space("s").document("job/2").read(Job.class));
        assertThrows(IllegalArgumentException.class, () -> UploadRule.readOnly("job/", Job.class, "prize"));
    }

    @Test
    void otherWorkGoesUpAndATransactionStaysWholeAlsoAfterRestarts() {
        ann.goOffline("s");
        assign(ann.space("s"), "customer.discount", 50);
        assign(ann.space("s"), "customer.name", "Di");
        ann.space("s").update(tx -> {
            tx.counter("visits").increment();
            tx.set("tags").add("secret");
        });
        Device again = restarted(ann);
        Space space = again.space("s");
        space.set("tags").add("fine");
        space.list("steps").add("secret step");
        space.list("steps").add("next step");
        for (int index = 0; index < 1_000; index++) { // enough for a snapshot
            space.map("readings").put(index, index);
        }
        CompletableFuture<Void> title = space.sync().confirm(() -> assign(space, "title", "gutter"));
        again.goOnline();
        Processes.done(title);

        again.synced("s");
        assertEquals(
                List.of(Set.of("job/1"), Set.of("visits", "tags", "steps")),
                space.sync().setAside().stream().map(SetAsideWork::objects).toList());
        for (Space each :
                List.of(server.space("s"), bob.synced("s"), restarted(again).space("s"))) {
            assertEquals(new Job("gutter", 100, "", new Customer("Di", 0)), job(each));
            assertEquals(0, each.counter("visits").value());
            assertEquals(Set.of("fine"), each.set("tags").elements());
            assertEquals(List.of("next step"), each.list("steps").elements());
            assertEquals(1_000, each.map("readings").size());
        }
        assertNoSecretLeftTheDevice();
    }

    @Test
    void contentThatIsOverwrittenInsideAnUploadReachesNoOtherReplica() {
        ann.goOffline("s");
        assign(ann.space("s"), "title", "secret");
        ann.space("s").text("text").append("a secret");
        Device again = restarted(ann);
        assign(again.space("s"), "title", "open");
        again.space("s").text("text").delete(1, 8);
        again.goOnline();
        again.synced("s");

        assertEquals("open", job(bob.synced("s")).title());
        assertEquals("a", bob.space("s").text("text").toString());
        assertEquals(List.of(), reasons(again));
        assertNoSecretLeftTheDevice();
    }

    @Test
    void aCorrectedValueIsTakenBesideARefusedOne() {
        ann.goOffline("s");
        assign(ann.space("s"), "title", "secret");
        assign(ann.space("s"), "price", 1L);
        assign(ann.space("s"), "title", "open");
        ann.goOnline();
        ann.synced("s");

        assertEquals(new Job("open", 100, "", ROOF.customer()), job(bob.synced("s")));
        assertEquals(List.of("clients cannot change 'price' of 'job/1'"), reasons(ann));
        assertNoSecretLeftTheDevice();
    }

    @Test
    void aRefusedWriteDoesNotOverruleAnEarlierConcurrentOne() {
        bob.goOffline("s");
        assign(bob.space("s"), "title", "of Bob");
        refusalOf(ann, () -> assign(ann.space("s"), "title", "secret"));
        ann.synced("s");
        bob.goOnline();
        bob.synced("s");
        assertEquals("of Bob", job(ann.synced("s")).title());
    }

    @Test
    void aWriteOfAProtectedComponentIsRefusedAlthoughALaterOneOverrulesIt() {
        ann.goOffline("s");
        assign(ann.space("s"), "price", 666L);
        long written = System.currentTimeMillis();
        Line.until(() -> System.currentTimeMillis() > written + 1);
        assign(server.space("s"), "price", 300L);
        ann.goOnline();

        assertEquals(300, job(ann.synced("s")).price());
        assertEquals(List.of("clients cannot change 'price' of 'job/1'"), reasons(ann));
    }

    interface Renamed {
        record Job(String heading, long price) {}
    }

    @Test
    void aDeviceWhoseVersionHasOtherComponentsIsAccepted() {
        ann.space("s").document("job/2").write(new Renamed.Job("wall", 0));

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        var stored = server.space("s").document("job/2");
        assertEquals(new Renamed.Job("wall", 0), stored.read(Renamed.Job.class));
        assertThrows(IncompatibleTypeException.class, () -> stored.read(Job.class));
    }

    @Test
    void aFieldOfAnotherKindUnderTheNameOfAComponentIsRefusedByEachReadyRule() {
        var job = ann.space("s").document("job/1");
        assertEquals(
                "'job/1' is not a valid Job: 'price' is written as another kind of field",
                refusalOf(ann, () -> job.update(it -> UncheckedEdits.increment(it, "price")))
                        .message());
        assertEquals(
                "'job/1' is not a valid Job: 'customer.name' is written as another kind of field",
                refusalOf(ann, () -> job.update(it -> UncheckedEdits.increment(it, "customer", "name")))
                        .message());
        assertTrue(refusalOf(ann, () -> job.update(it -> UncheckedEdits.assign(it, 42, "notes")))
                .message()
                .contains("'notes'"));
        assertEquals(List.of(), heard);

        Server other = devices.server(
                new MemoryStore(),
                settings -> settings,
                endpoint -> endpoint.rule(UploadRule.readOnly("job/", Job.class, "price")));
        Device cy = devices.device("cy", other);
        assertEquals(
                "clients cannot change 'price' of 'job/1'",
                refusalOf(cy, () -> cy.space("s").document("job/1").update(it -> UncheckedEdits.increment(it, "price")))
                        .message());
    }

    @Test
    @Tag("long")
    void anUploadInPartsLosesOnlyItsRefusedChange() {
        ann.goOffline("s");
        for (int index = 0; index < 8; index++) {
            ann.space("s").map("photos").put(index == 5 ? "secret" : "p" + index, "x".repeat(200_000));
        }
        ann.goOnline();
        assertEquals(7, ann.synced("s").map("photos").size());
        assertEquals(7, bob.synced("s").map("photos").size());
        assertEquals(List.of("no secrets"), reasons(ann));
        assertFalse(heard.toString().contains("secret"));
    }

    @Test
    void aRuleThatThrowsLosesNothing() {
        extra = (user, upload) -> {
            throw new IllegalArgumentException("the database of the rule is down");
        };
        assign(ann.space("s"), "title", "later");
        Line.until(() -> ann.space("s")
                .sync()
                .report()
                .reason()
                .filter(reason -> reason.kind() == SyncReason.Kind.RULE)
                .isPresent());
        assertEquals(ROOF, job(server.space("s")));

        extra = (user, upload) -> Verdict.accept();
        Line.until(() -> {
            ann.cable().fire(delay -> delay.toSeconds() < 5);
            return job(server.space("s")).title().equals("later");
        });
        assertEquals(List.of(), reasons(ann));
    }

    @Test
    void aRuleThatBlocksDelaysNoOtherClientAndIsAskedAgainAboutWhatThatHasChanged() {
        CompletableFuture<Void> entered = new CompletableFuture<>();
        CompletableFuture<Void> released = new CompletableFuture<>();
        extra = (user, upload) -> {
            int seats = upload.after().set("seats").size();
            if (user.equals("ann") && entered.complete(null)) {
                released.join();
            }
            return seats > 1 ? Verdict.refuse("it is taken") : Verdict.accept();
        };
        ann.space("s").set("seats").add("ann");
        Processes.done(entered);
        bob.space("s").set("seats").add("bob");
        bob.synced("s");
        released.complete(null);

        assertEquals(Set.of("bob"), ann.synced("s").set("seats").elements());
        assertEquals(List.of("it is taken"), reasons(ann));
    }

    @Test
    void aRuleThatRefusesEverythingLeavesNoDeviceStuck() {
        extra = (user, upload) -> Verdict.refuse("it is closed");
        ann.goOffline("s");
        ann.space("s").text("text").append("one");
        ann.space("s").text("text").append("two");
        ann.space("s").pnCounter("n").increment();
        ann.space("s").pnCounter("n").increment();
        ann.goOnline();

        assertEquals("", ann.synced("s").text("text").toString());
        assertEquals(0, ann.space("s").pnCounter("n").value());
        ann.await("s", SyncStatus.State.STORED);
        assertEquals(List.of(), heard);
    }

    @Test
    void aClientBringsBackWhatARestoreHasLostButNotItsRefusedChange() {
        for (boolean hasOwnChange : List.of(false, true)) {
            String name = "restored " + hasOwnChange;
            Space office = server.space(name);
            Processes.done(office.confirm(() -> {
                office.document("job/1").write(ROOF);
                office.document("job/2").write(ROOF);
            }));
            Store backup = Devices.backup(database);
            Processes.done(office.confirm(() -> {
                assign(office, "price", 200L);
                office.document("job/2").delete();
            }));
            Device device = devices.device("cy", server);
            device.synced(name);
            device.goOffline(name);
            if (hasOwnChange) {
                assign(device.space(name), "price", 1L);
            }
            Server restored = serverOf(backup);
            device.cable().leadTo(restored.endpoint());
            device.goOnline();

            assertEquals(200, job(device.synced(name)).price());
            assertEquals(200, job(restored.space(name)).price());
            assertFalse(restored.space(name).document("job/2").exists());
            assertEquals(
                    hasOwnChange ? 1 : 0, device.space(name).sync().setAside().size());
        }
    }

    @Test
    void refusedInitialContentWaitsUntilTheServerHasIt() {
        Consumer<Transaction> defaults = tx -> tx.document("job/1").write(ROOF);
        Space space = ann.space("new");
        space.initialize(defaults);
        space.set("tags").add("mine");
        assertEquals(
                "clients cannot change 'price' of 'job/1'",
                ann.await("new", SyncStatus.State.REFUSED).reason());
        Line.until(() -> server.space("new").set("tags").contains("mine"));
        assertFalse(server.space("new").document("job/1").exists());

        server.space("new").initialize(defaults);
        ann.await("new", SyncStatus.State.STORED);
        assertEquals(ROOF, job(ann.synced("new")));
        assertEquals(List.of(), space.sync().setAside());
    }

    @Test
    void anotherProgramOnTheSameFileReturnsToTheValueOfTheServerToo() {
        ann.goOffline("s");
        assign(ann.space("s"), "price", 1L);
        Processes.done(ann.space("s").confirm(() -> {}));
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        Device other = devices.device(() -> "ann", cable, ann.store());
        assertEquals(1, job(other.space("s")).price());
        ann.goOnline();
        ann.synced("s");

        Line.until(() -> job(other.space("s")).equals(ROOF));
    }

    @Test
    void allReplicasAgreeAfterRandomChangesOfWhichSomeAreRefused() {
        long seed = 51;
        Random random = new Random(seed);
        Device device = ann;
        for (int round = 0; round < (Scale.isFull() ? 6 : 2); round++) {
            device.goOffline("s");
            for (int step = 0; step < 30; step++) {
                change(device.space("s"), random, random.nextInt(6) == 0 ? "secret" + step : "w" + step);
                change(bob.space("s"), random, "b" + step);
            }
            device = random.nextBoolean() ? restarted(device) : device;
            device.goOnline();
            bob.synced("s");
            device.synced("s");
            for (String name : List.of("job/1", "set", "map", "list", "movable", "counts", "text", "rich")) {
                Object wanted = server.space("s").plainValue(name);
                assertEquals(wanted, device.space("s").plainValue(name), "seed " + seed);
                assertEquals(wanted, bob.synced("s").plainValue(name), "seed " + seed);
            }
        }
        assertFalse(reasons(device).isEmpty(), "seed " + seed);
        assertFalse(heard.toString().contains("secret"), "seed " + seed);
    }

    private static void change(Space space, Random random, String word) {
        switch (random.nextInt(11)) {
            case 0 -> assign(space, "title", word);
            case 1 ->
                space.document("job/1")
                        .updateOrCreate(
                                Job.class, it -> new Job(it.title(), it.price(), it.notes() + word, it.customer()));
            case 2 -> space.set("set").add(word);
            case 3 -> space.map("map").put(random.nextInt(3), word);
            case 4 -> space.map("map").remove(random.nextInt(3));
            case 5 -> space.list("list").add(word);
            case 6 -> space.movableList("movable").add(word);
            case 7 -> space.counterMap("counts").increment(word, 1);
            case 8 -> space.richText("rich").append(word);
            case 9 -> space.set("set").clear();
            default ->
                space.update(tx -> {
                    tx.text("text").append(word);
                    tx.counterMap("counts").increment("all", 1);
                });
        }
    }
}
