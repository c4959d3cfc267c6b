// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.crdt4j.faults.Cable;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.house.Scale;
import org.crdt4j.spaces.memory.Share;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.Access;
import org.crdt4j.spaces.sync.SyncStatus;
import org.crdt4j.spaces.sync.Verdict;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An upload waits for its share of the heap and for the lock of its space, and other work goes on meanwhile. */
@Tag("slow")
final class WaitingUploadsTest {

    private static final int PHOTO_BYTES = 600_000;

    private final Devices devices = new Devices();
    private final CompletableFuture<Void> released = new CompletableFuture<>();
    private final List<String> decoded = new CopyOnWriteArrayList<>();
    private volatile Consumer<String> inRule = space -> {};
    private Devices.Server server = start(true);

    private Devices.Server start(boolean hasRule) {
        return start(new MemoryStore(), hasRule);
    }

    private Devices.Server start(Store database, boolean hasRule) {
        return devices.server(
                database,
                spaces -> spaces.largestUpload(10_000_000),
                endpoint -> !hasRule
                        ? endpoint
                        : endpoint.rule((user, upload) -> {
                            decoded.add(upload.space());
                            inRule.accept(upload.space());
                            return Verdict.accept();
                        }));
    }

    @AfterEach
    void close() {
        released.complete(null);
        devices.close();
    }

    private static CompletableFuture<Void> upload(Space space, int entries, int bytes) {
        return space.sync()
                .confirm(() -> space.update(tx -> {
                    for (int entry = 0; entry < entries; entry++) {
                        tx.map("photos").put("photo " + entry, entry + "x".repeat(bytes));
                    }
                }));
    }

    /* The server has a request once it has answered a later one of the same connection. */
    private CompletableFuture<Void> deliverPhoto(Device device, String space) {
        CompletableFuture<Void> stored = upload(device.synced(space), 1, PHOTO_BYTES);
        until(() -> device.cable().bytesUp.get() > PHOTO_BYTES);
        device.synced("empty");
        return stored;
    }

    private void assertAllTurnsEnd() {
        Share large = server.process().spaces().engine.spaces.uploads.large();
        until(() -> large.tryTakeInTurn(large.capacity()));
        large.release(large.capacity());
    }

    @Test
    @Tag("long")
    void largeUploads_areDecodedInTurn_whileSmallerOnesGoOn() {
        inRule = space -> done(space.equals("ann") ? released : CompletableFuture.completedFuture(null));
        CompletableFuture<Void> first = upload(devices.device("ann", server).space("ann"), 1, PHOTO_BYTES);
        until(() -> decoded.contains("ann"));
        Device leaving = devices.device("cy", server);
        var unused = deliverPhoto(leaving, "cy");
        Device bob = devices.device("bob", server);
        CompletableFuture<Void> second = deliverPhoto(bob, "bob");

        done(upload(bob.space("note"), 1, 10));
        done(upload(bob.space("letter"), 1, 200_000));
        leaving.goOffline("cy");
        until(() -> server.endpoint().connections() == 2);
        assertEquals(List.of("ann", "note", "letter"), decoded);

        released.complete(null);
        done(CompletableFuture.allOf(first, second));
        assertAllTurnsEnd();
    }

    @ParameterizedTest
    @MethodSource("trueFirst")
    @Tag("long")
    void uploadThatCanNeverFit_isRefusedWhole_andStaysOnTheDevice(boolean hasRule) {
        server = start(hasRule);
        Device ann = devices.device("ann", server);
        done(upload(ann.space("fits"), 2, PHOTO_BYTES));
        var unusedValues = upload(ann.space("values"), 4, PHOTO_BYTES);
        var unusedEntries = upload(ann.space("entries"), 20_000, 20); // fewer bytes than the one that fits

        for (String name : List.of("values", "entries")) {
            assertTrue(ann.await(name, SyncStatus.State.REFUSED).reason().contains("larger heap"));
            Space space = ann.space(name);
            space.counter("later").increment();
            until(() -> {
                ann.cable().fire(delay -> delay.toSeconds() < 10);
                return server.space(name).counter("later").value() == 1;
            });
            assertEquals(0, server.space(name).map("photos").size());
            assertEquals(name.equals("values") ? 4 : 20_000, space.map("photos").size());
        }
        assertAllTurnsEnd();
    }

    private static void putPhotosSingly(Space space) {
        for (int photo = 0; photo < 30; photo++) {
            space.map("photos").put(photo, photo + "x".repeat(photo == 7 ? PHOTO_BYTES : 60_000));
        }
        space.map("photos").remove(0);
    }

    private void assertAllPhotosGoUp(Device device) {
        Space space = device.synced("album");
        done(space.sync().confirm(() -> space.counter("later").increment()));
        assertEquals(29, server.space("album").map("photos").size());
        assertEquals(List.of(), space.sync().setAside());
    }

    @ParameterizedTest
    @MethodSource("falseFirst")
    @Tag("long")
    void writesBeforeASignIn_goUpInParts_ifTheyDoNotFitTogether(boolean hasRule) {
        server = start(hasRule);
        Store file = new MemoryStore();
        try (Spaces local = Spaces.builder("device").store(file).open()) {
            putPhotosSingly(local.space("album"));
            until(() -> file.read("album", 0).snapshot() != null);
        }

        assertAllPhotosGoUp(devices.device(() -> "ann", new Cable(server.endpoint()), file));
    }

