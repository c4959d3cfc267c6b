// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.spaces.sync.Access;
import org.junit.jupiter.api.Test;

/** A database is restored at a bad moment. */
final class RestoreRacesTest {

    private static final String SPACE = "family";

    private static ReplicatedSet<String> items(Run run) {
        return run.space(SPACE).set("items");
    }

    private static World world(long seed) {
        World world = new World(seed, new HashMap<>());
        world.model.grant("ann", SPACE, Access.WRITE);
        var unused = world.devices.get(0).run.space(SPACE).sync();
        world.pass(2_000);
        return world;
    }

    private static void disconnect(World world, World.Device device) {
        device.isOffline = true;
        for (Wire wire : world.wires) {
            wire.down.isBroken = true;
            wire.close();
        }
    }

    @Test
    void aSpaceThatIsLoadedBeforeTheRestoreIsNoticed_doesNotReuseTheNumbersOfLostEvents() {
        try (World world = world(1)) {
            World.Server east = world.servers.get(0);
            World.Device ann = world.devices.get(0);
            long backup = world.model.moment();
            items(east.run).add("milk");
            world.pass(3_000);
            disconnect(world, ann);
            world.servers.forEach(server -> world.kill(server.run));
            east.run.line.expire();
            world.servers.forEach(World.Server::start); // east has its identity again, and no space loaded

            world.database.restore(backup);
            CompletableFuture<Void> tea =
                    east.run.space(SPACE).confirm(() -> items(east.run).add("tea"));
            world.pass(10_000);
            ann.isOffline = false;
            world.pass(10_000);

            assertEquals(Set.of("milk"), items(east.run).elements());
            assertEquals(Set.of("milk"), items(ann.run).elements());
            assertTrue(tea.isCompletedExceptionally());
        }
    }

    /* Each server adds its name, which only Ann has after the restore. The servers start with their old identities. */
    private static void restoreWithTheOldIdentities(World world) {
        long backup = world.model.moment();
        world.servers.forEach(server -> items(server.run).add(server.name));
        world.pass(5_000);
        disconnect(world, world.devices.get(0));
        world.servers.forEach(server -> world.kill(server.run));
        world.agenda.skip(Duration.ofSeconds(1));
        world.database.restoreUnnoticed(backup);
        world.servers.forEach(World.Server::start);
    }

    private static CompletableFuture<Void> add(Run run, String space, String item) {
        return run.space(space).confirm(() -> run.space(space).set("items").add(item));
    }

    private static void connect(World world, World.Device device, World.Server server) {
        device.server = server;
        device.isOffline = false;
        world.pass(10_000);
    }

    @Test
    void whileOneServerTakesLostEventsBack_anotherStoresNoChangeUnderTheirNumbers() {
        try (World world = world(1)) {
            World.Server east = world.servers.get(0);
            World.Server west = world.servers.get(1);
            World.Device ann = world.devices.get(0);
            restoreWithTheOldIdentities(world);
            CompletableFuture<Void> tea = add(west.run, SPACE, "tea"); // it has the number of a lost event
            west.run.line.cutNow();
            east.run.line.cutAtNextChanges(false);

            connect(world, ann, east); // east ends the pool and accepts the lost events, but cannot store them yet
            assertEquals(Set.of("east", "west"), items(east.run).elements());
            west.run.line.isCut = false;
            world.pass(10_000);
            east.run.line.cutNow();
            east.run.line.isCut = false;
            world.pass(20_000);

            world.servers.forEach(server ->
                    assertEquals(Set.of("east", "west"), items(server.run).elements()));
            assertEquals(Set.of("east", "west"), items(ann.run).elements());
            assertEquals(List.of(), ann.run.losses);
            assertTrue(tea.isCompletedExceptionally());
            assertEquals(
                    Set.of("tea"), west.run.losses.get(0).copy().set("items").elements());
        }
    }

    @Test
    void aServerWhoseCommitIsInDoubt_doesNotTakeTheReturnedEventsForItsOwn() {
        try (World world = world(1)) {
            World.Server west = world.servers.get(1);
            restoreWithTheOldIdentities(world);
            west.run.line.cutAtNextChanges(false);
            var unused = add(west.run, SPACE, "tea");
            world.pass(3_000);
            connect(world, world.devices.get(0), world.servers.get(0));
            west.run.line.cutNow();
            west.run.line.isCut = false;

            west.run.space(SPACE).refresh();

            assertEquals(Set.of("tea"), items(west.run).elements());
            world.pass(20_000);
            assertEquals(Set.of("east", "west"), items(west.run).elements());
            assertEquals(
                    Set.of("tea"), west.run.losses.get(0).copy().set("items").elements());
        }
    }

    @Test
    void whenADeviceShowsTheRestore_aServerKeepsTheChangesThatFollowItsStoredOnes() {
        try (World world = world(1)) {
            World.Server east = world.servers.get(0);
            World.Server west = world.servers.get(1);
            restoreWithTheOldIdentities(world);
            var unused = add(west.run, "news", "rain");
            world.pass(3_000);
            CompletableFuture<Void> sun = add(west.run, "news", "sun");
            west.run.line.cutNow();

            connect(world, world.devices.get(0), east);
            west.run.line.isCut = false;
            world.pass(20_000);

            assertEquals(1, west.run.stepped().spaces().stats().fences());
            assertEquals(
                    Set.of("rain", "sun"), east.run.space("news").set("items").elements());
            assertTrue(sun.isDone() && !sun.isCompletedExceptionally());
            assertEquals(List.of(), west.run.losses);
        }
    }

    @Test
    void aFailoverAfterTheRestoreWasNoticed_keepsTheFirstChangeOfASpace() {
        try (World world = world(1)) {
            World.Server east = world.servers.get(0);
            World.Server west = world.servers.get(1);
            restoreWithTheOldIdentities(world);
            connect(world, world.devices.get(0), east);
            world.pass(10_000);
            CompletableFuture<Void> tea = add(west.run, SPACE, "tea");

            world.database.restore(world.model.moment());
            world.pass(20_000);

            assertEquals(Set.of("east", "west", "tea"), items(east.run).elements());
            assertTrue(tea.isDone() && !tea.isCompletedExceptionally());
        }
    }

    @Test
    void aClientThatGotMoreThanItsTagStandsFor_bringsItBack() {
        for (long seed = 0; seed < 8; seed++) {
            try (World world = world(seed)) {
                World.Device ann = world.devices.get(0);
                long backup = world.model.moment();
                world.servers.forEach(server -> items(server.run).add("milk"));
                var unused = ann.run.space(SPACE).sync().synced();
                while (items(ann.run).isEmpty()) {
                    world.pass(1);
                }
                disconnect(world, ann);
                world.pass(2_000);

                world.servers.forEach(server -> world.kill(server.run));
                world.database.restore(backup);
                world.servers.forEach(World.Server::start);
                ann.isOffline = false;
                world.pass(10_000);

                assertEquals(Set.of("milk"), items(world.servers.get(0).run).elements(), "seed " + seed);
            }
        }
    }
}
