// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Set;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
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
            Line.until(() -> {
                other.endpoint().tick();
                return ann.status("list").state() == State.DENIED;
            });

            assertEquals(Set.of(), ClientsTest.items(ann.space("list")));
        }
    }
}
