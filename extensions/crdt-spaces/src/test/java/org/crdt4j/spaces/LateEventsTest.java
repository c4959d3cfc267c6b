// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.events.Cases;
import org.crdt4j.events.Feed;
import org.crdt4j.events.Lateness;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Line;
import org.crdt4j.faults.Processes;
import org.crdt4j.replica.Subscription;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.systems.FourSystems;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** The classes for late events in a space. */
final class LateEventsTest {

    private static final String NAME = "shop";

    private final AtomicReference<Instant> now = new AtomicReference<>(FourSystems.START);
    private final MemoryStore store = new MemoryStore();
    private final Processes processes = new Processes(store);

    @AfterEach
    void close() {
        processes.close();
    }

    private SpacesBuilder timed(SpacesBuilder builder) {
        return builder.replicas(replica -> replica.time((InstantSource) now::get));
    }

    private Spaces unloading() {
        return processes
                .start(builder -> timed(builder).unloadAfter(Duration.ofMillis(1)))
                .spaces();
    }

    private static void unload(Spaces spaces) {
        Line.until(() -> {
            new Stepped(spaces).unload();
            return spaces.stats().loaded() == 0;
        });
    }

    /** Does the upkeep with all that the store has, and stores its changes. */
    private List<String> upkeep(Space space) {
        List<String> keys = new ArrayList<>();
        space.refresh();
        Processes.stored(space, () -> keys.addAll(new FourSystems(space).upkeep(now.get())));
        return keys;
    }

    @Test
    void unloadedSpace_keepsItsEvents_andItsServerActsWithoutATakeover() {
        Spaces spaces = unloading();
        FourSystems systems = new FourSystems(spaces.space(NAME));
        systems.recordLaterEvents();
        assertEquals(List.of(), systems.upkeep(now.get()));
        unload(spaces);
        assertEquals(FourSystems.PARTIAL, systems.shown());
        systems.recordEarlierEvents();
        now.set(FourSystems.LATER);
        unload(spaces);
        assertEquals(FourSystems.ACTIONS, systems.upkeep(now.get()));
        unload(spaces);
        assertEquals(FourSystems.COMPLETE, systems.shown());
        now.set(FourSystems.END);
        assertEquals(List.of(), systems.upkeep(now.get()));
        unload(spaces);
        assertEquals(FourSystems.FORGOTTEN, systems.shown());
    }

    @Test
    void answerWithoutCase_isListedAfterUnloading_untilAnotherServerOpensTheCase() {
        Spaces spaces = unloading();
        Space other = processes.start(this::timed).space(NAME);
        Cases<Integer> payments = payments(spaces.space(NAME));
        Processes.stored(spaces.space(NAME), () -> payments.confirm("p", "bank", now.get()));
        unload(spaces);
        other.refresh();
        var expected = List.of(new Cases.Answer("p", "bank", now.get(), true));
        assertEquals(expected, payments.answersWithoutCase(Duration.ZERO));
        assertEquals(expected, payments(other).answersWithoutCase(Duration.ZERO));
        Processes.stored(other, () -> payments(other).open("p", 25, List.of("bank"), now.get()));
        spaces.space(NAME).refresh();
        assertEquals(List.of(), payments.answersWithoutCase(Duration.ZERO));
    }

    private static Cases<Integer> payments(Space space) {
        return Cases.of(space, "payments", Lateness.of(Duration.ofHours(1)), Duration.ofDays(1));
    }

    @Test
    void handle_keepsNoValueOfAnUnloadedSpace() {
        Spaces spaces = unloading();
        Feed<String> feed = Feed.of(spaces.space(NAME), "feed", Lateness.of(Duration.ZERO), Duration.ofDays(1));
        feed.post("p", "x".repeat(100), now.get());
        WeakReference<String> value = new WeakReference<>(feed.newest(1).get(0).value());
        Subscription closed = feed.onChange(change -> {});
        closed.close();
        unload(spaces);
        Line.until(() -> {
            System.gc();
            return value.refersTo(null);
        });
        assertEquals("x".repeat(100), feed.newest(1).get(0).value());
        closed.close();
    }

    @Test
    void twoServers_actOnce() {
        List<Space> servers = twoServersWithDueActions();
        assertEquals(List.of(), upkeep(servers.get(1)));
        assertEquals(FourSystems.ACTIONS, upkeep(servers.get(0)));
        assertEquals(List.of(), upkeep(servers.get(1)));
        for (Space server : servers) {
            assertEquals(FourSystems.COMPLETE, new FourSystems(server).shown());
            assertEquals(0, new FourSystems(server).dueActions());
        }
    }

    @Test
    void actionsOfAStoppedServer_areTakenOverAfterAMinute() {
        Space survivor = twoServersWithDueActions().get(1);
        processes.started().get(0).spaces().close();
        for (int seconds = 0; seconds <= 90; seconds += 10) {
            now.set(FourSystems.LATER.plusSeconds(seconds));
            assertEquals(seconds == 60 ? FourSystems.ACTIONS : List.of(), upkeep(survivor));
        }
    }

