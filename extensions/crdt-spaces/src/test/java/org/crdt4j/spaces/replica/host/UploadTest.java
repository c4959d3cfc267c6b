// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.host;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.Invariants;
import org.crdt4j.replica.RandomEdits;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.Talk;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an honest client sends gets through, whatever it still knows of its events. */
class UploadTest {

    private static final int PART = 1 << 10;
    private static final int LARGE = 1 << 20;

    private final AtomicLong deviceAhead = new AtomicLong();
    private final Replica server = open(1, () -> 0);
    private final Replica client = open(2, deviceAhead::get);
    private final List<byte[]> serverLog = new ArrayList<>();

    private static Replica open(int id, LongSupplier ahead) {
        return Replica.builder("r" + id)
                .parts()
                .id(ReplicaId.of(id))
                .time(() -> Instant.ofEpochMilli(1_700_000_000_000L + ahead.getAsLong()))
                .open();
    }

    /* has the state of a replica, and none of its pushes */
    private Replica reloaded(Replica replica, int id) {
        Replica loaded = open(id, deviceAhead::get);
        List<byte[]> snapshot = new ArrayList<>();
        replica.messagesSince(VersionVector.empty()).forEachRemaining(snapshot::add);
        ReplicaHost.of(loaded).log().replay(snapshot);
        return loaded;
    }

    private Replica resumed(Replica replica) {
        Replica loaded = reloaded(replica, 99);
        assertTrue(loaded.parts().succession().resume(replica.id(), 1));
        return loaded;
    }

    private static void send(List<byte[]> parts, Replica to, Predicate<ReplicaId> mayWrite, List<byte[]> log) {
        for (byte[] part : parts) {
            log.addAll(ReplicaHost.of(to).serving().receiveWhole(List.of(part), mayWrite));
            assertTrue(to.parts().state().isSettled());
            assertTrue(to.parts().state().history().early().isEmpty());
        }
    }

    private List<byte[]> upload(Replica from, int maxBytes) {
        List<byte[]> parts = ReplicaHost.of(from).sending().upload(server.version(), maxBytes);
        send(parts, server, from.id()::equals, serverLog);
        return parts;
    }

    private static void download(Replica from, Replica to) {
        ReplicaHost.of(to).log().replay(from.deltasSince(to.version()));
    }

    @Test
    void joinedPushes_haveTheSameEffect_andNameTheirObjects() {
        for (int seed = 0; seed < Scale.of(20); seed++) {
            Replica writer = open(3, () -> 0);
            Replica reader = open(4, () -> 0);
            List<byte[]> pushes = new ArrayList<>();
            writer.onPush(pushes::add);
            Random random = new Random(seed);
            for (int round = 0; round < 5; round++) {
                writer.update(tx -> RandomEdits.makeSingly(tx, random, 20 * random.nextInt(10)));
                RandomEdits.make(writer, random, 40);
                List<byte[]> joined = ReplicaHost.of(writer).log().join(pushes);
                assertEquals(
                        ReplicaHost.of(reader).log().objectsIn(pushes),
                        ReplicaHost.of(reader).log().objectsIn(joined));
                assertFalse(ReplicaHost.of(reader).log().objectsIn(joined).isEmpty());
                ReplicaHost.of(reader).log().replay(joined);
                pushes.clear();
                assertEquals(RandomEdits.values(writer), RandomEdits.values(reader), "seed " + seed);
                assertEquals(writer.version(), reader.version());
                Invariants.check(reader);
            }
        }
    }

    @Test
    void join_makesOnePushOfAnEditorsChanges_andNoGroupsOfUnrelatedObjects() {
        List<byte[]> pushes = new ArrayList<>();
        client.onPush(pushes::add);
        for (int key = 0; key < 50; key++) {
            client.text("text").append("a");
            client.counter("keys").increment();
        }
        assertEquals(1, ReplicaHost.of(client).log().join(pushes).size());

        pushes.clear();
        for (int object = 0; object < 50; object++) {
            client.counter("n" + object).increment();
            client.counter("n" + object).increment();
        }
        assertEquals(50, ReplicaHost.of(client).log().join(pushes).size());
    }

    @Test
    void join_keepsPushesApartThatDoNotFollowEachOther() {
        List<byte[]> pushes = new ArrayList<>();
        client.onPush(pushes::add);
        server.onPush(pushes::add);
        client.text("t").append("a");
        server.text("t").append("b");
        client.text("t").append("c");
        client.text("t").append("d");
        client.text("t").append("e");
        pushes.remove(3);

        assertArrayEquals(
                pushes.toArray(), ReplicaHost.of(client).log().join(pushes).toArray());
    }

