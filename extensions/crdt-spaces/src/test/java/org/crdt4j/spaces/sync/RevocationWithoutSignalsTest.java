// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTimeoutPreemptively;

import java.time.Duration;
import java.util.Set;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.Test;

final class RevocationWithoutSignalsTest {

    @Test
    void aRevokedSpaceLeavesAnIdleDeviceOfAnotherServer_withoutThePeriodicCheck() {
        try (Devices devices = new Devices()) {
            MemoryStore database = new MemoryStore();
            Server revoking = devices.server(database);
            Server other =
                    devices.server(database, spaces -> spaces, endpoint -> endpoint.recheckEvery(Duration.ofDays(365)));
            Device ann = devices.device("ann", other);
            ClientsTest.add(ann.space("list"), "milk");
            ann.synced("list");

            devices.access.put("ann list", Access.NONE);
            revoking.process().line().holdBefore("signal").fail();
            revoking.endpoint().accessChanged("list");
            Line.until(() -> !database.marks(Secrets.SPACE, "access/", "", 1).isEmpty());
            other.endpoint().tick();
            Line.until(() -> ann.status("list").state() == State.DENIED);

            assertEquals(Set.of(), ClientsTest.items(ann.space("list")));
        }
    }

    @Test
    void theCallDoesNotWaitForTheStore() {
        try (Devices devices = new Devices()) {
            Server server = devices.server(new MemoryStore());
            devices.device("ann", server).synced("list");
            Line.Held locked = server.process().line().holdBefore("mark");

            assertTimeoutPreemptively(
                    Duration.ofMinutes(1), () -> server.endpoint().accessChanged("list"));
            locked.awaitArrival();
            locked.resume();
        }
    }
}
