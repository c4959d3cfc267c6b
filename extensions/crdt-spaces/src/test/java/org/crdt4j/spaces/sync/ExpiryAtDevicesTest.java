// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

/** Only the server lets objects expire, also if its clients have the same time to live. */
final class ExpiryAtDevicesTest {

    private static final Duration HOUR = Duration.ofHours(1);

    private final AtomicLong nanos = new AtomicLong();

    private static Spaces device(String user, Cable cable) {
        return Spaces.builder(user)
                .store(new MemoryStore())
                .timeToLive("count", HOUR)
                .server(cable, () -> user)
                .open();
    }

    @Test
    void twoDevicesThatChangeAnExpiredCounter_addOnlyTheirOwnAmounts() {
        try (Devices devices = new Devices()) {
            Devices.Server server = devices.server(
                    new MemoryStore(),
                    builder -> builder.timeToLive("count", HOUR).replicas(replica -> replica.ticker(nanos::get)),
                    limits -> limits);
            stored(
                    server.space("list"),
                    () -> server.space("list").counter("count").increment(100));
            List<Cable> cables = List.of(new Cable(server.endpoint()), new Cable(server.endpoint()));
            try (Spaces ann = device("ann", cables.get(0));
                    Spaces bob = device("bob", cables.get(1))) {
                done(ann.space("list").sync().synced());
                done(bob.space("list").sync().synced());
                cables.forEach(Cable::cut);
                ann.space("list").counter("count").increment(1);
                bob.space("list").counter("count").increment(2);
                nanos.addAndGet(2 * HOUR.toNanos());
                until(() -> server.space("list").counter("count").value() == 0);

                cables.forEach(Cable::mend);
                for (Spaces device : List.of(ann, bob, ann, bob)) {
                    CompletableFuture<?> synced = device.space("list").sync().synced();
                    until(() -> {
                        device.reconnect();
                        return synced.isDone();
                    });
                    done(synced);
                }

                assertEquals(3, server.space("list").counter("count").value());
            }
        }
    }
}