    @Test
    void keystrokeInALongText_isShort_alsoAfterAReload() {
        Random random = new Random(1);
        client.text("paper").append("x".repeat(20_000));
        for (int cuts = 0; cuts < 2_000; cuts++) {
            int at = random.nextInt(15_000);
            client.text("paper").delete(at, at + 1);
        }
        upload(client, LARGE);
        Replica reloaded = resumed(client);
        List<byte[]> stored = new ArrayList<>();
        reloaded.onPush(stored::add);
        reloaded.text("paper").insert(9_000, "y");

        assertShort(ReplicaHost.of(resumed(reloaded)).sending().upload(server.version(), LARGE, LARGE, () -> stored));
        assertShort(upload(reloaded, LARGE));
        assertEquals(List.of(), upload(reloaded, LARGE));
    }

    private static void assertShort(List<byte[]> parts) {
        assertEquals(1, parts.size());
        assertTrue(parts.get(0).length < 60, parts.get(0).length + " bytes");
    }

    @Test
    @Tag("long")
    void uploadsThatBreakOffAndReloads_loseNothing() {
        for (int seed = 0; seed < Scale.of(15); seed++) {
            Random random = new Random(seed);
            Replica hub = open(1, () -> 0);
            List<byte[]> log = new ArrayList<>();
            Replica[] devices = {open(2, () -> 0), open(3, () -> 0)};
            List<List<byte[]>> stored = List.of(new ArrayList<>(), new ArrayList<>());
            devices[0].onPush(stored.get(0)::add);
            devices[1].onPush(stored.get(1)::add);
            for (int round = 0; round < 14; round++) {
                int index = round % 2;
                boolean isEnd = round >= 10;
                RandomEdits.make(devices[index], random, isEnd ? 0 : random.nextInt(80));
                devices[index].growOnlySet("grown").add(round);
                if (random.nextBoolean()) {
                    devices[index] = resumed(devices[index]);
                    devices[index].onPush(stored.get(index)::add);
                }
                Replica device = devices[index];
                int most = random.nextBoolean() ? PART : LARGE;
                List<byte[]> parts = ReplicaHost.of(device)
                        .sending()
                        .upload(
                                hub.version(),
                                seed % 2 == 0 ? most : PART,
                                most,
                                () -> random.nextBoolean() ? stored.get(index) : List.of());
                assertTrue(parts.stream().allMatch(part -> part.length <= Math.max(most, 4 * PART)), "seed " + seed);
                send(
                        parts.subList(0, isEnd ? parts.size() : random.nextInt(parts.size() + 1)),
                        hub,
                        device.id()::equals,
                        log);
                download(hub, device);
            }
            download(hub, devices[0]);
            Replica other = open(5, () -> 0);
            ReplicaHost.of(other).log().replay(log);
            for (Replica each : List.of(devices[0], devices[1], other)) {
                assertEquals(RandomEdits.values(hub), RandomEdits.values(each), "seed " + seed);
                assertEquals(hub.version(), each.version(), "seed " + seed);
                Invariants.check(each);
            }
            Invariants.check(hub);
        }
    }

    @Test
    void serverThatHasLostEvents_getsThoseOfAllWritersBack() {
        for (int seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            Replica[] writers = {open(7, () -> 0), open(2, () -> 0), open(4, () -> 0)};
            Replica restored = null;
            for (int round = 0; round < 9; round++) {
                download(writers[(round + 2) % 3], writers[round % 3]);
                RandomEdits.make(writers[round % 3], random, 30);
                restored = round == 2 ? reloaded(writers[2], 1) : restored;
            }
            Replica device = resumed(writers[2]);
            List<byte[]> parts =
                    ReplicaHost.of(device).sending().upload(restored.version(), seed % 2 == 0 ? PART : LARGE);
            send(parts, restored, any -> true, new ArrayList<>());

            assertEquals(RandomEdits.values(device), RandomEdits.values(restored), "seed " + seed);
            assertEquals(device.version(), restored.version());
            Invariants.check(restored);
        }
    }

    @Test
    void singleEventsThatAreLargerThanAPart_areDivided() {
        List<String> words =
                IntStream.range(0, 3_000).mapToObj(n -> "word " + n).toList();
        client.<String>set("set").addAll(words);
        upload(client, LARGE);
        client.object("set", AddWinsSet.<String>type())
                .update(set -> IntStream.range(0, 1_500).forEach(n -> set.remove("word " + 2 * n)));
        client.object("grown", GrowOnlySet.<String>type()).update(set -> words.forEach(set::add));
        client.text("text").append("😀 é".repeat(3_000));

        List<byte[]> parts = upload(client, PART);
        assertTrue(parts.size() > 30);
        assertTrue(parts.stream().allMatch(part -> part.length <= PART));
        assertEquals(RandomEdits.values(client), RandomEdits.values(server));
    }

