// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.reflect.Proxy;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Processes;
import org.crdt4j.faults.Processes.Running;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The head of a loaded space never passes what is applied, so equal tags mean equal content. */
final class TagsTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @TempDir
    Path directory;

    @AfterEach
    void close() {
        devices.close();
    }

    private Path export(String prefix, int objects) {
        Path file = directory.resolve(prefix + ".crdt");
        try (Replica source = Replica.builder("source").open()) {
            for (int index = 0; index < objects; index++) {
                source.<String>register(prefix + index).assign("value " + index);
            }
            source.exportTo(file);
        }
        return file;
    }

    @Test
    void import_isNotCommittedBeforeItIsApplied() {
        Running server = devices.server(database).process();
        List<byte[]> messages = new ArrayList<>();
        try (Replica source = Replica.builder("source").open()) {
            source.onPush(messages::add);
            source.counter("a").increment();
            source.counter("b").increment();
        }
        Space other = server.space("other");
        List<Long> positions = new ArrayList<>();

        done(server.spaces().engine.spaces.use("shop", loaded -> {
            loaded.merge(messages, message -> {
                /* The writer has had its chance when it has committed a later change. */
                done(CompletableFuture.runAsync(
                        () -> stored(other, () -> other.counter("n").increment())));
                positions.add(database.read("shop", 0).head().position());
                return ReplicaHost.of(loaded.replica()).log().importOne(message);
            });
            return loaded.confirmation();
        }));

        assertEquals(List.of(0L, 0L), positions);
        assertEquals(1, database.read("shop", 0).head().position());
    }

    @Test
    void connectedClient_getsAnImport_beforeItReportsStored() {
        Server server = devices.server(database);
        Device ann = devices.device("ann", server);
        Space shop = ann.synced("shop");

        server.space("shop").importFrom(export("article", 3_000));

        until(() -> shop.names("", "", 5_000).size() == 3_000);
    }

    @Test
    void hintsInTheWrongOrder_stillBringTheLastCommitToAClient() {
        List<Store.Listener> listeners = new CopyOnWriteArrayList<>();
        Store silent = (Store) Proxy.newProxyInstance(
                Store.class.getClassLoader(), new Class<?>[] {Store.class}, (proxy, method, arguments) -> {
                    if (!method.getName().equals("listen")) {
                        return method.invoke(database, arguments);
                    }
                    listeners.add((Store.Listener) arguments[0]);
                    ((Store.Listener) arguments[0]).listening();
                    return (Store.Subscription) () -> {};
                });
        Device ann = devices.device("ann", devices.server(silent));
        Space writer = devices.server(database).space("shop");

        for (int round = 1; round <= 50; round++) {
            stored(writer, () -> writer.counter("n").increment());
            long earlier = database.read("shop", 0).head().tag();
            ReplicatedCounter seen = ann.synced("shop").counter("n");
            stored(writer, () -> writer.counter("n").increment());
            long later = database.read("shop", 0).head().tag();
            for (long tag : List.of(later, earlier)) {
                listeners.forEach(listener -> listener.changed("shop", tag, 1));
            }
            long expected = 2L * round;
            until(() -> seen.value() == expected);
        }
    }

    @Test
    void underThreads_equalTagsMeanEqualContent() {
        long seed = Long.getLong("crdt4j.seed", 49);
        List<Server> servers = List.of(devices.server(database), devices.server(database));
        Device ann = devices.device("ann", servers.get(0));
        List<Path> files = IntStream.range(0, 8)
                .mapToObj(index -> export("file" + index + "-", 40))
                .toList();
        Map<Long, VersionVector> exact = new ConcurrentHashMap<>();
        Map<Long, VersionVector> least = new ConcurrentHashMap<>();
        List<CompletableFuture<Void>> threads = new ArrayList<>();
        for (int index = 0; index < 4; index++) {
            Server server = servers.get(index % 2);
            SplittableRandom random = new SplittableRandom(seed + index);
            Runnable work = () -> {
                for (int step = 0; step < Scale.of(150); step++) {
                    act(server.space("shop"), ann.space("shop"), files, random);
                    LoadedSpace.AtHead<VersionVector> seen = look(server);
                    least.merge(seen.head().tag(), seen.result(), VersionVector::meet);
                    if (seen.isExact()) {
                        assertEquals(
                                exact.computeIfAbsent(seen.head().tag(), tag -> seen.result()),
                                seen.result(),
                                "seed " + seed);
                    }
                }
            };
            threads.add(CompletableFuture.runAsync(work, task -> new Thread(task).start()));
        }
        threads.forEach(Processes::done);

        ann.synced("shop");
        for (Server server : servers) {
            stored(server.space("shop"), () -> {});
        }
        servers.forEach(server -> server.space("shop").refresh());
        assertTrue(look(servers.get(0)).isExact(), "seed " + seed);
        assertEquals(look(servers.get(0)), look(servers.get(1)), "seed " + seed);
        exact.forEach(
                (tag, version) -> assertEquals(version, least.get(tag), "a copy had less than its tag; seed " + seed));
    }

    private static void act(Space served, Space onDevice, List<Path> files, SplittableRandom random) {
        switch (random.nextInt(12)) {
            case 0 -> served.importFrom(files.get(random.nextInt(files.size())));
            case 1, 2 ->
                done(onDevice.sync().confirm(() -> onDevice.counter("n").increment()));
            case 3 -> served.counter("n").increment();
            case 4, 5 -> stored(served, () -> served.text("text").append("x"));
            default -> served.refresh();
        }
    }

    private static LoadedSpace.AtHead<VersionVector> look(Server server) {
        return server.process().spaces().engine.spaces.use("shop", loaded -> loaded.atHead(Replica::version));
    }
}
