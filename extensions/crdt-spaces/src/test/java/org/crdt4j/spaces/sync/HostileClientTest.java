// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.sync;

import static org.crdt4j.faults.Line.until;
import static org.crdt4j.faults.Processes.done;
import static org.crdt4j.faults.Processes.stored;
import static org.crdt4j.spaces.sync.ClientsTest.add;
import static org.crdt4j.spaces.sync.ClientsTest.items;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.faults.Devices;
import org.crdt4j.faults.Devices.Device;
import org.crdt4j.faults.Devices.Server;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.protocol.DeviceKey;
import org.crdt4j.spaces.protocol.Frame;
import org.crdt4j.spaces.protocol.Frames;
import org.crdt4j.spaces.protocol.Secrets;
import org.crdt4j.spaces.protocol.SignedVersion;
import org.crdt4j.spaces.protocol.VersionDiff;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.crdt4j.spaces.socket.Handshake;
import org.crdt4j.spaces.socket.SocketConnection;
import org.crdt4j.spaces.socket.SocketSession;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.sync.SyncReason.Kind;
import org.crdt4j.spaces.sync.SyncStatus.State;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A client that sends what it likes to an endpoint in this process. After each test, an honest one still works. */
final class HostileClientTest {

    private static final DeviceKey KEY = new DeviceKey(new byte[DeviceKey.BYTES]);
    private static final VersionDiff NOTHING = new VersionDiff(Map.of());
    private static final int MESSAGE_BYTES = 128 << 10;

    private final Devices devices = new Devices();
    private final MemoryStore database = new MemoryStore();
    private final Server server = devices.server(
            database,
            builder -> builder,
            limits -> limits.maxMessageBytes(MESSAGE_BYTES).maxSpaces(100).maxSpaceBytes(1 << 20));
    private final Device ann = devices.device("ann", server);

    private final class Raw implements SocketConnection {
        final BlockingQueue<Frame> received = new LinkedBlockingQueue<>();
        final SocketSession session;
        final AtomicLong unread = new AtomicLong();
        volatile boolean reads = true;
        volatile String farewell;

        Raw() {
            this(server);
        }

        Raw(Server target) {
            session = target.endpoint().open(Handshake.of("/", Map.of(), null), this);
        }

        Raw logIn() {
            say(new Frame.Hello(Frame.VERSION, KEY, "eve"));
            next(Frame.Welcome.class);
            return this;
        }

        void say(Frame frame) {
            session.receive(Frames.encode(frame));
        }

        <F> F next(Class<F> kind) {
            until(() -> farewell != null || received.stream().anyMatch(kind::isInstance));
            while (!kind.isInstance(received.element())) {
                received.remove();
            }
            return kind.cast(received.remove());
        }

        Frame.State ask(String space, SignedVersion signed) {
            say(new Frame.Sync(space, signed, false, NOTHING, new byte[0]));
            return next(Frame.State.class);
        }

        Frame.State upload(String space, byte[] upload) {
            say(new Frame.Sync(space, null, false, NOTHING, upload));
            return next(Frame.State.class);
        }

        @Override
        public void send(byte[] message) {
            unread.addAndGet(reads ? 0 : message.length);
            received.add(Frames.decode(message));
        }

        @Override
        public long queuedBytes() {
            return unread.get();
        }

        @Override
        public void close(int code, String reason) {
            farewell = reason;
        }
    }

