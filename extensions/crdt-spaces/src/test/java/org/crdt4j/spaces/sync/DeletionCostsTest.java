// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;
import org.crdt4j.spaces.Stepped;
import org.crdt4j.spaces.log.Entries;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A client that has missed deletions downloads only these, and what they leave behind stays in proportion. */
@Tag("slow")
final class DeletionCostsTest {

    private static final String SPACE = "tasks";
    private static final Duration MONTH = Duration.ofDays(30);

    private final Devices devices = new Devices();
    private final Store database = new MemoryStore();
    private final Store file = new MemoryStore();
    private final SplittableRandom random = new SplittableRandom(1);
    private volatile Instant now = Instant.now().minus(MONTH.multipliedBy(12));

    @AfterEach
    void close() {
        devices.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void oneDeletionCostsAFewHundredBytesAfterSnapshotsAndARestart(boolean forgets) {
        UnaryOperator<SpacesBuilder> settings = builder -> forgets ? builder.forgetAfter(MONTH) : builder;
        Server first = server(settings);
        int tasks = Scale.isFull() ? 1_000 : 200;
        write(first, 0, tasks);
        visit(first).spaces().close();
        delete(first, 7, 8);
        replaceLog(first);
        replaceLog(first);
        first.process().spaces().close();

        Device back = visit(server(settings));

        assertEquals(tasks - 1, back.space(SPACE).names("task/", "", 2_000).size());
        assertTrue(back.cable().bytesDown.get() < 500, back.cable().bytesDown + " bytes");
    }

    @Test
    @Tag("long")
    void deletedObjectsGoWhenTheyOutweighTheOthers() {
        Server server = server(builder -> builder);
        write(server, 0, 1_000);
        visit(server).spaces().close();
        delete(server, 10, 1_000);
        replaceLog(server);

        try (Replica any = Replica.builder("any").open()) {
            List<byte[]> snapshot =
                    Entries.unpack(database.read(SPACE, 0).snapshot().data());
            int objects = ReplicaHost.of(any).log().objectsIn(snapshot).size();
            assertTrue(objects < 100, objects + " objects");
        }
        assertEquals(
                10,
                visit(server(builder -> builder))
                        .space(SPACE)
                        .names("task/", "", 2_000)
                        .size());
    }

    @Test
    @Tag("long")
    void aDeviceForgetsWhatTheServerHasForgotten() {
        Server server = server(builder -> builder.forgetAfter(MONTH).replicas(replica -> replica.time(() -> now)));
        Space space = server.space(SPACE);
        write(server, 0, 1_000);
        List<Long> keys = random.longs(2_000).boxed().toList();
        stored(space, () -> keys.forEach(key -> space.<Long, Integer>map("map").put(key, 1)));
        visitForgetting(server);
        delete(server, 1, 1_000);
        stored(space, () -> keys.forEach(space.map("map")::remove));
        visitForgetting(server);
        long before = storedBytes(file);

        for (int month = 0; month < 3; month++) {
            now = now.plus(MONTH).plusSeconds(1);
            replaceLog(server);
        }
        visitForgetting(server);

        assertTrue(before > 40_000 && storedBytes(file) < 2_000, before + " bytes, then " + storedBytes(file));
        assertEquals(1, visit(server).space(SPACE).names("task/", "", 2_000).size());
    }

    private Server server(UnaryOperator<SpacesBuilder> settings) {
        return devices.server(database, settings, limits -> limits);
    }

    private Device visit(Server server) {
        Device device = devices.device(() -> "ann", new Cable(server.endpoint()), file);
        device.synced(SPACE);
        return device;
    }

    private void visitForgetting(Server server) {
        try (Spaces device = Spaces.builder("device")
                .store(new Line(file).store())
                .server(new Cable(server.endpoint()), () -> "ann")
                .forgetAfter(MONTH)
                .open()) {
            done(device.space(SPACE).sync().synced());
        }
    }

    private void write(Server server, int from, int to) {
        Space space = server.space(SPACE);
        stored(space, () -> {
            for (int task = from; task < to; task++) {
                space.document("task/" + task).write(Map.of("title", "title " + random.nextLong()));
            }
        });
    }

    private static void delete(Server server, int from, int to) {
        Space space = server.space(SPACE);
        stored(space, () -> {
            for (int task = from; task < to; task++) {
                space.document("task/" + task).delete();
            }
        });
    }

    /* returns when a snapshot has all earlier changes */
    private void replaceLog(Server server) {
        Space space = server.space(SPACE);
        long position = database.read(SPACE, 0).head().position();
        while (!hasSnapshotBeyond(position)) {
            stored(space, () -> space.register("draft").assign("x".repeat(20_000)));
            stored(space, () -> space.register("draft").assign("done"));
            Stepped.awaitSnapshots(server.process().spaces());
        }
    }

    private boolean hasSnapshotBeyond(long position) {
        Store.Snapshot snapshot = database.read(SPACE, 0).snapshot();
        return snapshot != null && snapshot.position() > position;
    }

    private static long snapshotBytes(Store store) {
        Store.Snapshot snapshot = store.read(SPACE, 0).snapshot();
        return snapshot == null ? 0 : snapshot.data().length;
    }

    private static long storedBytes(Store store) {
        return snapshotBytes(store)
                + store.read(SPACE, 0).entries().stream()
                        .mapToLong(entry -> entry.data().length)
                        .sum();
    }
}
