// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients edit at random while cables break, clients restart and the database is restored. */
@Tag("slow")
final class RandomClientsTest {

    private static final int RUNS = Scale.of(2, 20);
    private static final long FIRST_SEED = Long.getLong("crdt4j.seed", 1);

    @Test
    void allEndWithTheSameContentAndExactCounts() {
        for (int run = 0; run < RUNS; run++) {
            long seed = FIRST_SEED + run;
            System.out.println("seed " + seed);
            try (Devices devices = new Devices()) {
                run(devices, new SplittableRandom(seed));
            }
        }
    }

    private static void run(Devices devices, SplittableRandom random) {
        Store database = new MemoryStore();
        Server server = devices.server(database);
        Store backup = Devices.backup(database);
        List<Device> clients = new ArrayList<>(
                List.of(devices.device("ann", server), devices.device("bob", server), devices.device("cy", server)));
        long count = 0;
        for (int step = 0; step < 45; step++) {
            int index = random.nextInt(clients.size());
            Device client = clients.get(index);
            int choice = random.nextInt(12);
            if (step == 8) {
                backup = Devices.backup(database);
            } else if (step == 30) {
                server.endpoint().close();
                server = devices.server(backup);
                for (Device each : clients) {
                    each.cable().leadTo(server.endpoint());
                }
            } else if (choice == 0) {
                client.cable().cut();
            } else if (choice == 1) {
                client.spaces().close();
                String user = List.of("ann", "bob", "cy").get(index);
                clients.set(index, devices.device(() -> user, client.cable(), client.store()));
            } else if (choice < 5) {
                synchronise(client);
            } else {
                client.space("list").counter("n").increment();
                count++;
                edit(client.space("list"), random);
            }
        }
        clients.forEach(RandomClientsTest::synchronise);
        clients.forEach(RandomClientsTest::synchronise);
        assertEquals(count, server.space("list").counter("n").value());
        for (Device client : clients) {
            assertEquals(content(server.space("list")), content(client.space("list")));
        }
    }

    private static void synchronise(Device client) {
        client.cable().mend();
        CompletableFuture<Void> synced = client.space("list").sync().synced();
        until(() -> {
            client.spaces().reconnect();
            return synced.isDone();
        });
        synced.join();
    }

    private static void edit(Space space, SplittableRandom random) {
        String word = "w" + random.nextInt(4);
        int choice = random.nextInt(9);
        int place = random.nextInt(1_000);
        space.update(tx -> {
            var text = tx.text("text");
            var list = tx.<String>movableList("list");
            switch (choice) {
                case 0 -> tx.<String>set("set").add(word);
                case 1 -> tx.set("set").remove(word);
                case 2 -> tx.<String, Integer>map("map").put(word, place);
                case 3 -> tx.map("map").remove(word);
                case 4, 5 -> text.insert(place % (text.length() + 1), word);
                case 6 -> text.delete(0, Math.min(1, text.length()));
                case 7 -> list.add(place % (list.size() + 1), word);
                default -> tx.set("set").delete();
            }
        });
    }

    private static List<Object> content(Space space) {
        return List.of(
                space.counter("n").value(),
                space.set("set").elements(),
                space.map("map").snapshot(),
                space.text("text").toString(),
                space.movableList("list").elements());
    }
}
