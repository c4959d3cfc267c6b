// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static java.time.Duration.ofDays;
import static java.time.Duration.ofHours;
import static java.time.Duration.ofMinutes;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.events.Arrival;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.events.LatestValues;
import org.crdt4j.events.Stock;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.systems.FourSystems;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** The classes for late events at devices that may only read, or whose clocks are wrong. */
final class EventsAtDevicesTest {

    private static final String NAME = "city";
    private static final Lateness LATENESS = Lateness.of(ofHours(1));

    private volatile Instant now = FourSystems.START;
    private final InstantSource clock = () -> now;
    private final Devices devices = new Devices();
    private final Devices.Server server = devices.server(
            new MemoryStore(),
            builder -> builder.replicas(replica -> replica.time(clock)),
            endpoint -> endpoint.clock(clock));
    private final Space atServer = server.space(NAME);
    private final MemoryStore file = new MemoryStore();
    private final Cable cable = new Cable(server.endpoint());

    @AfterEach
    void close() {
        devices.close();
    }

    private Devices.Device start() {
        return devices.device(() -> "ann", cable, file);
    }

    private static Feed<String> feed(Space space) {
        return Feed.of(space, "feed", LATENESS, ofDays(1));
    }

    /** Leaves work for each upkeep: a waiting reply, an overdue case, an oversold order, due actions and data that gets old. */
    private void recordEvents() {
        Processes.stored(atServer, () -> {
            new FourSystems(atServer).recordEarlierEvents();
            new FourSystems(atServer).recordLaterEvents();
            feed(atServer).reply("orphan", "missing", "text", now);
            Cases.of(atServer, "payments", LATENESS, ofDays(1)).open("unpaid", 1, List.of("bank"), now);
        });
    }

    private static void assertUpkeepWritesNothing(Space space) {
        feed(space).upkeep();
        LatestValues.of(space, "positions", LATENESS, ofDays(1)).upkeep();
        assertFalse(space.sync().status().hasUnsent());
    }

    private void assertRefusesActions(Space space) {
        Cases<Integer> payments = Cases.of(space, "payments", LATENESS, ofDays(1));
        Stock stock = Stock.of(space, "stock", LATENESS, ofDays(1));
        List<Executable> calls = List.of(
                () -> payments.upkeep((key, payment) -> fail(key)),
                () -> payments.withRefunds((key, refund) -> fail(key)).upkeep((key, payment) -> fail(key)),
                () -> payments.rejectOverdue(ofMinutes(1), now),
                () -> stock.upkeep(now, (key, order) -> fail(key)));
        for (Executable call : calls) {
            String message = assertThrows(IllegalStateException.class, call).getMessage();
            assertTrue(message.contains("at the server"), message);
        }
        assertFalse(space.sync().status().hasUnsent());
    }

    @Test
    void device_leavesTheActionsToItsServer_alsoAfterAnOfflineStart() {
        recordEvents();
        now = FourSystems.LATER;
        Devices.Device first = start();
        assertRefusesActions(first.synced(NAME));
        first.spaces().close();
        cable.cut();
        Devices.Device second = start();
        assertRefusesActions(second.space(NAME));
        second.goOnline();
        second.synced(NAME);

        Processes.stored(atServer, () -> assertEquals(FourSystems.ACTIONS, new FourSystems(atServer).upkeep(now)));
    }

    @Test
    void reader_staysSynchronisedAfterEachUpkeep_alsoAfterAnOfflineStart() {
        devices.access.put("ann " + NAME, Access.READ);
        recordEvents();
        for (Instant time : List.of(FourSystems.START, FourSystems.LATER, FourSystems.END)) {
            now = time;
            cable.cut();
            Devices.Device reader = start();
            assertUpkeepWritesNothing(reader.space(NAME));
            reader.goOnline();
            assertUpkeepWritesNothing(reader.synced(NAME));
            reader.await(NAME, SyncStatus.State.STORED);
            reader.spaces().close();
        }
        Processes.stored(atServer, () -> assertEquals(FourSystems.ACTIONS, new FourSystems(atServer).upkeep(now)));
        assertTrue(start().synced(NAME).plainValue("positions").isEmpty());
    }

    @Test
    void reader_hearsOfASilentDriver() {
        devices.access.put("ann " + NAME, Access.READ);
        recordEvents();
        Space space = start().synced(NAME);
        LatestValues<String> drivers = LatestValues.of(space, "positions", LATENESS, ofDays(1));
        List<String> heard = new CopyOnWriteArrayList<>();
        drivers.onChange(change -> heard.add(change.id() + " " + change.after().isPresent()));
        cable.skew = ofDays(2);
        assertUpkeepWritesNothing(space);
        Line.until(() -> heard.contains("ann false"));
    }

    @Test
    void writerWhoHasBecomeAReaderWhileOffline_writesNothingOnTheNextConnection() {
        recordEvents();
        now = FourSystems.END;
        Devices.Device device = start();
        device.synced(NAME);
        device.goOffline(NAME);
        devices.access.put("ann " + NAME, Access.READ);
        device.goOnline();
        device.await(NAME, SyncStatus.State.STORED);
        assertUpkeepWritesNothing(device.space(NAME));
        assertUpkeepWritesNothing(device.synced(NAME));
    }

    @Test
    void writer_dropsOldData_afterAStartAtWhichTheServerHasNoNews() {
        recordEvents();
        Devices.Device first = start();
        first.synced(NAME);
        first.spaces().close();
        now = FourSystems.END;
        Devices.Device second = start();
        second.await(NAME, SyncStatus.State.STORED);
        Line.until(() -> {
            feed(second.space(NAME)).upkeep();
            return second.space(NAME).plainValue("feed").isEmpty();
        });
    }

    @Test
    void writerThatHasNeverConnected_releasesItsOwnReply() {
        cable.cut();
        Devices.Device device = start();
        Feed<String> feed = feed(device.space(NAME));
        feed.reply("orphan", "missing", "text", device.spaces().sync().now());
        assertTrue(feed.get("orphan").isEmpty());
        cable.skew = ofHours(3);
        feed.upkeep();
        assertTrue(feed.get("orphan").isPresent());
    }

    @Test
    void deviceWithAWrongClock_ordersWithTheTimeOfItsServer() {
        for (Duration error : List.of(ofMinutes(3), ofHours(-2), ofDays(400))) {
            cable.skew = Duration.between(Instant.now(), now).plus(error);
            Devices.Device device = start();
            Stock stock = Stock.of(device.synced(NAME), "stock", LATENESS, ofDays(1));
            device.goOffline(NAME);
            String id = error.toString();
            Instant own = Instant.ofEpochMilli(cable.currentTimeMillis());
            assertEquals(
                    error.isNegative() ? Arrival.TOO_LATE : Arrival.TOO_FAR_AHEAD,
                    stock.order("tea", id, 1, own).arrival());
            assertEquals(
                    Arrival.NEW,
                    stock.order("tea", id, 1, device.spaces().sync().now()).arrival());
            device.goOnline();
            device.synced(NAME);
            assertTrue(Stock.of(atServer, "stock", LATENESS, ofDays(1))
                    .get("tea", id)
                    .isPresent());
            device.spaces().close();
        }
    }
}