    /** The first one runs the actions. */
    private List<Space> twoServersWithDueActions() {
        Space first = processes.start(this::timed).space(NAME);
        Space second = processes.start(this::timed).space(NAME);
        assertEquals(List.of(), upkeep(first));
        Processes.stored(first, new FourSystems(first)::recordLaterEvents);
        Processes.stored(second, () -> second.update(tx -> new FourSystems(tx).recordEarlierEvents()));
        Processes.stored(second, new FourSystems(second)::recordLaterEvents);
        now.set(FourSystems.LATER);
        return List.of(first, second);
    }

    @Test
    void client_recordsEventsOffline_andTheServerActs() {
        try (Devices devices = new Devices()) {
            Devices.Server server = devices.server(store, this::timed, endpoint -> endpoint.clock(now::get));
            Cable cable = new Cable(server.endpoint());
            try (Spaces device = Spaces.builder("ann")
                    .store(new MemoryStore())
                    .server(cable, () -> "ann")
                    .open()) {
                FourSystems atClient = new FourSystems(device.space(NAME));
                sync(device);
                cable.cut();
                atClient.recordLaterEvents();
                assertEquals(FourSystems.PARTIAL, atClient.shown());
                Processes.stored(server.space(NAME), new FourSystems(server.space(NAME))::recordEarlierEvents);
                cable.mend();
                sync(device);
                assertEquals(FourSystems.COMPLETE, atClient.shown());
                now.set(FourSystems.LATER);
                assertEquals(FourSystems.ACTIONS, upkeep(server.space(NAME)));
                now.set(FourSystems.END);
                assertEquals(List.of(), upkeep(server.space(NAME)));
                sync(device);
                assertEquals(FourSystems.FORGOTTEN, atClient.shown());
            }
        }
    }

    @Test
    void device_dropsOnlyByTheTimeThatItsServerHasTold() {
        try (Devices devices = new Devices()) {
            Devices.Server server = devices.server(store, this::timed, endpoint -> endpoint.clock(now::get));
            Processes.stored(server.space(NAME), () -> feed(server.space(NAME)).post("p", "text", now.get()));
            MemoryStore file = new MemoryStore();
            Cable cable = new Cable(server.endpoint());
            try (Spaces device = device(file, cable)) {
                sync(device);
                cable.cut();
                cable.skew = Duration.ofDays(365);
                feed(device.space(NAME)).upkeep();
                assertTrue(device.space(NAME).plainValue("feed").isPresent());
            }
            now.set(now.get().plus(Duration.ofDays(2)));
            cable.skew = Duration.ofDays(36_500);
            try (Spaces device = device(file, cable)) {
                feed(device.space(NAME)).upkeep();
                assertTrue(device.space(NAME).plainValue("feed").isPresent());
                cable.mend();
                sync(device);
                feed(device.space(NAME)).upkeep();
                assertTrue(device.space(NAME).plainValue("feed").isEmpty());
            }
        }
    }

    @Test
    void listener_hearsOfAnotherServer_andOfAnUpkeepThroughAnotherHandle() {
        Space first = processes.start(this::timed).space(NAME);
        Spaces second = processes.start(this::timed).spaces();
        List<Boolean> isShown = new CopyOnWriteArrayList<>();
        feed(second.space(NAME)).onChange(change -> isShown.add(change.after().isPresent()));
        Processes.stored(first, () -> feed(first).post("p", "text", now.get()));
        second.space(NAME).refresh();
        Line.until(() -> isShown.size() == 1);
        now.set(now.get().plus(Duration.ofDays(1)).plusSeconds(1));
        feed(second.space(NAME)).upkeep();
        Line.until(() -> isShown.size() == 2);
        assertEquals(List.of(true, false), isShown);
    }

    private static Feed<String> feed(Space space) {
        return Feed.of(space, "feed", Lateness.of(Duration.ofHours(1)), Duration.ofDays(1));
    }

    private static Spaces device(MemoryStore file, Cable cable) {
        return Spaces.builder("ann").store(file).server(cable, () -> "ann").open();
    }

    private static void sync(Spaces device) {
        var synced = device.space(NAME).sync().synced();
        Line.until(() -> {
            device.reconnect();
            return synced.isDone();
        });
        Processes.done(synced);
    }

    @Test
    void pastVersion_showsWhatTheUpkeepHasDroppedSince_andCanBeRestored() {
        Space space = processes.start(builder -> timed(builder).keepHistory()).space(NAME);
        FourSystems present = new FourSystems(space);
        Processes.stored(space, present::recordEarlierEvents);
        Processes.stored(space, present::recordLaterEvents);
        space.history().label("complete");
        now.set(FourSystems.LATER);
        assertEquals(FourSystems.ACTIONS, upkeep(space));
        now.set(FourSystems.END);
        assertEquals(List.of(), upkeep(space));
        assertEquals(FourSystems.FORGOTTEN, present.shown());

        FourSystems past = new FourSystems(space.history().at("complete"));
        assertEquals(FourSystems.COMPLETE, past.shown());
        assertThrows(UnsupportedOperationException.class, past::recordLaterEvents);
        assertThrows(UnsupportedOperationException.class, () -> past.upkeep(now.get()));

        space.history().restore(space.history().at("complete"));
        assertEquals("[] [CONFIRMED] [] 1", present.shown());
        assertEquals(FourSystems.ACTIONS, upkeep(space));
    }
}
