// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.faults.Processes;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Bytes, loads and commits follow what has changed, and a change of any size gets through. */
@Tag("slow")
final class SyncCostsTest {

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();

    @AfterEach
    void close() {
        devices.close();
    }

    @Test
    void aKeystrokeInALongTextTakesLessThanAHundredBytesUp() {
        Server server = devices.server(database);
        Device ann = devices.device("ann", server);
        Device bob = devices.device("bob", server);
        var text = ann.space("doc/paper").text("text");
        SplittableRandom random = new SplittableRandom(1);
        for (int edit = 0; edit < 5_000; edit++) {
            text.insert(random.nextInt(text.length() + 1), "some words ");
        }
        ann.synced("doc/paper");
        var bobs = bob.synced("doc/paper").text("text");
        ann.await("doc/paper", State.STORED);

        long up = ann.cable().bytesUp.get();
        long down = bob.cable().bytesDown.get();
        for (int key = 0; key < 20; key++) {
            text.insert(1_000 + key, "x");
            until(() -> bobs.length() == text.length());
            ann.await("doc/paper", State.STORED);
        }
        up = (ann.cable().bytesUp.get() - up) / 20;
        down = (bob.cable().bytesDown.get() - down) / 20;
        System.out.println("a keystroke: " + up + " bytes up, " + down + " down");
        assertTrue(up <= 100 && down <= 200, up + " up, " + down + " down");
    }

    @Test
    @Tag("long")
    void reconnectingLoadsOnlyTheSpacesThatChanged() {
        Server first = devices.server(database);
        Device ann = devices.device("ann", first);
        List<CompletableFuture<Void>> all = new ArrayList<>();
        for (int index = 0; index < 1_000; index++) {
            Space space = ann.space("list/" + index);
            all.add(space.sync().confirm(() -> space.counter("n").increment()));
        }
        all.forEach(Processes::done);
        for (int index = 0; index < 1_000; index++) {
            ann.await("list/" + index, State.STORED);
        }
        ann.spaces().close();
        List<String> changed = List.of("list/1", "list/500", "list/999");
        changed.forEach(name -> stored(first.space(name), first.space(name).counter("n")::increment));

        Server second = devices.server(database);
        Device again = devices.device(() -> "ann", new Cable(second.endpoint()), ann.store());
        for (int index = 0; index < 1_000; index++) {
            again.await("list/" + index, State.STORED);
        }
        long bytes = again.cable().bytesUp.get() + again.cable().bytesDown.get();
        System.out.println("reconnecting with 3 of 1,000 spaces changed: " + bytes + " bytes");
        assertEquals(3, again.spaces().stats().loads());
        assertEquals(3, second.process().spaces().stats().loads());
        assertTrue(bytes <= 4_052, bytes + " bytes");
        changed.forEach(name -> assertEquals(2, again.space(name).counter("n").value()));
    }

    @Test
    @Tag("long")
    void aLargeOfflineEditGoesUpInPartsAndGoesOnAfterABreak() {
        Server server = devices.server(
                database,
                builder -> builder,
                limits -> limits.maxMessageBytes(64 << 10).bytesPerSecond(1 << 30));
        Device ann = devices.device("ann", server);
        ann.goOffline("list");
        Space list = ann.space("list");
        SplittableRandom random = new SplittableRandom(1);
        list.update(tx -> random.longs(40_000).forEach(tx.<Long>set("numbers")::add));
        for (int line = 0; line < 2_000; line++) {
            list.text("text").append(random.longs(5).boxed().toList().toString());
        }
        AtomicInteger parts = new AtomicInteger();
        AtomicReference<SyncStatus> midway = new AtomicReference<>();
        ann.cable().mend();
        ann.cable().cutAt(frame -> {
            midway.set(ann.status("list"));
            return frame instanceof Frame.Sync sync && sync.upload().length > 0 && parts.incrementAndGet() == 10;
        });
        until(() -> {
            ann.spaces().reconnect();
            return ann.cable().isCut();
        });
        ann.await("list", State.OFFLINE);
        assertEquals(State.SENDING, midway.get().state());
        assertTrue(0 < midway.get().doneBytes()
                && midway.get().doneBytes() < midway.get().totalBytes());

        ann.goOnline();
        ann.synced("list");
        Device bob = devices.device("bob", server);
        assertEquals(
                list.set("numbers").elements(),
                bob.synced("list").set("numbers").elements());
        assertEquals(
                list.text("text").toString(), bob.space("list").text("text").toString());
        assertTrue(bob.cable().frames.stream().anyMatch(Frame.More.class::isInstance));
    }

    @Test
    @Tag("long")
    void aTransactionThatFitsIntoAMessageGoesUpWhole() {
        Server server = devices.server(database, builder -> builder, limits -> limits.maxMessageBytes(2 << 20));
        Cable cable = new Cable(server.endpoint());
        Store file = new MemoryStore();
        SplittableRandom random = new SplittableRandom(1);
        long total = 0;
        for (int starts :
                Scale.isFull() ? new int[] {1, 2} : new int[] {2}) { // the changes of one identity, and of several
            cable.cut();
            for (int start = 0; start < starts; start++, total += 30_000) {
                Device offline = devices.device(() -> "ann", cable, file);
                offline.space("list").update(tx -> {
                    random.longs(30_000).forEach(tx.<Long>set("numbers")::add);
                    tx.counter("count").increment(30_000);
                });
                offline.spaces().close();
            }
            cable.frames.clear();
            cable.mend();
            Device ann = devices.device(() -> "ann", cable, file);
            ann.synced("list");
            ann.spaces().close();

            List<Integer> uploads = cable.frames.stream()
                    .map(frame -> frame instanceof Frame.Sync sync ? sync.upload().length : 0)
                    .filter(bytes -> bytes > 0)
                    .toList();
            assertEquals(starts, uploads.size(), uploads::toString); // one for each transaction
            assertTrue(uploads.stream().allMatch(bytes -> bytes > 256 << 10), uploads::toString);
            Space bobs = devices.device("bob", server).synced("list");
            assertEquals(total, bobs.set("numbers").size());
            assertEquals(total, bobs.counter("count").value());
        }
    }

    @Test
    void aValueAboveTheLimitIsRefusedWithoutEndingTheConnection() {
        Server server = devices.server(database, builder -> builder, limits -> limits.maxMessageBytes(64 << 10));
        Device ann = devices.device("ann", server);
        ann.space("list").<String>register("photo").assign("x".repeat(100_000));
        assertTrue(ann.await("list", State.REFUSED).reason().contains("cannot be divided"));
        done(ann.space("another").sync().synced());
        assertEquals(1, ann.cable().connections.get());
    }
}
