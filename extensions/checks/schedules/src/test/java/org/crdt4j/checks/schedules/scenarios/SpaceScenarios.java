// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.crdt4j.checks.schedules.control.Scenario;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.replica.ReplicatedTable;
import org.crdt4j.replica.TableIndex;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.testing.Await;
import org.crdt4j.testkit.spaces.TestClient;
import org.crdt4j.testkit.spaces.TestServer;

/** Threads of the application beside the threads of spaces, which are paused too. */
public final class SpaceScenarios {

    private SpaceScenarios() {}

    public static Map<String, Scenario> all() {
        Map<String, Scenario> all = new LinkedHashMap<>();
        all.put("space", new Scenario(8, random -> twoProcesses(random, Kinds.ALL)));
        all.put("spaceCloses", new Scenario(6, SpaceScenarios::closes));
        all.put("device", new Scenario(4, SpaceScenarios::device));
        all.put("tableInSpace", new Scenario(4, random -> twoProcesses(random, TableKinds.ALL)));
        all.put("tableOnDevice", new Scenario(4, SpaceScenarios::tableOnDevice));
        return all;
    }

    /** Threads of two processes load one space and write to it. What is confirmed is in the store, and a token leads to it. */
    static Plan twoProcesses(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(
                random,
                kinds.stream().filter(each -> !each.name().matches("op.*|tree")).toList());
        boolean unloads = random.nextBoolean();
        return new Plan(kind.name() + " unloads=" + unloads, threads -> {
            MemoryStore store = new MemoryStore();
            try (Spaces a = open("a", store, unloads);
                    Spaces b = open("b", store, unloads)) {
                Space here = a.space("cart");
                Space there = b.space("cart");
                threads.together(
                        () -> {
                            await(here.confirm(() -> here.update(tx -> {
                                kind.in(tx, "x").write(1000);
                                tx.counter("z").increment(1);
                            })));
                            assertTrue(
                                    there.await(here.readToken(), Replicas.LIMIT),
                                    "a confirmed change has not arrived");
                            assertEquals(1, there.counter("z").value() % 10, "await has returned before the data");
                        },
                        () -> {
                            await(a.space("other")
                                    .confirm(() -> a.space("other").counter("z").increment()));
                            await(here.confirm(() -> here.counter("z").increment(10)));
                        },
                        () -> await(there.confirm(() -> there.counter("z").increment(100))));
                try (Spaces later = open("later", store, false)) {
                    assertEquals(111, later.space("cart").counter("z").value(), "in the store");
                    assertEquals(
                            kind.in(here, "x").read(0),
                            kind.in(later.space("cart"), "x").read(0),
                            "in the store");
                }
            }
        });
    }

    /** Beside close, a write is stored if it returns, and refused with an IllegalStateException otherwise. */
    static Plan closes(Random random) {
        boolean isLoaded = random.nextBoolean();
        return new Plan("isLoaded=" + isLoaded, threads -> {
            MemoryStore store = new MemoryStore();
            Set<String> returned = ConcurrentHashMap.newKeySet();
            try (Spaces spaces = open("a", store, false)) {
                if (isLoaded) {
                    spaces.space("cart").set("s").size();
                }
                Function<String, Task> writing = word -> () -> {
                    try {
                        for (String each : List.of(word + 1, word + 2)) {
                            spaces.space("cart").set("s").add(each);
                            returned.add(each);
                        }
                    } catch (IllegalStateException refusal) {
                        assertTrue(refusal.getMessage().contains("closed"), refusal.toString());
                    }
                };
                threads.together(writing.apply("a"), writing.apply("b"), spaces::close);
            }
            try (Spaces later = open("later", store, false)) {
                assertEquals(returned, later.space("cart").set("s").value(), "in the store");
            }
        });
    }

    /** Two threads of a device and its server write to one space. The server has what it has confirmed, and both end with all. */
    static Plan device(Random random) {
        boolean reconnects = random.nextBoolean();
        return new Plan("reconnects=" + reconnects, threads -> {
            try (TestServer server = TestServer.start()) {
                TestClient client = server.client("ann");
                Space atDevice = client.sync("list");
                Space atServer = server.space("list");
                threads.together(
                        () -> {
                            await(atDevice.sync()
                                    .confirm(() -> atDevice.set("s").add("a")));
                            assertTrue(atServer.set("s").contains("a"), "the server lacks what it has confirmed");
                        },
                        () -> {
                            if (reconnects) {
                                client.goOffline();
                                client.goOnline();
                            }
                            atDevice.set("s").add("b");
                        },
                        () -> await(atServer.confirm(() -> atServer.set("s").add("c"))));
                assertEquals(Set.of("a", "b", "c"), client.sync("list").set("s").value(), "at the device");
                assertEquals(Set.of("a", "b", "c"), atServer.set("s").value(), "at the server");
            }
        });
    }

    /** A device deletes a record that its server changes, and both create one. Indexes show what is confirmed, and live pages end with all. */
    static Plan tableOnDevice(Random random) {
        boolean reconnects = random.nextBoolean();
        return new Plan("reconnects=" + reconnects, threads -> {
            try (TestServer server = TestServer.start()) {
                Space atServer = server.space("board");
                ReplicatedTable<Integer, Card> table = Card.tableIn(atServer);
                TableIndex<Integer, Boolean, Card> index = table.index(_ -> true, Card.LATEST_FIRST);
                await(atServer.confirm(() -> table.at(1).create(Card.of(1, 0))));
                TestClient client = server.client("ann");
                Space atDevice = client.sync("board");
                Map<Space, List<Card>> pages = new ConcurrentHashMap<>();
                for (Space space : List.of(atServer, atDevice)) {
                    index.within(space).onChange(true, 9, page -> pages.put(space, List.copyOf(page)));
                }
                threads.together(
                        () -> {
                            await(atDevice.sync()
                                    .confirm(() -> table.within(atDevice).at(2).create(Card.of(2, 2))));
                            assertTrue(index.get(true).ids().contains(2), "the server lacks what it has confirmed");
                        },
                        () -> {
                            if (reconnects) {
                                client.goOffline();
                                client.goOnline();
                            }
                            table.within(atDevice).at(1).delete();
                            assertFalse(table.within(atDevice).ids().contains(1), "a deleted record is listed");
                        },
                        () -> await(atServer.confirm(() -> atServer.update(tx -> {
                            table.within(tx).at(1).update(Card::next);
                            table.within(tx).at(3).create(Card.of(3, 3));
                        }))));
                client.sync("board");
                List<Card> expected = List.of(Card.of(3, 3), Card.of(2, 2));
                for (Space space : List.of(atServer, atDevice)) {
                    assertEquals(expected, index.within(space).get(true), "an index");
                    assertEquals(List.of(2, 3), table.within(space).ids(), "the IDs");
                    Await.until("a page has the last change", () -> expected.equals(pages.get(space)));
                }
            }
        });
    }

    /* With a budget of one byte, each space that is loaded displaces the other. */
    private static Spaces open(String name, MemoryStore store, boolean unloads) {
        SpacesBuilder builder = Spaces.builder(name).store(store);
        return (unloads ? builder.memory(1) : builder).open();
    }

    private static void await(Future<?> future) throws Exception {
        future.get(Replicas.LIMIT.toSeconds(), TimeUnit.SECONDS);
    }
}
