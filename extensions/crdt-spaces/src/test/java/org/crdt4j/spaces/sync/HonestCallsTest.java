// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.InsufficientRightsException;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

final class HonestCallsTest {
    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    private final Server server = devices.server(database);
    private final Device ann = devices.device("ann", server);

    private static void assertAdvises(String advice, RuntimeException refusal) {
        assertTrue(String.valueOf(refusal.getMessage()).contains(advice), refusal::toString);
    }

    @Test
    void aClientIsToldToUseRightsAndTheHistoryAtTheServer() {
        server.space("s").boundedCounter("seals").increment(10);
        var seals = ann.synced("s").boundedCounter("seals");
        for (Duration timeout : List.of(Duration.ZERO, Duration.ofDays(1))) {
            assertAdvises(
                    "at the server", assertThrows(IllegalStateException.class, () -> seals.requestRights(1, timeout)));
        }
        assertAdvises("at the server", assertThrows(InsufficientRightsException.class, seals::decrement));
        assertAdvises(
                "of the server",
                assertThrows(
                        IllegalStateException.class,
                        () -> ann.space("s").history().labels()));
    }

    @Test
    void rightsCannotBeGivenToAClient() {
        var seals = server.space("s").boundedCounter("seals");
        seals.increment(10);
        ReplicaId client = ann.synced("s").lastingReplicaId().orElseThrow();
        assertThrows(IllegalArgumentException.class, () -> seals.transfer(4, client));
        assertEquals(10, seals.ownRights().intValue());
    }

    @Test
    void whatAClientAddsIsSoldOnceByAnyServer() throws InterruptedException {
        Server other = devices.server(database);
        Server third = devices.server(database);
        for (Server seller : List.of(server, other, third)) {
            if (seller.equals(third)) { // the process that takes unclaimed rights has ended
                server.process().spaces().close();
                ann.goOffline("s");
                ann.cable().leadTo(third.endpoint());
                ann.goOnline();
            }
            ann.space("s").boundedCounter("seals").increment(2);
            ann.space("s").update(tx -> tx.boundedCounter("seals").increment(3));
            assertEquals(0, ann.synced("s").boundedCounter("seals").ownRights().intValue());

            var seals = seller.space("s").boundedCounter("seals");
            assertTrue(seals.requestRights(5, Duration.ofMinutes(1)));
            done(seller.space("s").confirm(() -> seals.decrement(5)));
            assertFalse(seals.requestRights(1, Duration.ofMinutes(1)));
            assertEquals(Map.of(), seals.overdrafts());
        }
    }

    @Test
    void initialStockIsSoldOnce() throws InterruptedException {
        Server other = devices.server(database);
        server.space("s").initialize(tx -> tx.boundedCounter("seals").increment(5));
        other.space("s").initialize(tx -> tx.boundedCounter("seals").increment(5));
        var seals = other.space("s").boundedCounter("seals");
        assertTrue(seals.requestRights(5, Duration.ofMinutes(1)));
        done(other.space("s").confirm(() -> seals.decrement(5)));
        assertFalse(server.space("s").boundedCounter("seals").requestRights(1, Duration.ofMinutes(1)));
    }
}