    @Test
    void operations_getThrough_asPushesAndAsAState() {
        var type = OperationObject.of(OpAddWinsSet.<String>type());
        client.object("ops", type).update(object -> object.update(set -> set.add("a")));
        client.object("ops", type).update(object -> object.update(set -> set.add("b")));
        upload(client, PART);
        client.object("ops", type).update(object -> object.update(set -> set.remove("a")));
        upload(resumed(client), PART);

        assertEquals(Map.of("ops", Set.of("b")), RandomEdits.values(server));
    }

    @Test
    void writesOfADeviceWhoseClockWasAhead_areKept_andDoNotWinLater() {
        deviceAhead.set(Duration.ofDays(2).toMillis());
        client.<String, String>map("map").put("key", "of the device");
        client.<String>movableList("items").add("milk");
        client.richText("rich").append("bold");
        client.richText("rich").mark(0, 4, "bold", true);
        client.<String>causalLog("log").append("entry");
        assertTrue(assertThrows(LimitExceededException.class, () -> upload(client, PART))
                .isAboutClocks());

        deviceAhead.set(0);
        Replica restarted = reloaded(client, 3); // under another identity
        send(ReplicaHost.of(restarted).sending().upload(server.version(), PART), server, id -> true, serverLog);
        assertEquals(RandomEdits.values(restarted), RandomEdits.values(server));
        assertEquals(4, RandomEdits.values(server).size());
        assertEquals(
                Optional.of("of the device"), server.<String, String>map("map").get("key"));

        Replica later = open(4, () -> 1_000);
        later.<String, String>map("map").put("key", "a second later");
        upload(later, PART);
        assertEquals(
                Optional.of("a second later"), server.<String, String>map("map").get("key"));
    }

    @Test
    void writesThatFollowAFutureTimeOfTheServer_keepTheirPlace() {
        Replica fast = open(5, () -> Duration.ofDays(2).toMillis());
        fast.reservations("tea").restock(1);
        fast.richText("page").append("bold");
        fast.richText("page").mark(0, 4, "bold", true);
        Talk.among(fast, server, client);

        client.reservations("tea").reserve(1);
        client.richText("page").unmark(0, 4, "bold");
        Object page = client.richText("page").passages();
        upload(resumed(client), PART);

        assertTrue(server.reservations("tea").snapshot().reservations().get(0).isAccepted());
        assertEquals(page, server.richText("page").passages());
    }

    @Test
    void aPartHasNoMoreIdentitiesThanEveryServerTakes() {
        List<byte[]> stored = new ArrayList<>();
        for (int start = 0; start < 1_100; start++) {
            Replica run = open(100 + start, () -> 0);
            run.onPush(stored::add);
            run.<Integer>set("starts").add(start);
        }
        ReplicaHost host = ReplicaHost.of(client);
        host.log().replay(stored);

        for (List<byte[]> parts : List.of(
                host.sending().upload(VersionVector.empty(), LARGE, LARGE, () -> stored),
                host.sending().uploadOfState(VersionVector.empty(), VersionVector.empty(), LARGE, LARGE))) {
            assertTrue(parts.stream()
                    .allMatch(part -> host.serving().lastEventsIn(List.of(part)).size() <= 1_024));
            Replica empty = open(1, () -> 0);
            send(parts, empty, any -> true, new ArrayList<>());
            assertEquals(1_100, empty.set("starts").size());
        }
    }

    private record Label(String text) {}

    @Test
    void changesOfAnObjectThatHasBecomeUnreadable_getThrough() {
        for (int starts = 1; starts <= 2; starts++) {
            Replica newer = Replica.builder("newer")
                    .codec(Codec.builder().register(Label.class, 100).build())
                    .open();
            newer.set("labels").addAll(List.of("kept", "removed"));
            Replica older = open(2, () -> 0);
            ReplicaHost.of(older).log().replay(newer.deltasSince(older.version()));
            older.set("labels").remove("removed");
            older = starts == 1 ? older : reloaded(older, 3);
            older.set("labels").add("added");
            older.text("note").append("typed");
            newer.set("labels").add(new Label("new"));
            download(newer, older);
            older = resumed(older);
            assertEquals(1, older.unreadable().size());

            List<byte[]> parts = ReplicaHost.of(older).sending().upload(newer.version(), PART);
            send(parts, newer, any -> true, new ArrayList<>());
            assertEquals(
                    Set.of("kept", "added", new Label("new")),
                    newer.set("labels").elements());
            assertEquals("typed", newer.text("note").toString());
            assertEquals(older.version(), newer.version());
            Invariants.check(older);
        }
    }

    @Test
    void eventsOnObjectsOfTheLibrary_areLeftOut() {
        client.counter("n").increment();
        client.parts().succession().handOver(ReplicaId.of(8));
        client.counter("n").increment();

        send(ReplicaHost.of(client).sending().upload(server.version(), PART), server, id -> true, serverLog);

        assertEquals(2, server.counter("n").value());
        assertEquals(1, server.parts().state().objects().size());
        assertEquals(List.of(), ReplicaHost.of(client).sending().upload(server.version(), PART));
    }
}
