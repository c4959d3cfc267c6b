// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import static org.crdt4j.checks.schedules.control.Scenario.pick;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CopyOnWriteArraySet;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.IntFunction;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.checks.schedules.control.Scenario.Plan;
import org.crdt4j.checks.schedules.control.Scheduler.Task;
import org.crdt4j.net.storage.RecordingDisk;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.Transaction;
import org.crdt4j.set.AddWinsSet;

/** Threads that write, beside closing, snapshots and exports. */
final class StorageScenarios {

    private StorageScenarios() {}

    /** Beside close, a write is stored if it returns, and refused with an IllegalStateException otherwise. A waiter wakes up. */
    static Plan close(Random random) {
        int third = random.nextInt(6);
        Replica peer = Replicas.open(2);
        peer.counter("other").increment();
        VersionVector never = peer.version();
        return new Plan("third=" + third, threads -> {
            InMemoryStorage storage = new InMemoryStorage();
            Replica replica = Replicas.builder(1).storage(storage).open();
            Set<Integer> returned = new HashSet<>();
            Set<Integer> heard = new CopyOnWriteArraySet<>();
            replica.<Integer>set("s")
                    .onChange(event -> heard.addAll(event.change().added()));
            threads.together(
                    () -> Replicas.unlessClosed(() -> {
                        replica.set("s").add(1);
                        returned.add(1);
                        replica.update(tx -> tx.set("s").add(2));
                        returned.add(2);
                    }),
                    replica::close,
                    () -> {
                        switch (third) {
                            case 0 ->
                                Replicas.unlessClosed(() -> assertTrue(
                                        replica.await(never, Replicas.LIMIT), "a waiter slept through close"));
                            case 1 -> replica.close();
                            case 2 -> Replicas.unlessClosed(replica::checkpoint);
                            case 3 -> Replicas.unlessClosed(replica::compact);
                            case 4 ->
                                replica.mapOf("m", AddWinsSet.<Integer>type()).size();
                            default ->
                                replica.operations("o", OpPnCounter.type()).value();
                        }
                    });
            assertEquals(returned, replica.set("s").value(), "in memory");
            assertEquals(returned, heard, "heard");
            assertEquals(
                    returned,
                    Replicas.builder(1).storage(storage).open().set("s").value(),
                    "stored");
        });
    }

    /** A replica without a node closes in one step: after it has refused a write, it also refuses a listener and a message. */
    static Plan refusals(Random random) {
        boolean listens = random.nextBoolean();
        byte[] push =
                Replicas.pushes(Replicas.open(2), peer -> peer.set("s").add(2)).getFirst();
        return new Plan("listens=" + listens, threads -> {
            Replica replica = Replicas.open(1);
            ReplicatedSet<Integer> set = replica.set("s");
            threads.together(replica::close, () -> {
                try {
                    set.add(1);
                } catch (IllegalStateException _) {
                    assertThrows(
                            IllegalStateException.class,
                            listens ? () -> set.onChange(_ -> {}) : () -> replica.receive(push));
                }
            });
        });
    }

    /** An export, a snapshot or a stream of messages beside transactions has each of them whole or not at all. */
    static Plan export(Random random, List<Kind<?>> kinds) {
        Kind<?> kind = pick(random, kinds);
        int way = random.nextInt(3);
        int filled = pick(random, List.of(1, Replicas.ARE_SMALL ? 3 : 70));
        Replica twin = Replicas.open(1);
        List<Object> states = new ArrayList<>();
        IntFunction<Consumer<Transaction>> change = n -> tx -> {
            kind.in(tx, "a").write(n);
            tx.counter("z").increment();
        };
        int which = kind.name().equals("boundedCounter") ? 0 : random.nextInt(8);
        for (int n = 0; n < filled + 2; n++) {
            states.add(kind.in(twin, "a").read(which));
            twin.update(change.apply(n));
        }
        states.add(kind.in(twin, "a").read(which));
        return new Plan(kind.name() + " way=" + way + " filled=" + filled, threads -> {
            InMemoryStorage storage = new InMemoryStorage();
            Replica replica =
                    Replicas.builder(1).storage(storage).recentEventBytes(0).open();
            for (int n = 0; n < filled; n++) {
                replica.update(change.apply(n));
            }
            Replica copy = Replicas.open(2);
            threads.together(
                    () -> {
                        replica.update(change.apply(filled));
                        replica.update(change.apply(filled + 1));
                    },
                    () -> copy(replica, copy, way),
                    () -> {
                        kind.in(replica, "a").read(which);
                        replica.compact();
                    });
            assertEquals(
                    states.get((int) copy.counter("z").value()),
                    kind.in(copy, "a").read(which),
                    "in the copy");
            replica.close();
            Replica again = Replicas.builder(1).storage(storage).open();
            assertEquals(states.get(filled + 2), kind.in(again, "a").read(which), "after a restart");
        });
    }

    private static void copy(Replica replica, Replica copy, int way) throws IOException {
        if (way == 0) {
            Path file = Files.createTempDirectory("export").resolve("file");
            replica.exportTo(file);
            copy.importFrom(file);
            Files.delete(file);
            Files.delete(file.getParent());
        } else if (way == 1) {
            replica.checkpoint();
            Replicas.copy(replica, copy);
        } else {
            replica.messagesSince(copy.version()).forEachRemaining(copy::receive);
        }
    }

    /** An update is forced before it returns, and before a listener or a sink gets it, also beside a snapshot or close. */
    static Plan durable(Random random) {
        int snapshots = random.nextInt(3);
        boolean closes = random.nextBoolean();
        return new Plan("snapshots=" + snapshots + " closes=" + closes, threads -> {
            try (RecordingDisk disk = new RecordingDisk()) {
                Replica replica = Replicas.builder(1).storage(disk.storage()).open();
                List<String> faults = new CopyOnWriteArrayList<>();
                Set<String> returned = new CopyOnWriteArraySet<>();
                replica.<String>set("s")
                        .onChange(event -> event.change().added().stream()
                                .filter(each -> !disk.hasForced(each))
                                .forEach(faults::add));
                Function<String, Task> writing = word -> () -> Replicas.unlessClosed(() -> {
                    for (String each : List.of(word + "1#", word + "2#")) {
                        replica.set("s").add(each);
                        returned.add(each);
                        assertTrue(disk.hasForced(each), each + " has returned but is not forced");
                    }
                });
                threads.together(writing.apply("qwrtz"), writing.apply("xcvbn"), () -> {
                    for (int n = 0; n < snapshots; n++) {
                        replica.checkpoint();
                    }
                    if (closes) {
                        replica.close();
                    }
                });
                replica.close();
                assertEquals(List.of(), faults, "what a listener has got is not forced");
                assertEquals(Optional.empty(), replica.storageFailure(), "failure");
                try (Replica again = Replicas.builder(1).storage(disk.storage()).open()) {
                    assertEquals(returned, again.set("s").value(), "after a restart");
                }
            }
        });
    }
}