    /* Short of a full build, a restore and a refusal meet a server with a rule, and a sign-in meets one without. */
    static Stream<Arguments> restores() {
        return trueFirst().flatMap(hasRule -> trueFirst().map(hasUnsent -> Arguments.of(hasRule, hasUnsent)));
    }

    static Stream<Boolean> trueFirst() {
        return Scale.isFull() ? Stream.of(true, false) : Stream.of(true);
    }

    static Stream<Boolean> falseFirst() {
        return trueFirst().map(value -> !value);
    }

    @ParameterizedTest
    @MethodSource("restores")
    void whatARestoreHasLost_comesBackInParts_ifItDoesNotFitTogether(boolean hasRule, boolean hasUnsent) {
        Store database = new MemoryStore();
        server = start(database, hasRule);
        Device ann = devices.device("ann", server);
        ann.synced("empty");
        Store backup = Devices.backup(database);
        putPhotosSingly(server.space("album"));
        Space space = ann.synced("album");
        ann.goOffline("album");
        if (hasUnsent) {
            space.counter("unsent").increment();
        }

        server = start(backup, hasRule);
        ann.cable().leadTo(server.endpoint());
        ann.goOnline();

        assertAllPhotosGoUp(ann);
        assertEquals(hasUnsent ? 1 : 0, server.space("album").counter("unsent").value());
    }

    /* A cable calls SocketSession.receive, as an adapter of an application does. Five photos fill the memory for waiting requests. */
    @Test
    void uploadsBeyondTheMemoryForWaiting_areDeclined_andStoredLater() {
        inRule = space -> done(space.equals("ann") ? released : CompletableFuture.completedFuture(null));
        List<CompletableFuture<Void>> uploads = new ArrayList<>();
        uploads.add(upload(devices.device("ann", server).space("ann"), 1, PHOTO_BYTES));
        until(() -> decoded.contains("ann"));
        for (String user : List.of("bob", "cy", "di", "ed")) {
            uploads.add(deliverPhoto(devices.device(user, server), user));
        }
        Device last = devices.device("flo", server);
        uploads.add(deliverPhoto(last, "flo"));

        until(() -> last.status("flo").reason().contains("too many uploads"));
        done(upload(last.space("letter"), 1, 200_000));

        released.complete(null);
        until(() -> {
            last.cable().fire(delay -> delay.toSeconds() < 10);
            return uploads.stream().allMatch(CompletableFuture::isDone);
        });
        uploads.forEach(each -> done(each));
        assertAllTurnsEnd();
    }

    private void beginLongUpdate(String space) {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        new Thread(() -> server.space(space).update(tx -> {
                    begun.complete(null);
                    done(released);
                }))
                .start();
        done(begun);
    }

    private void tickUntil(BooleanSupplier condition) {
        until(() -> {
            server.tick(Duration.ofMillis(100));
            return condition.getAsBoolean();
        });
    }

    private void assertOnlyTheStockWaits(Device device, CompletableFuture<Void> stock) {
        CompletableFuture<Void> order = upload(device.space("orders"), 1, 10);
        tickUntil(order::isDone);
        done(order);
        assertFalse(stock.isDone());

        released.complete(null);
        tickUntil(() -> {
            device.cable().fire(delay -> delay.toSeconds() < 2);
            return stock.isDone();
        });
        done(stock);
    }

    @ParameterizedTest
    @ValueSource(ints = {100, PHOTO_BYTES})
    @Tag("long")
    void longUpdate_stopsNeitherOtherSpacesNorOtherLargeUploads(int bytes) {
        Device ann = devices.device("ann", server);
        Space space = ann.synced("stock");
        long before = ann.cable().bytesUp.get();
        beginLongUpdate("stock");
        CompletableFuture<Void> stock = upload(space, 2, bytes);
        until(() -> ann.cable().bytesUp.get() > before);

        done(upload(devices.device("bob", server).space("bob"), 1, PHOTO_BYTES));
        assertOnlyTheStockWaits(ann, stock);
    }

    @Test
    void requestWhoseAccessEndsWhileItWaits_getsNoState() {
        Device ann = devices.device("ann", server);
        beginLongUpdate("stock");
        ann.space("stock").counter("n").increment(); // the first request for a space has no upload
        until(() -> hasFrame(ann, frame -> frame instanceof Frame.Sync));
        tickUntil(upload(ann.space("orders"), 1, 10)::isDone);

        devices.access.put("ann stock", Access.NONE);
        released.complete(null);

        tickUntil(() -> hasFrame(ann, new Frame.Declined("stock", Frame.Why.LATER)::equals));
        assertFalse(hasFrame(
                ann,
                frame -> frame instanceof Frame.State state && state.space().equals("stock")));
    }

    private static boolean hasFrame(Device device, Predicate<Frame> wanted) {
        return device.cable().frames.stream().anyMatch(wanted);
    }

    @Test
    void updateThatBeginsDuringAnUpload_stopsNoOtherSpace() {
        CompletableFuture<Void> begun = new CompletableFuture<>();
        inRule = space -> {
            if (!begun.isDone()) {
                beginLongUpdate(space);
                begun.complete(null);
            }
        };
        Device ann = devices.device("ann", server);
        CompletableFuture<Void> stock = upload(ann.space("stock"), 1, 10);
        done(begun);

        assertOnlyTheStockWaits(ann, stock);
    }
}
