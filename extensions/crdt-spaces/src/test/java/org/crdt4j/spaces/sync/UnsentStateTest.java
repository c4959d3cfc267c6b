// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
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
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The changes that a snapshot has merged before a sign-in get the same verdicts after a revocation or a restore as without one. */
@Tag("slow")
final class UnsentStateTest {
    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Set<String> judged = ConcurrentHashMap.newKeySet();
    private volatile BooleanSupplier isRuleDown = () -> false;
    private final Server server = serverOf(database);
    private final Space office = server.space("s");

    private Server serverOf(Store store) {
        return devices.server(
                store,
                settings -> settings,
                endpoint -> endpoint.rule((user, upload) -> {
                    if (store.equals(database) && isRuleDown.getAsBoolean()) {
                        throw new IllegalStateException("the rule is down");
                    }
                    judged.addAll(upload.names());
                    return upload.after().set("tools").contains("forbidden")
                            ? Verdict.refuse("wrong")
                            : Verdict.accept();
                }));
    }

    @AfterEach
    void close() {
        devices.close();
    }

    /** Returns a device that has the content of the server, and has not been allowed to send its own. */
    private Device readerAfter(Consumer<Space> use) {
        Processes.done(office.confirm(() -> office.flag("open").enable()));
        MemoryStore file = new MemoryStore();
        try (Spaces alone = Spaces.builder("ann").store(file).open()) {
            use.accept(alone.space("s"));
            alone.space("s")
                    .register("photo")
                    .assign(new Random(1).ints(9_000).boxed().toList());
            Line.until(() -> file.read("s", 0).snapshot() != null);
        }
        devices.access.put("ann s", Access.READ);
        Device ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        ann.await("s", State.REFUSED);
        return ann;
    }

    private void grant(Access access) {
        devices.access.put("ann s", access);
        server.endpoint().accessChanged("s");
    }

    private void revokeAndGrant(Device ann) {
        grant(Access.NONE);
        ann.await("s", State.DENIED);
        grant(Access.WRITE);
        ann.await("s", State.STORED);
    }

    private Space restore(Store backup, Device ann) {
        ann.goOffline("s");
        Server restored = serverOf(backup);
        devices.access.clear();
        ann.cable().leadTo(restored.endpoint());
        ann.goOnline();
        ann.await("s", State.STORED);
        return restored.space("s");
    }

    private static SetAsideWork onlyWork(Device ann, String... objects) {
        List<SetAsideWork> pieces = ann.space("s").sync().setAside();
        assertEquals(
                List.of(Set.of(objects)),
                pieces.stream().map(SetAsideWork::objects).toList());
        return pieces.get(0);
    }

    @Test
    void aRefusalAfterARevocationTakesWholeTransactionsAndNoOthers() {
        office.pnCounter("bought").increment(40);
        office.growOnlySet("shops").add("north");
        Device ann = readerAfter(space -> {
            space.update(tx -> {
                tx.set("tools").add("forbidden");
                tx.pnCounter("bought").increment();
                tx.growOnlySet("shops").add("south");
            });
            space.set("notes").add("unrelated");
        });
        ann.space("s").set("notes").add("later");

        revokeAndGrant(ann);

        for (Space each : List.of(office, ann.space("s"))) {
            assertEquals(40, each.pnCounter("bought").value());
            assertEquals(Set.of("north"), each.growOnlySet("shops").snapshot());
            assertEquals(Set.of("unrelated", "later"), each.set("notes").snapshot());
        }
        var work = onlyWork(ann, "tools", "bought", "shops").read();
        assertEquals(Set.of("forbidden"), work.set("tools").snapshot());
        assertEquals(1, work.pnCounter("bought").value());
        assertEquals(Set.of("south"), work.growOnlySet("shops").snapshot());
    }

    @Test
    void editsOfDefaultsThatGaveWayStayWithTheirTransactionAfterARevocation() {
        office.initialize(tx -> tx.set("tools").add("brush"));
        Device ann = readerAfter(space -> {
            space.initialize(tx -> tx.set("tools").add("tape"));
            space.update(tx -> {
                tx.set("tools").add("forbidden");
                tx.counter("bought").increment();
            });
        });

        revokeAndGrant(ann);

        assertEquals(0, office.counter("bought").value());
        assertEquals(Set.of("brush"), office.set("tools").snapshot());
        assertEquals(
                1, onlyWork(ann, "tools", "bought").read().counter("bought").value());
    }

