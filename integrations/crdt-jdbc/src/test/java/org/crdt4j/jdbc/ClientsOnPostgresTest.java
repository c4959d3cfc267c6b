// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.Map;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.jdbc.testing.PostgresCluster;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.Presence;
import org.crdt4j.spaces.sync.SyncStatus;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients of two servers that share only a database. */
@Tag("slow")
final class ClientsOnPostgresTest {

    @Test
    void changesPresenceAndRevocationsPassBetweenServers() {
        Fixtures.assumePostgres();
        String url = PostgresCluster.shared().newSchema();
        Fixtures fixtures = new Fixtures();
        try (Devices devices = new Devices()) {
            Devices.Server first = devices.server(fixtures.listening(url), this::polling, limits -> limits);
            Devices.Server second = devices.server(fixtures.listening(url), this::polling, limits -> limits);
            Device ann = devices.device("ann", first);
            Device bob = devices.device("bob", second);
            Presence bobs = bob.synced("list").sync().showPresence(Map.of());
            ann.synced("list").sync().showPresence(Map.of("row", "1")); // logged in before the time of the servers runs
            for (int round = 0; round < 50; round++) {
                ann.space("list").counter("n").increment();
                bob.space("list").counter("n").increment();
            }
            until(() -> {
                first.endpoint().tick();
                second.endpoint().tick();
                return bobs.others().size() == 1
                        && ann.space("list").counter("n").value() == 100
                        && bob.space("list").counter("n").value() == 100;
            });

            devices.access.put("bob list", Access.NONE);
            first.endpoint().accessChanged("list");
            bob.await("list", SyncStatus.State.DENIED);
            assertEquals(0, bob.space("list").counter("n").value());
        } finally {
            fixtures.close();
        }
    }

    private SpacesBuilder polling(SpacesBuilder builder) {
        return builder.pollEvery(Duration.ofSeconds(1));
    }
}
