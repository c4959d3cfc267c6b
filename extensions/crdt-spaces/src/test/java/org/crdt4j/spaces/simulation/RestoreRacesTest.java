// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.simulation;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashMap;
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
