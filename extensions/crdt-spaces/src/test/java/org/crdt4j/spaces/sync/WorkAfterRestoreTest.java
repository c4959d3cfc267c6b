// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A restore of the server's database costs neither the unsent work of a device nor the changes that the device can bring back. */
@Tag("slow")
final class WorkAfterRestoreTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = serverOf(database);
    private final Space office = server.space("s");

    private Server serverOf(Store store) {
        return devices.server(
                store,
                settings -> settings,
                endpoint -> endpoint.maxMessageBytes(64 << 10)
                        .rule((user, upload) -> upload.after().set("tools").contains("forbidden")
                                ? Verdict.refuse("wrong")
                                : Verdict.accept()));
    }

    @AfterEach
    void close() {
        devices.close();
    }

    /* Returns a backup that lacks only the internal notes of a server about the age of objects. */
    private Store backupBeforeNotes() {
        stored(office, () -> office.set("tools").add("brush"));
        Store backup = Devices.backup(database);
        int entries = database.read("s", 0).entries().size();
        Server expiring = devices.server(
                database, settings -> settings.timeToLive("tools", Duration.ofHours(1)), endpoint -> endpoint);
        assertEquals(1, expiring.space("s").set("tools").size());
        Line.until(() -> database.read("s", 0).entries().size() > entries);
        expiring.process().spaces().close(); // it would write further notes at any time
        return backup;
    }

    /* A device that brought the entry back would also replace the lost notes, at a moment that the test cannot choose. */
    private void copyLastEntry(Store backup) throws FencedException {
        var entry = database.read("s", 0).entries().getLast();
        Store.Lease lease = backup.lease(Duration.ofDays(1));
        lease.append(
                List.of(new Store.Append("s", 0, List.of(new Store.Change(entry.author(), entry.data())), Map.of())));
        lease.release();
    }

    private void revokeAndGrant(Device ann, Server restored) {
        devices.access.put("ann s", Access.NONE);
        ann.cable().leadTo(server.endpoint());
        ann.goOnline();
        ann.await("s", SyncStatus.State.DENIED);
        devices.access.clear();
        ann.syncedAt(restored, "s");
    }

    @Test
    void aRemovalThatIsBroughtBackWithItsElementRemovesIt() {
        stored(office, () -> office.set("tools").add("brush"));
        Server restored = serverOf(Devices.backup(database));
        Device ann = devices.device("ann", server);
        Space space = ann.synced("s");
        stored(office, () -> office.set("tools").add("tape"));
        Line.until(() -> space.set("tools").contains("tape"));
        done(space.sync().confirm(() -> space.set("tools").remove("tape")));
        ann.goOffline("s");
        ann.cable().leadTo(restored.endpoint());
        ann.goOnline();
        done(space.sync().confirm(() -> space.set("tools").add("saw")));

        assertEquals(Set.of("brush", "saw"), restored.space("s").set("tools").snapshot());
    }

    @Test
    void revokedWorkDoesNotWaitForLostNotesOfTheLibrary() {
        Server restored = serverOf(backupBeforeNotes());
        Device ann = devices.device("ann", server);
        Space space = ann.synced("s");
        ann.goOffline("s");
        stored(space, () -> space.set("tools").add("tape"));
        revokeAndGrant(ann, restored);

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        assertEquals(Set.of("brush", "tape"), restored.space("s").set("tools").snapshot());
    }

    @Test
    void aDiscardedValueStaysDiscardedWhenSuchWorkReturns() throws FencedException {
        Store backup = backupBeforeNotes();
        Device ann = devices.device("ann", server);
        Space space = ann.synced("s");
        space.register("photo").assign("x".repeat(70_000));
        done(space.sync().confirm(() -> space.set("tools").add("tape")));
        ann.goOffline("s");
        copyLastEntry(backup); // the tape; Ann's work would wait for it
        space.sync().setAside().get(0).discard();
        stored(space, () -> space.set("tools").add("saw"));
        Server restored = devices.server(backup); // it would take the photo
        revokeAndGrant(ann, restored);

        assertEquals(List.of(), ann.synced("s").sync().setAside());
        assertEquals(List.of("tools"), restored.space("s").names("", "", 9));
        assertEquals(
                Set.of("brush", "tape", "saw"), restored.space("s").set("tools").snapshot());
    }

    @Test
    void aDeviceWithAnUnsentSnapshotBringsBackLostChangesApartFromIt() {
        stored(office, () -> office.initialize(tx -> tx.set("tools").add("brush")));
        Server restored = serverOf(Devices.backup(database));
        stored(office, () -> {
            office.set("tools").add("tape");
            office.set("tools").remove("brush");
        });
        MemoryStore file = new MemoryStore();
        try (Spaces alone = Spaces.builder("ann").store(file).open()) {
            Space space = alone.space("s");
            space.initialize(tx -> tx.set("tools").add("brush"));
            space.set("tools").add("forbidden");
            space.register("photo").assign(new Random(1).ints(5_000).boxed().toList());
            Line.until(() -> file.read("s", 0).snapshot() != null);
        }
        devices.access.put("ann s", Access.READ);
        Device ann = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        ann.await("s", SyncStatus.State.REFUSED);
        ann.goOffline("s");
        devices.access.clear();
        ann.cable().leadTo(restored.endpoint());
        ann.goOnline();
        ann.await("s", SyncStatus.State.STORED);

        assertEquals(Set.of("tape"), restored.space("s").set("tools").snapshot());
        assertEquals(List.of("photo", "tools"), restored.space("s").names("", "", 9));
        assertEquals(
                List.of(Set.of("forbidden")),
                ann.spaces().sync().setAside().stream()
                        .map(work -> work.read().set("tools").snapshot())
                        .toList());
    }
}