    @AfterEach
    void othersGoOn() {
        try (devices) {
            done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "last")));
            assertTrue(items(devices.server(database).space("list")).contains("last"));
        }
    }

    private static List<Frame> goodbye(String sentence, Kind kind) {
        return List.of(new Frame.Bye(sentence), new Frame.ByeKind(kind));
    }

    private static Replica writer(ReplicaId replicaId) {
        return Replica.builder("eve").parts().id(replicaId).open();
    }

    private static byte[] upload(ReplicaId replicaId, String... items) {
        try (Replica replica = writer(replicaId)) {
            Arrays.stream(items).forEach(replica.<String>set("items")::add);
            return ReplicaHost.of(replica)
                    .sending()
                    .upload(VersionVector.empty(), MESSAGE_BYTES)
                    .get(0);
        }
    }

    private VersionVector versionIn(Frame.State first) {
        return first.version().applyTo(VersionVector.empty());
    }

    @Test
    void nothingIsServedWithoutAValidToken() {
        devices.expired.add("eve");
        Raw early = new Raw();
        early.say(new Frame.Sync("list", SignedVersion.NONE, false, NOTHING, new byte[0]));
        Raw wrong = new Raw();
        wrong.say(new Frame.Hello(Frame.VERSION, KEY, "eve"));
        wrong.say(new Frame.Sync("list", SignedVersion.NONE, false, NOTHING, new byte[0]));
        Raw newer = new Raw();
        newer.say(new Frame.Hello(Frame.VERSION + 1, KEY, "ann"));
        Raw silent = new Raw();
        assertTrue(silent.session.maxMessageBytes() < 20_000);
        ann.synced("list");
        server.tick(Duration.ofSeconds(30));

        for (Raw each : List.of(early, wrong, newer, silent)) {
            Kind kind = each == wrong || each == silent ? Kind.LOGIN_NEEDED : Kind.OTHER;
            assertEquals(goodbye(each.farewell, kind), List.copyOf(each.received));
        }
        assertTrue(newer.farewell.contains("version 1 of the protocol"));
    }

    @Test
    void nobodyWritesUnderTheIdentityOfAnotherClientOrOfAServer() {
        stored(server.space("list"), () -> add(server.space("list"), "rye"));
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk")));
        Queue<Object> heard = new ConcurrentLinkedQueue<>();
        var unused = server.space("list").onChange("", heard::add);
        Raw eve = new Raw().logIn();
        List<ReplicaId> others =
                new ArrayList<>(versionIn(eve.ask("list", SignedVersion.NONE)).origins());
        others.add(ReplicaId.of(7));
        others.add(KEY.replicaId("another", 1));

        for (ReplicaId other : others) {
            assertEquals(
                    Frame.Verdict.REFUSED,
                    eve.upload("list", upload(other, "a", "b", "c")).verdict());
        }
        assertEquals(Set.of("rye", "milk"), items(server.space("list")));
        assertEquals(List.of(), List.copyOf(heard));
        assertEquals(
                Frame.Verdict.WRITABLE,
                eve.upload("list", upload(KEY.replicaId("list", 1), "own")).verdict());
    }

    @Test
    void aReceiptCoversNeitherOtherVersionsNorOtherSpaces() {
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk")));
        Raw eve = new Raw().logIn();
        Frame.State state = eve.ask("list", SignedVersion.NONE);
        ReplicaId anns = versionIn(state).origins().get(0);

        assertFalse(eve.ask("list", new SignedVersion(0, VersionVector.of(anns, 9), state.signature()))
                .keepsSigned());
        assertEquals(
                Frame.Verdict.REFUSED,
                eve.upload("list", upload(anns, "a", "b")).verdict());
        assertFalse(eve.ask("another", new SignedVersion(0, versionIn(state), state.signature()))
                .keepsSigned());
        assertEquals(
                Frame.Verdict.REFUSED, eve.upload("another", upload(anns, "a")).verdict());
    }

    @Test
    void afterARestoreAReceiptPermitsNoEventBeyondIt() {
        Store backup = Devices.backup(database);
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "milk")));
        Frame.State state = new Raw().logIn().ask("list", SignedVersion.NONE);
        ReplicaId anns = versionIn(state).origins().get(0);

        Server restored = devices.server(backup);
        Raw eve = new Raw();
        SocketSession session = restored.endpoint().open(Handshake.of("/", Map.of(), null), eve);
        session.receive(Frames.encode(new Frame.Hello(Frame.VERSION, KEY, "eve")));
        SignedVersion signed = new SignedVersion(0, versionIn(state), state.signature());
        session.receive(Frames.encode(new Frame.Sync("list", signed, false, NOTHING, new byte[0])));
        assertTrue(eve.next(Frame.State.class).keepsSigned());
        session.receive(Frames.encode(new Frame.Sync("list", null, false, NOTHING, upload(anns, "milk", "more"))));
        assertEquals(Frame.Verdict.REFUSED, eve.next(Frame.State.class).verdict());
    }

    @Test
    void aClientBringsBackOnlyRemovalsOfSignedEventsAfterALostEvent_andOnlyForTenMinutes() {
        Store backup = Devices.backup(database);
        done(ann.space("list")
                .sync()
                .confirm(() -> List.of("milk", "tea").forEach(item -> add(ann.space("list"), item))));
        Frame.State state = new Raw().logIn().ask("list", SignedVersion.NONE);
        Server restored = devices.server(
                backup, builder -> builder, endpoint -> endpoint.rule((user, upload) -> Verdict.refuse("no")));
        Raw eve = new Raw(restored).logIn();
        eve.ask("list", new SignedVersion(0, versionIn(state), state.signature()));

        assertEquals(Frame.Verdict.REFUSED, bringBack(eve, KEY.replicaId("list", 1)));
        eve.say(new Frame.BringsBack("list"));
        assertEquals(
                Frame.Verdict.WRITABLE,
                eve.upload("list", upload(versionIn(state).origins().get(0), "milk", "tea"))
                        .verdict());
        done(restored.space("list").confirm(() -> add(restored.space("list"), "newer")));
        for (int step = 1; step < 40; step++) {
            restored.tick(Duration.ofSeconds(15));
            assertEquals(Frame.Verdict.REFUSED, bringBack(eve, KEY.replicaId("list", 1)));
        }
        assertEquals(Frame.Verdict.REFUSED, bringBackRemoval(eve, backup, 2, "newer"));
        assertEquals(Frame.Verdict.WRITABLE, bringBackRemoval(eve, backup, 3, "milk"));
        restored.tick(Duration.ofSeconds(15));
        assertEquals(Frame.Verdict.REFUSED, bringBackRemoval(eve, backup, 4, "tea"));
    }

    private static Frame.Verdict bringBackRemoval(Raw client, Store store, int replicaId, String item) {
        try (Replica replica = writer(KEY.replicaId("list", replicaId))) {
            new LogRead(store.read("list", 0), "list", 0).applyTo(replica);
            VersionVector stored = replica.version();
            replica.set("items").remove(item);
            client.say(new Frame.BringsBack("list"));
            return client.upload(
                            "list",
                            ReplicaHost.of(replica)
                                    .sending()
                                    .upload(stored, MESSAGE_BYTES)
                                    .get(0))
                    .verdict();
        }
    }

    private static Frame.Verdict bringBack(Raw client, ReplicaId writer) {
        client.say(new Frame.BringsBack("list"));
        return client.upload("list", upload(writer, "milk")).verdict();
    }

    @Test
    void aReaderWritesNothingAndAStrangerLearnsNothing() {
        done(ann.space("private").sync().confirm(() -> add(ann.space("private"), "secret")));
        devices.access.putAll(Map.of("eve list", Access.READ, "eve private", Access.NONE, "eve absent", Access.NONE));
        Raw eve = new Raw().logIn();
        eve.ask("list", SignedVersion.NONE);
        assertEquals(
                Frame.Verdict.READ_ONLY,
                eve.upload("list", upload(KEY.replicaId("list", 1), "a")).verdict());
        assertEquals(Set.of(), items(server.space("list")));

        eve.say(new Frame.Watch(List.of("absent", "private"), List.of(0L)));
        assertEquals(
                Map.of(0, List.of(Frame.NO_TAG, Frame.NO_TAG)),
                eve.next(Frame.Tags.class).groups());
        for (String space : List.of("private", "absent", Secrets.SPACE)) {
            eve.say(new Frame.Sync(space, SignedVersion.NONE, false, NOTHING, new byte[0]));
            assertEquals(new Frame.Declined(space, Frame.Why.NO_ACCESS), eve.next(Frame.Declined.class));
        }
        done(ann.space("private").sync().confirm(() -> add(ann.space("private"), "more")));
        eve.ask("list", SignedVersion.NONE);
        assertEquals(List.of(), List.copyOf(eve.received));
    }

    @Test
    void damagedFramesAndUploadsAreRefusedAndTheLogStaysReadable() {
        long seed = Long.getLong("crdt4j.seed", 1);
        System.out.println("seed " + seed);
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 300; round++) {
            byte[] upload = upload(KEY.replicaId("list", round), "a", "b");
            List<Frame> frames = List.of(
                    new Frame.Sync("list", null, false, NOTHING, upload),
                    new Frame.Sync(
                            "list",
                            SignedVersion.NONE,
                            true,
                            VersionDiff.between(VersionVector.empty(), VersionVector.of(ReplicaId.of(1), 5)),
                            new byte[0]),
                    new Frame.Watch(List.of("list", "list/a"), List.of(1L)),
                    new Frame.Here("list", Map.of("a", "b")));
            byte[] bytes = Frames.encode(frames.get(Math.max(0, random.nextInt(-4, frames.size()))));
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            Raw eve = new Raw().logIn();
            eve.ask("list", SignedVersion.NONE);
            eve.session.receive(random.nextInt(8) == 0 ? Arrays.copyOf(bytes, random.nextInt(bytes.length)) : bytes);
            assertNotEquals("the server has failed", eve.farewell);
            eve.session.closed();
        }
        assertEquals(0, server.process().spaces().stats().behind());
    }

    @Test
    void anOversizedMessageEndsTheConnection() {
        Raw eve = new Raw().logIn();
        eve.say(new Frame.Sync("list", null, false, NOTHING, new byte[MESSAGE_BYTES]));
        assertEquals("a message may have 131072 bytes", eve.farewell);
    }

    @Test
    void anEndlessStreamEndsTheConnection() {
        Raw eve = new Raw().logIn();
        for (int frame = 0; frame < 100_000 && eve.farewell == null; frame++) {
            eve.say(new Frame.Leave("list"));
        }
        assertEquals("the client sends too fast", eve.farewell);
    }

    @Test
    @Tag("long")
    void aClientThatDoesNotReadGetsALimitedQueue() {
        SplittableRandom random = new SplittableRandom(1);
        stored(
                server.space("large"),
                () -> random.longs(20_000).forEach(server.space("large").<Long>set("n")::add));
        Raw eve = new Raw().logIn();
        eve.reads = false;
        eve.unread.set(1 << 20);
        eve.say(new Frame.Sync("large", SignedVersion.NONE, false, NOTHING, new byte[0]));
        for (int space = 0; space < Frame.WINDOW; space++) {
            eve.say(new Frame.Sync("list/" + space, SignedVersion.NONE, false, NOTHING, new byte[0]));
        }
        assertEquals(goodbye("the client does not wait for its answers", Kind.OTHER), List.copyOf(eve.received));
    }

    @Test
    void aClientThatDoesNotReadCannotPileUpTags() {
        Raw eve = new Raw().logIn();
        eve.unread.set(2 << 20);
        eve.say(new Frame.Watch(List.of("list"), List.of(0L)));
        assertEquals("the client does not read its answers", eve.farewell);
    }

    @Test
    void aWaitingAnswerIsNotSentAfterAccessHasEnded() {
        done(ann.space("list").sync().confirm(() -> add(ann.space("list"), "secret")));
        Raw eve = new Raw().logIn();
        eve.unread.set(1 << 20);
        eve.say(new Frame.Sync("list", SignedVersion.NONE, false, NOTHING, new byte[0]));
        devices.access.put("eve list", Access.NONE);
        eve.unread.set(0);
        server.endpoint().tick(); // only one, or the time of the server could come first
        until(() -> !eve.received.isEmpty());
        assertEquals(new Frame.Declined("list", Frame.Why.LATER), eve.received.element());
    }

    @Test
    void connectionsOfAUserBeyondTheLimitAreTurnedAway() {
        Raw first = new Raw().logIn();
        for (int count = 1; count < 1_000; count++) {
            new Raw().logIn();
        }
        for (int attempt = 0; attempt < 2; attempt++) {
            Raw more = new Raw();
            more.say(new Frame.Hello(Frame.VERSION, KEY, "eve"));
            assertEquals(goodbye("a user may have 1000 connections", Kind.LIMIT), List.copyOf(more.received));
            more.session.closed();
        }

        first.session.closed();
        assertEquals("list", new Raw().logIn().ask("list", SignedVersion.NONE).space());
    }

    @Test
    void spacesBeyondTheLimitAreDeclined() {
        Raw eve = new Raw().logIn();
        for (int space = 0; space < 100; space++) {
            eve.ask("list/" + space, SignedVersion.NONE);
            eve.upload("list/" + space, upload(KEY.replicaId("list/" + space, 1), "a"));
        }
        stored(server.space("more"), () -> add(server.space("more"), "rye"));
        eve.say(new Frame.Sync("more", SignedVersion.NONE, false, NOTHING, new byte[0]));
        assertEquals(Frame.Why.TOO_MANY, eve.next(Frame.Declined.class).why());
        eve.say(new Frame.Leave("list/0"));
        assertEquals("more", eve.ask("more", SignedVersion.NONE).space());
    }

    @Test
    void aSpaceCannotBeFilledWithoutEnd() {
        Space full = ann.space("full");
        SplittableRandom random = new SplittableRandom(1);
        until(() -> {
            var stored = full.sync()
                    .confirm(
                            () -> add(full, random.longs(2_000).boxed().toList().toString()));
            return done(stored.handle((none, failure) -> failure != null));
        });
        assertTrue(ann.await("full", State.REFUSED).reason().contains("1048576 bytes"));
        assertTrue(items(server.space("full")).size() < 60);
    }
}
