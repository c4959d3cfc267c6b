// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Line;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Large downloads take turns, and go on where they have stopped. */
final class DownloadsTest {

    private static final String SPACE = "inspection";

    private final Devices devices = new Devices();
    private final Store database = new MemoryStore();
    private final Store file = new MemoryStore();
    private final SplittableRandom random = new SplittableRandom(1);

    @AfterEach
    void close() {
        devices.close();
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aBrokenDownloadGoesOnAfterARestartAtAnotherServerAndAChange(boolean hasSmallObjects) {
        Server first = devices.server(database);
        Space space = first.space(SPACE);
        if (hasSmallObjects) {
            int tasks = Scale.isFull() ? 5_000 : 1_000;
            stored(space, () -> {
                for (int task = 0; task < tasks; task++) {
                    space.document("task/" + task).write(Map.of("title", text(1_000_000 / tasks)));
                }
            });
        } else {
            addPhotos(space, Scale.isFull() ? 30 : 12);
        }
        long whole = download(first, new MemoryStore()).cable().bytesDown.get();

        long before = breakAfter(first, whole * 2 / 3);
        Server second = devices.server(database);
        Space changed = second.space(SPACE);
        stored(
                changed,
                () -> changed.update(tx -> {
                    tx.document("task/7").write(Map.of("title", "changed"));
                    tx.list("photos").add("another");
                }));
        Device again = download(second, file);

        long total = before + again.cable().bytesDown.get();
        assertTrue(total < whole * 1.2, total + " bytes in place of " + whole);
        assertEquals(
                changed.list("photos").size(), again.space(SPACE).list("photos").size());
        assertEquals(changed.names("", "", 9_999), again.space(SPACE).names("", "", 9_999));
        assertEquals(
                changed.document("task/7").toMap(),
                again.space(SPACE).document("task/7").toMap());
        assertEquals(List.of(), file.marks(SPACE, "download/", "", 1));
    }

    @Test
    void theBlocksOfABrokenDownloadLeaveTheDeviceWhenAccessEnds() {
        Server server = devices.server(database);
        addPhotos(server.space(SPACE), 10);
        breakAfter(server, 500_000);
        assertNotEquals(List.of(), file.marks(SPACE, "download/", "", 1));

        devices.access.put("ann " + SPACE, Access.NONE);
        devices.device(() -> "ann", new Cable(server.endpoint()), file);

        until(() -> file.marks(SPACE, "download/", "", 1).isEmpty());
    }

    @Test
    void aLargeDownloadWaitsForALargeSnapshot_andASmallOneDoesNot() {
        Server server = devices.server(database, builder -> builder.memory(8 << 20), limits -> limits);
        Space space = server.space(SPACE);
        stored(server.space("small"), server.space("small").counter("n")::increment);
        Line.Held snapshot = server.process().line().holdBefore("snapshot");
        byte[] photo = new byte[600_000];
        random.nextBytes(photo);
        stored(
                space,
                () -> space.update(tx -> {
                    for (int copy = 0; copy < 5; copy++) {
                        tx.register("photo" + copy).assign(photo);
                    }
                }));
        snapshot.awaitArrival();

        Device ann = devices.device("ann", server);
        CompletableFuture<Void> large = ann.space(SPACE).sync().synced();
        until(() -> ann.cable().frames.stream().anyMatch(Frame.Sync.class::isInstance));
        assertEquals(1, ann.synced("small").counter("n").value());
        assertTrue(ann.cable().bytesDown.get() < 1_000);

        snapshot.resume();
        until(() -> {
            server.tick(Duration.ofMillis(100));
            return large.isDone();
        });
        assertArrayEquals(
                photo, ann.space(SPACE).<byte[]>register("photo4").value().orElseThrow());
    }

    @Test
    @Tag("long")
    void aSlowDownloadHoldsUpOnlyLargeOnes_andOnlyForItsTurn() {
        Server server = devices.server(
                database,
                builder -> builder.memory(1 << 20),
                limits -> limits.maxWaitingBytes(64 << 10).bytesPerSecond(64 << 10));
        addPhotos(server.space(SPACE), 25);
        stored(server.space("small"), server.space("small").counter("n")::increment);
        Device ann = devices.device("ann", server);
        CompletableFuture<Void> anns = ann.space(SPACE).sync().synced();
        until(() -> ann.cable().bytesDown.get() > 200_000);

        Device bob = devices.device("bob", server);
        var unused = bob.space(SPACE).sync().synced();
        until(() -> bob.cable().frames.stream().anyMatch(Frame.Sync.class::isInstance));
        assertEquals(1, bob.synced("small").counter("n").value());
        assertTrue(bob.cable().bytesDown.get() < 1_000);
        assertEquals(State.RECEIVING, bob.status(SPACE).state());

        server.tick(Duration.ofSeconds(31));
        until(() -> bob.cable().bytesDown.get() > 200_000);
        assertFalse(anns.isDone());

        until(() -> {
            server.tick(Duration.ofSeconds(1));
            ann.cable().fire(delay -> delay.toMillis() <= 1_000);
            return anns.isDone();
        });
        done(anns);
        assertEquals(25, ann.space(SPACE).list("photos").size());
        assertTrue(ann.cable().bytesDown.get() < 2_700_000, ann.cable().bytesDown + " bytes");
    }

    @Test
    void differentLargeSpacesAreReadInTurn_andSmallOnesAtOnce() {
        Server writer = devices.server(database);
        List<String> large = List.of("a", "b", "c");
        large.forEach(name -> addPhotos(writer.space(name), 3));
        stored(writer.space("small"), writer.space("small").counter("n")::increment);
        Server server = devices.server(database, builder -> builder.memory(1 << 20), limits -> limits);
        Line line = server.process().line();
        Line.Held first = line.holdAfter("read");
        List<Device> readers = large.stream()
                .map(name -> devices.device("reader of " + name, server))
                .toList();
        List<CompletableFuture<Void>> all = IntStream.range(0, 3)
                .mapToObj(index ->
                        readers.get(index).space(large.get(index)).sync().synced())
                .toList();
        first.awaitArrival();
        until(() -> line.calls("size") == 2);
        assertEquals(1, line.calls("read"));

        assertEquals(
                1, devices.device("ann", server).synced("small").counter("n").value());
        assertTrue(all.stream().noneMatch(CompletableFuture::isDone));
        first.resume();
        all.forEach(each -> done(each));
        assertEquals(3, readers.get(2).space("c").list("photos").size());
    }

    /* returns the bytes that have come */
    private long breakAfter(Server server, long bytes) {
        Cable cable = new Cable(server.endpoint());
        cable.cutAt(frame -> cable.bytesDown.get() > bytes);
        Device device = devices.device(() -> "ann", cable, file);
        CompletableFuture<Void> synced = device.space(SPACE).sync().synced();
        until(cable::isCut);
        device.await(SPACE, State.OFFLINE);
        assertFalse(synced.isDone());
        assertEquals(List.of(), device.space(SPACE).names("", "", 1), "nothing shows before all has come");
        device.spaces().close();
        return cable.bytesDown.get();
    }

    private Device download(Server server, Store store) {
        Device device = devices.device(() -> "ann", new Cable(server.endpoint()), store);
        device.synced(SPACE);
        return device;
    }

    private void addPhotos(Space space, int count) {
        for (int photo = 0; photo < count; photo++) {
            stored(space, () -> space.list("photos").add(text(100_000)));
        }
    }

    private String text(int length) {
        char[] letters = new char[length];
        for (int index = 0; index < length; index++) {
            letters[index] = (char) random.nextInt('a', 'z' + 1);
        }
        return new String(letters);
    }
}
