// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.UnaryOperator;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.sync.SetAsideWork;
import org.crdt4j.spaces.sync.SyncReason;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.crdt4j.spaces.sync.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A transaction of a device that is larger than a message reaches the server in slices, and shows whole or not at all. */
@Tag("slow")
final class LargeTransactionsTest {

    private static final int PHOTOS = 20;
    private static final int PHOTO_BYTES = 20_000;
    private static final String NOTHING = "0 photos, counted 0";
    private static final String ALL = "20 photos, counted 20";

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Set<String> shown = ConcurrentHashMap.newKeySet();

    @AfterEach
    void close() {
        devices.close();
    }

    private Server server(UnaryOperator<SpacesBuilder> settings, boolean hasRule) {
        return devices.server(database, settings, endpoint -> {
            endpoint.maxMessageBytes(64 << 10);
            return hasRule
                    ? endpoint.rule((user, upload) ->
                            upload.names().contains("locked") ? Verdict.refuse("it is locked") : Verdict.accept())
                    : endpoint;
        });
    }

    private static void importPhotos(Space album, String label) {
        album.update(tx -> {
            for (int photo = 0; photo < PHOTOS; photo++) {
                tx.map("photos/" + photo % 2).put(photo, photo + "x".repeat(PHOTO_BYTES));
                tx.counter("count").increment();
            }
            tx.register(label).assign("imported");
        });
    }

    private static String contentOf(Space album) {
        return album.updateAndGet(
                tx -> (tx.map("photos/0").size() + tx.map("photos/1").size()) + " photos, counted "
                        + tx.counter("count").value());
    }

    private Device offlineDevice(Server server) {
        Cable cable = new Cable(server.endpoint());
        cable.cut();
        return devices.device(() -> "ann", cable, new MemoryStore());
    }

    /* Looks at the server before each request, and so between any two slices. */
    private void syncAndWatch(Device device, Server server) {
        device.cable().mend();
        device.cable().cutAt(frame -> {
            if (frame instanceof Frame.Sync) {
                shown.add(contentOf(server.space("album")));
            }
            return false;
        });
        var synced = device.space("album").sync().synced();
        until(() -> {
            device.spaces().reconnect();
            return synced.isDone();
        });
        done(synced);
        shown.add(contentOf(server.space("album")));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void itShowsWhole_alsoAfterARestartOfTheApp(boolean hasRule) {
        Server server = server(settings -> settings, hasRule);
        Device before = offlineDevice(server);
        before.space("album").text("note").append("before");
        importPhotos(before.space("album"), "label");
        before.space("album").text("note").append(" and after");
        before.spaces().close();

        syncAndWatch(devices.device(() -> "ann", before.cable(), before.store()), server);

        assertEquals(Set.of(NOTHING, ALL), shown);
        assertEquals("before and after", server.space("album").text("note").toString());
        assertEquals(ALL, contentOf(devices.device("bob", server).synced("album")));
    }

    @Test
    void itShowsWholeIfTheDateOfTheDeviceMakesItAState() {
        Server server = server(settings -> settings, false);
        Device ann = offlineDevice(server);
        ann.cable().skew = Duration.ofDays(1);
        importPhotos(ann.space("album"), "label");
        ann.cable().skew = Duration.ZERO;

        syncAndWatch(ann, server);

        assertEquals(Set.of(NOTHING, ALL), shown);
    }

    @Test
    void itArrivesOverALinkThatNeverCarriesAllOfIt() {
        Server server = server(settings -> settings, false);
        Device ann = offlineDevice(server);
        importPhotos(ann.space("album"), "label");
        var synced = ann.space("album").sync().synced();
        for (int link = 0; link < 10 && !synced.isDone(); link++) {
            AtomicInteger slices = new AtomicInteger();
            ann.cable().mend();
            ann.cable().cutAt(frame -> frame instanceof Frame.Slice && slices.incrementAndGet() == 8);
            until(() -> {
                ann.spaces().reconnect();
                return ann.cable().isCut() || synced.isDone();
            });
            shown.add(contentOf(server.space("album")));
        }

        assertEquals(Set.of(NOTHING, ALL), shown);
        assertTrue(ann.cable().bytesUp.get() < 1.5 * PHOTOS * PHOTO_BYTES, ann.cable().bytesUp + " bytes");
    }

    @Test
    void aRuleRefusesItAlone() {
        Server server = server(settings -> settings, true);
        Device ann = offlineDevice(server);
        ann.space("album").counter("visits").increment();
        importPhotos(ann.space("album"), "locked");
        ann.space("album").counter("visits").increment();
        ann.goOnline();
        ann.await("album", State.STORED);

        assertEquals(NOTHING, contentOf(server.space("album")));
        assertEquals(NOTHING, contentOf(ann.space("album")));
        assertEquals(2, server.space("album").counter("visits").value());
        assertEquals(List.of(SyncReason.Kind.RULE), reasonsOfWork(ann));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    @Tag("long")
    void aServerWithTooLittleHeapRefusesItAtItsFirstSlice_andItWaitsWholeForALargerOne(boolean hasRule) {
        Server small = server(settings -> settings.largestUpload(1_000_000), hasRule);
        Device ann = offlineDevice(small);
        importPhotos(ann.space("album"), "label");
        ann.space("album").text("note").append("later");
        ann.goOnline();
        until(() -> small.space("album").text("note").toString().equals("later"));
        ann.await("album", State.REFUSED);

        assertEquals(List.of(SyncReason.Kind.LIMIT), reasonsOfWork(ann));
        assertEquals(NOTHING, contentOf(small.space("album")));
        assertTrue(ann.cable().bytesUp.get() < PHOTOS * PHOTO_BYTES / 4, ann.cable().bytesUp + " bytes");

        Server large = server(settings -> settings, hasRule);
        ann.goOffline("album");
        ann.cable().leadTo(large.endpoint());
        syncAndWatch(ann, large);

        assertEquals(Set.of(NOTHING, ALL), shown);
    }

    private static List<SyncReason.Kind> reasonsOfWork(Device device) {
        return device.spaces().sync().setAside().stream()
                .map(SetAsideWork::reason)
                .map(SyncReason::kind)
                .toList();
    }
}