    @Test
    void aRefusedRemovalOfADefaultHasNoEffectAfterARevocation() {
        Device ann = readerAfter(space -> {
            space.initialize(tx -> List.of("brush", "tape").forEach(tx.set("tools")::add));
            space.update(tx -> {
                tx.set("tools").remove("tape");
                tx.set("tools").add("forbidden");
            });
        });

        revokeAndGrant(ann);

        assertEquals(Set.of("brush", "tape"), ann.synced("s").set("tools").snapshot());
        assertEquals(Set.of("brush", "tape"), office.set("tools").snapshot());
    }

    @Test
    void whatARestoreHasLostIsBroughtBackApartFromTheState() {
        Processes.done(office.confirm(() -> office.set("staff").add("left")));
        Store backup = Devices.backup(database);
        office.initialize(tx -> tx.set("tools").add("brush"));
        office.set("tools").add("tape");
        office.set("staff").remove("left");
        office.pnCounter("visits").increment(7);
        Device ann = readerAfter(space -> {
            space.initialize(tx -> tx.set("tools").add("brush"));
            space.set("tools").remove("brush");
            space.set("tools").add("forbidden");
            space.set("notes").add("unrelated");
        });
        ann.space("s").set("tools").remove("tape");

        Space restored = restore(backup, ann);

        assertEquals(Set.of("tools", "notes", "photo"), judged);
        for (Space each : List.of(restored, ann.space("s"))) {
            assertEquals(7, each.pnCounter("visits").value());
            assertEquals(Set.of(), each.set("staff").snapshot());
            assertEquals(Set.of("brush", "tape"), each.set("tools").snapshot());
            assertEquals(Set.of("unrelated"), each.set("notes").snapshot());
        }
        assertEquals(
                Set.of("forbidden"), onlyWork(ann, "tools").read().set("tools").snapshot());
    }

    @Test
    void workThatIsRefusedAfterARestoreShowsOnlyTheChangesOfItsUser() {
        office.pnCounter("bought").increment(40);
        office.set("staff").add("bob");
        Processes.done(office.confirm(() -> office.growOnlySet("shops").add("north")));
        Store backup = Devices.backup(database);
        int entries = database.read("s", 0).entries().size();
        // No client can bring back the notes of this server about the age of objects.
        Server expiring = devices.server(
                database, settings -> settings.timeToLive("staff", Duration.ofHours(1)), endpoint -> endpoint);
        assertEquals(1, expiring.space("s").set("staff").size());
        Line.until(() -> database.read("s", 0).entries().size() > entries);
        Device ann = readerAfter(space -> space.update(tx -> {
            tx.set("tools").add("forbidden");
            tx.pnCounter("bought").increment();
            tx.growOnlySet("shops").add("south");
        }));
        grant(Access.NONE);
        ann.await("s", State.DENIED);
        isRuleDown = () -> true;
        grant(Access.WRITE);
        Line.until(() -> ann.spaces().sync().setAside().isEmpty());

        Space restored = restore(backup, ann);

        assertEquals(40, restored.pnCounter("bought").value());
        var work = onlyWork(ann, "tools", "bought", "shops").read();
        assertEquals(1, work.pnCounter("bought").value());
        assertEquals(Set.of("south"), work.growOnlySet("shops").snapshot());
    }

    @Test
    void whatARestoreHasLostIsAlsoBroughtBackApartFromTheRestOfARefusedState() {
        Processes.done(office.confirm(() -> office.set("staff").add("bob")));
        Store backup = Devices.backup(database);
        office.pnCounter("visits").increment(7);
        office.set("notes").add("of the office");
        Device ann = readerAfter(space -> {
            space.set("tools").add("forbidden");
            space.set("notes").add("of ann");
        });
        isRuleDown = () -> !ann.spaces().sync().setAside().isEmpty();
        grant(Access.WRITE);
        Line.until(isRuleDown);

        Space restored = restore(backup, ann);

        assertEquals(Set.of("tools", "notes", "photo"), judged);
        assertEquals(7, restored.pnCounter("visits").value());
        assertEquals(Set.of("of the office", "of ann"), restored.set("notes").snapshot());
    }
}
