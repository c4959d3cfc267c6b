// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.stored;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Collectors;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpText;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A reader gets no content that was removed before the access began. */
final class NewReadersTest {

    private static final String SPACE = "offer";
    private static final String SECRET = "secret";

    private final Devices devices = new Devices();
    private final Server server = devices.server(new MemoryStore());
    private final Space offer = server.space(SPACE);

    /** A client that asks from any version. */
    private final class ChangedApp implements SocketConnection {
        private final Queue<Frame> received = new ConcurrentLinkedQueue<>();

        Frame.State ask(String space, SignedVersion signed, VersionVector has) {
            received.clear();
            SocketSession session = server.endpoint().open(Handshake.of("/", Map.of(), null), this);
            session.receive(
                    Frames.encode(new Frame.Hello(Frame.VERSION, new DeviceKey(new byte[DeviceKey.BYTES]), "eve")));
            until(() -> !received.isEmpty());
            VersionDiff diff = VersionDiff.between(signed.version(), has);
            session.receive(Frames.encode(new Frame.Sync(space, signed, false, diff, new byte[0])));
            until(() -> received.stream().anyMatch(Frame.State.class::isInstance));
            session.closed();
            return (Frame.State) received.stream()
                    .filter(Frame.State.class::isInstance)
                    .findFirst()
                    .orElseThrow();
        }

        SignedVersion signedVersionOf(String space) {
            Frame.State state = ask(space, SignedVersion.NONE, VersionVector.empty());
            return new SignedVersion(
                    state.generation(), state.version().applyTo(VersionVector.empty()), state.signature());
        }

        @Override
        public void send(byte[] message) {
            received.add(Frames.decode(message));
        }

        @Override
        public long queuedBytes() {
            return 0;
        }

        @Override
        public void close(int code, String reason) {}
    }

    @AfterEach
    void close() {
        devices.close();
    }

    private static void initialize(Space space) {
        space.initialize(all -> {
            for (int article = 0; article < 1_000; article++) {
                all.map("prices").put("article " + article, "on request");
            }
        });
    }

    private void writeAndRemoveSecrets() {
        var tags = offer.operations("tags", OpAddWinsSet.<String>type());
        var draft = offer.operations("draft", OpText.type());
        stored(offer, () -> {
            offer.register("remark").assign(SECRET + " remark");
            offer.map("prices").put("cost", SECRET + " cost");
            offer.text("letter").append(SECRET + " letter");
            offer.list("lines").add(SECRET + " line");
            offer.set("people").add(SECRET + " person");
            tags.update(it -> it.add(SECRET + " tag"));
            draft.update(it -> it.append(SECRET + " draft"));
        });
        stored(offer, () -> {
            offer.register("remark").assign("thank you");
            offer.map("prices").remove("cost");
            offer.text("letter").delete(0, SECRET.length());
            offer.list("lines").clear();
            offer.set("people").delete();
            tags.update(it -> it.remove(SECRET + " tag"));
            draft.update(it -> it.delete(0, SECRET.length()));
        });
    }

    private static String bytesOf(Collection<? extends Frame> frames) {
        return frames.stream()
                .map(frame -> new String(Frames.encode(frame), StandardCharsets.ISO_8859_1))
                .collect(Collectors.joining());
    }

    private static void checkHasOnlyPresentContent(Collection<? extends Frame> frames) {
        assertTrue(bytesOf(frames).contains("thank yo"), "the test cannot read the frames");
        assertFalse(bytesOf(frames).contains(SECRET));
    }

    private void checkFirstDownload(Device bob) {
        devices.access.put("bob " + SPACE, Access.READ);
        bob.cable().frames.clear();
        long before = bob.cable().bytesDown.get();
        Space his = bob.synced(SPACE);
        checkHasOnlyPresentContent(bob.cable().frames);
        for (String name : offer.names("", "", 100)) {
            assertEquals(offer.plainValue(name), his.plainValue(name), name);
        }
        long bytes = bob.cable().bytesDown.get() - before;
        assertTrue(bytes < 2_000, bytes + " bytes, as if the initial content were sent");
    }

    private Device deviceWithoutAccess() {
        devices.access.put("bob " + SPACE, Access.NONE);
        return devices.device("bob", server);
    }

    @Test
    void aDeviceWithInitialContent() {
        initialize(offer);
        writeAndRemoveSecrets();
        Device bob = deviceWithoutAccess();
        stored(bob.space(SPACE), () -> initialize(bob.space(SPACE)));
        checkFirstDownload(bob);
    }

    @Test
    void aDeviceWhoseAccessHasEndedAndBegunAgain() {
        stored(offer, () -> initialize(offer));
        comeBack(devices.device("bob", server));
    }

    @Test
    void aDeviceThatHadAccessWhileTheSpaceWasEmpty() {
        comeBack(devices.device("bob", server));
    }

    private void comeBack(Device bob) {
        bob.synced(SPACE);
        devices.access.put("bob " + SPACE, Access.NONE);
        CompletableFuture<Void> refused = bob.space(SPACE).sync().synced();
        until(refused::isCompletedExceptionally);
        initialize(offer);
        writeAndRemoveSecrets();
        stored(bob.space(SPACE), () -> initialize(bob.space(SPACE)));
        checkFirstDownload(bob);
    }

    @Test
    void aChangedAppThatClaimsAnEarlierVersion() {
        ChangedApp eve = new ChangedApp();
        stored(offer, () -> initialize(offer));
        SignedVersion early = eve.signedVersionOf(SPACE);
        stored(server.space("other"), () -> server.space("other").flag("used").enable());
        writeAndRemoveSecrets();
        SignedVersion forged = new SignedVersion(early.generation(), early.version(), SignedVersion.NONE.signature());
        for (SignedVersion shown :
                List.of(SignedVersion.NONE, forged, eve.signedVersionOf("other"), eve.signedVersionOf(SPACE))) {
            checkHasOnlyPresentContent(List.of(eve.ask(SPACE, shown, early.version())));
        }
    }

    @Test
    void aDeviceThatGoesOnFromItsSignedVersion_getsOnlyTheNewOperations() {
        var draft = offer.operations("draft", OpText.type());
        stored(offer, () -> draft.update(it -> it.append("word ".repeat(10_000))));
        ChangedApp app = new ChangedApp();
        SignedVersion signed = app.signedVersionOf(SPACE);
        stored(offer, () -> draft.update(it -> it.append("one")));
        stored(offer, () -> draft.update(it -> it.append("two")));
        long bytes = app.ask(SPACE, signed, signed.version()).totalBytes();
        assertTrue(bytes < 500, bytes + " bytes");
    }
}
