// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Random;
import java.util.Set;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A refusal costs only the refused change, also if the log of the device has more than 16 MiB. */
@Tag("slow")
final class LargeBacklogTest {

    private static final int PHOTOS = 18;

    private final Random random = new Random(1);
    private final Devices devices = new Devices();
    private final Server server = devices.server(
            new MemoryStore(),
            settings -> settings.memory(1L << 28),
            endpoint -> endpoint.bytesPerSecond(1L << 40)
                    .rule((user, upload) -> upload.names().contains("price")
                            ? Verdict.refuse("the office sets it")
                            : Verdict.accept()));
    private final Device ann = devices.device("ann", server);

    @AfterEach
    void close() {
        devices.close();
    }

    private void addPhoto(Space space, int key) {
        byte[] photo = new byte[1_000_000];
        random.nextBytes(photo);
        space.map("photos").put(key, photo);
    }

    private void assertOnlyThePriceIsSetAside(int photos) {
        ann.spaces().close();
        Device again = devices.device(() -> "ann", new Cable(server.endpoint()), ann.store());
        assertEquals(
                List.of(Set.of("price")),
                again.synced("s").sync().setAside().stream()
                        .map(SetAsideWork::objects)
                        .toList());
        assertEquals(photos, server.space("s").map("photos").size());
        assertEquals("done", server.space("s").text("note").toString());
    }

    @Test
    void manyUnsentChangesStayApart() {
        Space space = ann.synced("s");
        ann.goOffline("s");
        Line.Held commit = ann.line().holdCommitOfChanges(); // so that all changes wait in memory first
        space.register("price").assign(1);
        commit.awaitArrival();
        space.text("note").append("done");
        for (int key = 0; key < PHOTOS; key++) {
            addPhoto(space, key);
        }
        commit.resume();
        Processes.done(space.confirm(() -> {}));
        assertOnlyThePriceIsSetAside(PHOTOS);
    }

    @Test
    @Tag("long")
    void unsentChangesStayApartInASnapshotOfWhatWasDownloaded() {
        Space office = server.space("s");
        for (int key = 0; key < PHOTOS; key++) {
            addPhoto(office, key);
        }
        devices.access.put("ann s", Access.READ); // so that the changes wait while the photos arrive
        ann.space("s").register("price").assign(1);
        ann.space("s").text("note").append("done");
        Line.until(() -> ann.space("s").map("photos").size() == PHOTOS);
        Line.until(() -> ann.store().read("s", 0).snapshot() != null);

        ann.goOffline("s");
        devices.access.clear();
        assertOnlyThePriceIsSetAside(PHOTOS);
    }

    @Test
    @Tag("long")
    void overwrittenContentDoesNotFillTheDevice() {
        Space space = ann.synced("s");
        ann.goOffline("s");
        for (int round = 0; round < 40; round++) {
            Processes.done(space.confirm(() -> addPhoto(space, 0)));
        }
        Line.until(() -> ann.store().read("s", 0).snapshot() != null);
        assertTrue(ann.store().read("s", 0).snapshot().data().length < 2 << 20);
    }
}
