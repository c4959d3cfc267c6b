// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.store.Openings;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A backup is restored without the storage noticing, and the replica writes before it meets a peer. */
class RestoredBackupTest {

    private static final ReplicaId EU = ReplicaId.of(1);

    private static final List<BiConsumer<ReplicaObjects, Random>> CHANGES = List.of(
            (objects, random) -> objects.set("set").add(random.nextInt(20)),
            (objects, random) -> objects.set("set").remove(random.nextInt(20)),
            (objects, random) -> objects.removeWinsSet("removeWins").add(random.nextInt(3)),
            (objects, random) -> objects.removeWinsSet("removeWins").remove(random.nextInt(3)),
            (objects, random) -> objects.growOnlySet("growOnly").add(random.nextInt(20)),
            (objects, random) -> objects.counter("counter").increment(1 + random.nextInt(9)),
            (objects, random) -> objects.counter("reset").increment(1 + random.nextInt(9)),
            (objects, random) -> objects.counter("reset").reset(),
            (objects, random) -> objects.pnCounter("pn").increment(1 + random.nextInt(9)),
            (objects, random) -> objects.pnCounter("pn").decrement(1 + random.nextInt(9)),
            (objects, random) -> objects.growOnlyCounter("up").increment(1 + random.nextInt(9)),
            (objects, random) -> objects.counterMap("counts").increment(random.nextInt(2), 1 + random.nextInt(9)),
            (objects, random) -> objects.counterMap("counts").remove(random.nextInt(2)),
            (objects, random) -> objects.register("register").assign(random.nextInt(20)),
            (objects, random) -> objects.multiValueRegister("multi").assign(random.nextInt(20)),
            (objects, random) -> objects.map("map").put(random.nextInt(3), random.nextInt(20)),
            (objects, random) -> objects.map("map").remove(random.nextInt(3)),
            (objects, random) -> objects.causalLog("log").append(random.nextInt(20)),
            (objects, random) -> objects.document("document")
                    .update(document -> document.at("a", "n").increment(1 + random.nextInt(9))),
            (objects, random) -> objects.document("document")
                    .update(document -> document.at("a", "t")
                            .updateText(text -> text.replace(0, Math.min(1, text.length()), "x" + random.nextInt(20)))),
            (objects, random) -> objects.document("document").clear(),
            (objects, random) -> objects.text("text").append("<" + random.nextInt(20) + ">"),
            (objects, random) -> {
                ReplicatedText text = objects.text("text");
                int at = random.nextInt(text.length() + 1);
                text.replace(at, Math.min(text.length(), at + 2), "" + random.nextInt(20));
            });

    private long now;

    private Replica open(ReplicaId id, Storage storage) {
        return Replica.builder("replica" + id.id())
                .id(id)
                .storage(storage)
                .time(() -> Instant.ofEpochMilli(now))
                .open();
    }

    private static InMemoryStorage copy(Storage storage) {
        InMemoryStorage copy = new InMemoryStorage();
        copy.replaceBy(storage.loadSnapshot().orElseThrow());
        storage.loadRecords().forEach(copy::append);
        return copy;
    }

    private void change(Replica replica, Random random, int changes) {
        for (int left = changes; left > 0; left--) {
            now++;
            if (random.nextInt(5) == 0) {
                replica.update(tx -> random.ints(2, 0, CHANGES.size())
                        .forEach(index -> CHANGES.get(index).accept(tx, random)));
            } else {
                CHANGES.get(random.nextInt(CHANGES.size())).accept(replica, random);
            }
        }
    }

    private static Map<String, Object> values(Replica replica) {
        Map<String, Object> values = new TreeMap<>();
        replica.onChange("", values::putAll, change -> {}).close();
        values.put("log", replica.causalLog("log").snapshot());
        return values;
    }

    /* returns the values at the end; the restored replica has the given identity at first */
    private Map<String, Object> history(long seed, ReplicaId restoredAs) {
        now = 0;
        Random random = new Random(seed);
        Storage disk = new InMemoryStorage();
        Replica eu = open(EU, disk);
        Replica us = open(ReplicaId.of(2), new InMemoryStorage());
        for (int round = 0; round < 2; round++) {
            change(us, random, 10);
            Talk.among(eu, us);
            change(eu, random, 20);
        }
        Storage backup = copy(disk);
        change(eu, random, 15 + random.nextInt(30));
        Talk.among(eu, us);
        change(us, random, 10);
        Replica restored = open(restoredAs, backup);
        change(restored, random, 15 + random.nextInt(30));
        Talk.among(seed % 2 == 0 ? restored : us, seed % 2 == 0 ? us : restored);
        Invariants.check(restored);
        Invariants.check(us);
        assertEquals(us.version(), restored.version(), "seed " + seed);
        assertEquals(values(us), values(restored), "seed " + seed);
        restored.close();
        assertEquals(values(us), values(open(restored.id(), backup)), "reopened, seed " + seed);
        return values(us);
    }

    @Test
    void bothHistories_areKeptAsIfTheReplicaHadTakenANewIdentityAtOnce() {
        LongStream.range(0, Scale.of(30))
                .forEach(seed -> assertEquals(history(seed, EU.nextIncarnation()), history(seed, EU), "seed " + seed));
    }

    /** A replica with 10 sales, of which a backup is taken, and a peer. */
    private final class Shop {
        final Storage disk = new InMemoryStorage();
        final Replica eu = open(EU, disk);
        final Replica us = open(ReplicaId.of(2), new InMemoryStorage());
        final Storage backup;

        Shop() {
            sell(eu, "early", 10);
            backup = copy(disk);
        }

        Replica restoreAfter(int sales) {
            sell(eu, "lost", sales);
            Talk.among(eu, us);
            return open(EU, backup);
        }
    }

    private static void sell(Replica replica, String prefix, int sales) {
        IntStream.range(0, sales).forEach(sale -> {
            replica.counter("sold").increment();
            replica.set("orders").add(prefix + sale);
        });
    }

    @ParameterizedTest
    @CsvSource({"40, 5, true", "40, 5, false", "40, 40, true", "40, 40, false", "5, 40, true", "5, 40, false"})
    void everySaleCountsOnce_whicheverHistoryIsLonger(int before, int after, boolean restoredBegins) {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(before);
        sell(restored, "new", after);
        List<Object> changes = new ArrayList<>();
        restored.<String>set("orders")
                .onChange(change -> changes.addAll(change.change().added()));
        Talk.among(restoredBegins ? restored : shop.us, restoredBegins ? shop.us : restored);
        for (Replica replica : List.of(restored, shop.us)) {
            assertEquals(10 + before + after, replica.counter("sold").value());
            assertEquals(10 + before + after, replica.set("orders").size());
        }
        assertEquals(before, changes.size(), "listeners only receive the other history");
        assertNotEquals(EU, restored.id());
        assertEquals(1, restored.stats().divergences());
    }

    private static void assertSales(int sales, Replica restored, Replica peer) {
        Talk.among(restored, peer);
        for (Replica replica : List.of(restored, peer)) {
            assertEquals(sales, replica.counter("sold").value());
            Invariants.check(replica);
        }
    }

    @Test
    void shorterHistory_isFoundInASetThatThePeerHasChangedToo() {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(5);
        shop.us.set("orders").add("of the peer");
        sell(restored, "new", 40);
        assertSales(55, restored, shop.us);
    }

    @Test
    void shorterHistory_isFoundWhenItsEventsAreNoLongerKept() {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(5);
        sell(restored, "new", 2_100);
        assertSales(2_115, restored, shop.us);
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void shorterHistory_isFoundInAScanAndInPieces(boolean isScan) {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(20);
        Replica peer = Replica.builder("peer")
                .retention(Duration.ZERO)
                .batchLimits(isScan ? BatchLimits.STANDARD : BatchLimits.STANDARD.withParts(64, 4))
                .open();
        Talk.among(shop.us, peer);
        if (isScan) {
            peer.set("gone").add("soon");
            peer.set("gone").delete();
            Talk.among(shop.us, peer);
            assertEquals(1, peer.stats().collected());
        }
        sell(restored, "new", 40);
        assertSales(70, restored, peer);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 1_000})
    void shorterHistory_isFoundByTheTotalOfACounterWithoutDots(int amount) {
        Shop shop = new Shop();
        IntStream.range(0, 5).forEach(step -> shop.eu.pnCounter("hits").increment(amount));
        Replica restored = shop.restoreAfter(0);
        IntStream.range(0, 40).forEach(step -> restored.pnCounter("hits").increment());
        Talk.among(restored, shop.us);
        assertEquals(5 * amount + 40, shop.us.pnCounter("hits").value());
    }

    @Test
    void pushesBeforeTheFirstDigest_mixNothingInEitherDirection() {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(5);
        sell(restored, "new", 40);
        restored.parts().onConfirmedPush(shop.us::receive);
        restored.counter("hits").increment();
        restored.receive(Talk.push(shop.us, peer -> peer.set("orders").remove("lost3")));
        assertSales(55, restored, shop.us);
        assertEquals(54, restored.set("orders").size());
        restored.counter("hits").increment();
        assertEquals(2, shop.us.counter("hits").value());
    }

    @Test
    void droppedObjectThatACopyStillHas_isNoProof() {
        Storage disk = new InMemoryStorage();
        open(EU, disk).close();
        Replica eu =
                Replica.builder("eu").storage(disk).retention(Duration.ZERO).open();
        eu.set("cart").add("milk");
        Replica seeded = open(EU.nextIncarnation(), copy(disk));
        eu.set("cart").delete();
        eu.digest();
        Talk.among(eu, seeded);
        assertEquals(EU, eu.id());
        assertEquals(Set.of(), seeded.names());
    }

    @Test
    void boundedCounter_countsWhatBothHistoriesHaveSpentAndGiven() {
        Storage disk = new InMemoryStorage();
        Replica eu = open(EU, disk);
        Replica us = open(ReplicaId.of(2), new InMemoryStorage());
        eu.boundedCounter("stock").increment(100);
        eu.boundedCounter("stock").decrement(10);
        Replica restored = open(EU, copy(disk));
        IntStream.range(0, 20).forEach(sale -> eu.boundedCounter("stock").decrement(1));
        Talk.among(eu, us);
        restored.boundedCounter("stock").decrement(7);
        restored.boundedCounter("stock").increment(2);
        restored.boundedCounter("stock").transfer(30, us.id());
        Talk.among(restored, us);
        Invariants.check(restored);
        assertEquals(100 - 10 - 20 - 7 + 2, restored.boundedCounter("stock").value());
        assertEquals(100 - 10 - 20 - 7 + 2, us.boundedCounter("stock").value());
        assertEquals(
                Map.of(EU, BigInteger.valueOf(35), restored.id(), BigInteger.ZERO, us.id(), BigInteger.valueOf(30)),
                us.boundedCounter("stock").rights());
    }

    @Test
    void eventsThatAPeerHasFromACopyOfTheRunningStorage_stayWhereTheyAre() {
        for (long seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            Storage disk = new InMemoryStorage();
            try (Replica first = open(EU, disk)) {
                change(first, random, 20);
            }
            Replica eu = open(EU, disk);
            change(eu, random, 30);
            Replica seeded = open(EU.nextIncarnation(), copy(disk));
            change(seeded, random, random.nextInt(2) * 10);
            change(eu, random, random.nextInt(2) * 10);
            Talk.among(seeded, eu);
            assertEquals(EU, eu.id(), "seed " + seed);
            assertEquals(seeded.version(), eu.version(), "seed " + seed);
            assertEquals(values(seeded), values(eu), "seed " + seed);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {40, 1})
    void changesThatCannotBeMoved_refuseThePeerForGoodAndNameTheObject(int before) {
        Shop shop = new Shop();
        Replica restored = shop.restoreAfter(before);
        sell(restored, "new", 1);
        restored.movableList("tasks").add("count the stock");
        for (int round = 0; round < 30; round++) {
            String reason = assertThrows(DuplicateReplicaException.class, () -> Talk.among(shop.us, restored))
                    .getMessage();
            assertTrue(reason.contains("'tasks'"), reason);
            Talk.pushes(restored, replica -> sell(replica, "more", 2));
        }
        assertEquals(EU, restored.id());
        assertEquals(71, restored.counter("sold").value());
        assertEquals(10 + before, shop.us.counter("sold").value());
        Invariants.check(restored);
    }

    @Test
    void lostRemoval_isKeptBesideNewAdditions() {
        Shop shop = new Shop();
        shop.eu.set("orders").remove("early0");
        Replica restored = shop.restoreAfter(0);
        restored.set("orders").addAll(List.of("new0", "new1"));
        shop.us.counter("visits").increment();
        Talk.among(restored, shop.us);
        assertEquals(11, restored.set("orders").size());
        assertEquals(restored.set("orders").snapshot(), shop.us.set("orders").snapshot());
    }

    private static void count(Replica replica, int sales) {
        IntStream.range(0, sales).forEach(sale -> replica.counter("sold").increment());
    }

    /** The histories have the same increments of one counter, so no content tells them apart. */
    private final class Twins {
        final Shop shop = new Shop();
        final Replica us = shop.us;
        final Replica restored;

        Twins() {
            count(shop.eu, 5);
            restored = shop.restoreAfter(0);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void pushesOfTheRestoredReplica_areRefusedUntilItHasMovedThem(int sales) {
        Twins twins = new Twins();
        for (byte[] push : Talk.pushes(twins.restored, replica -> count(replica, sales))) {
            assertThrows(DuplicateReplicaException.class, () -> twins.us.receive(push));
        }
        assertEquals(15, twins.us.counter("sold").value());
        Talk.among(twins.us, twins.restored);
        assertSales(15 + sales, twins.restored, twins.us);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void deltas_areRefusedByThePeerAndRepairTheRestoredReplica(int sales) {
        Twins twins = new Twins();
        count(twins.restored, sales);
        List<byte[]> deltas = twins.restored.deltasSince(twins.us.version());
        deltas.forEach(message -> assertThrows(DuplicateReplicaException.class, () -> twins.us.receive(message)));
        Talk.exchange(twins.us, twins.restored);
        Talk.exchange(twins.us, twins.restored);
        assertEquals(15 + sales, twins.us.counter("sold").value());
        assertEquals(15 + sales, twins.restored.counter("sold").value());
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void files_areRefusedByThePeerAndRepairTheRestoredReplica(int sales, @TempDir Path directory) {
        Twins twins = new Twins();
        count(twins.restored, sales);
        Path file = directory.resolve("export");
        twins.restored.exportTo(file);
        assertThrows(DuplicateReplicaException.class, () -> twins.us.importFrom(file));
        twins.us.exportTo(file);
        twins.restored.importFrom(file);
        assertEquals(15 + sales, twins.restored.counter("sold").value());
        assertSales(15 + sales, twins.restored, twins.us);
    }

    private void run(Storage storage, int sales) {
        try (Replica replica = open(EU, storage)) {
            count(replica, sales);
        }
    }

    @ParameterizedTest
    @CsvSource({"9, 0", "9, 2", "3, 2", "1, 2"})
    void restartsAroundTheRestore_moveOnlyWhatWasWrittenAfterIt(int lost, int last) {
        Storage disk = new InMemoryStorage();
        run(disk, 10);
        run(disk, 20);
        Storage backup = copy(disk);
        run(disk, lost);
        Replica us = open(ReplicaId.of(2), new InMemoryStorage());
        Talk.among(open(EU, disk), us);
        run(backup, 3);
        Replica restored = open(EU, backup);
        count(restored, last);
        assertSales(30 + lost + 3 + last, restored, us);
    }

    @Test
    void twoReplicasThatAreRestoredAtOnce_bothMoveTheirWrites() {
        ReplicaId usId = ReplicaId.of(2);
        Shop shop = new Shop();
        Storage ofUs = new InMemoryStorage();
        open(usId, ofUs).close();
        Storage ofEu = copy(shop.backup);
        List<Replica> sides = List.of(open(EU, copy(ofEu)), open(usId, copy(ofUs)));
        Replica eu = open(EU, ofEu);
        Replica us = open(usId, ofUs);
        sides.forEach(lost -> count(lost, 3));
        sides.get(1).deltasSince(VersionVector.empty()).forEach(eu::receive);
        sides.get(0).deltasSince(VersionVector.empty()).forEach(us::receive);
        count(eu, 3);
        count(us, 3);
        assertThrows(DuplicateReplicaException.class, () -> Talk.among(eu, us));
        assertSales(22, eu, us);
    }

    @Test
    void lostPushThatWaitsAtAPeer_isNotAppliedToTheOtherHistory() {
        Shop shop = new Shop();
        shop.us.receive(Talk.push(
                shop.eu,
                eu -> eu.update(tx -> {
                    tx.counter("lost").increment();
                    tx.counter("sold").increment();
                })));
        Replica restored = open(EU, shop.backup);
        count(restored, 3);
        restored.messagesSince(VersionVector.empty()).forEachRemaining(shop.us::receive);
        assertSales(13, restored, shop.us);
        assertEquals(0, shop.us.counter("lost").value());
        assertEquals(1, shop.us.stats().refused().get("DuplicateReplicaException"));
    }

    @Test
    void backupThatIsOpenedTwiceUnderOneLaterIncarnation_isRepaired() {
        Shop shop = new Shop();
        Replica first = open(EU.nextIncarnation(), copy(shop.backup));
        count(first, 4);
        Talk.among(first, shop.us);
        Replica second = open(EU.nextIncarnation(), shop.backup);
        count(second, 4);
        assertSales(18, second, shop.us);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 5, 9})
    void writesThatAnUnawarePeerHasTaken_areKeptApartFromTheLostOnesUntilOneSideStartsEmpty(int sales) {
        Twins twins = new Twins();
        Storage ofAsia = new InMemoryStorage();
        try (Replica unaware = open(ReplicaId.of(3), ofAsia)) {
            count(twins.restored, sales);
            Talk.among(twins.restored, unaware);
            unaware.checkpoint();
        }
        Replica asia = open(ReplicaId.of(3), ofAsia);
        for (Replica other : List.of(asia, twins.restored)) {
            String reason = assertThrows(DuplicateReplicaException.class, () -> {
                        Talk.among(other, twins.us);
                        Talk.deliver(other, twins.us, other.parts().audit().orElseThrow());
                    })
                    .getMessage();
            assertTrue(reason.contains("empty storage"), reason);
            assertEquals(10 + sales, other.counter("sold").value());
        }
        assertEquals(15, twins.us.counter("sold").value());
        Replica empty = open(ReplicaId.of(4), new InMemoryStorage());
        count(empty, sales);
        assertSales(15 + sales, empty, twins.us);
    }

    @Test
    void piecesOfALargeObject_areRefusedWithTheirAnswer() {
        Storage disk = new InMemoryStorage();
        run(disk, 0);
        List<Replica> sides = new ArrayList<>();
        for (int size : new int[] {20, 40}) {
            Replica side = Replica.builder("peer")
                    .batchLimits(BatchLimits.STANDARD.withParts(64, 4))
                    .open();
            Replica writer = open(EU, copy(disk));
            IntStream.range(0, size).forEach(element -> writer.set("large").add(size + "/" + element));
            Talk.among(writer, side);
            sides.add(side);
        }
        sides.get(1)
                .messagesSince(VersionVector.empty())
                .forEachRemaining(message -> assertThrows(
                        DuplicateReplicaException.class, () -> sides.get(0).receive(message)));
        assertEquals(20, sides.get(0).set("large").size());
    }

    @Test
    void ordinaryRestarts_takeNoEventNumberAndLeaveABoundedRecord() {
        Storage disk = new InMemoryStorage();
        int starts = Openings.MAX_KEPT + 10;
        IntStream.range(0, starts).forEach(start -> run(disk, 1));
        Replica eu = open(EU, disk);
        Replica newcomer = Replica.builder("newcomer").open();
        assertSales(starts, eu, newcomer);
        assertEquals(VersionVector.of(EU, starts), newcomer.version());
        assertEquals(Openings.MAX_KEPT, eu.state().openings().all().size());
        assertEquals(eu.state().openings().all(), newcomer.state().openings().all());
    }

    @Test
    void stampOfAPush_takesSixBytesAndOnlyWithAStorage() {
        Storage disk = new InMemoryStorage();
        List<Integer> lengths = new ArrayList<>();
        for (Storage storage : List.of(Storage.none(), disk, disk)) {
            try (Replica replica = open(EU, storage)) {
                replica.set("first").add(lengths.size());
                lengths.add(Talk.push(
                                replica, same -> same.set("s" + lengths.size()).add(1))
                        .length);
            }
        }
        assertEquals(
                List.of(0, 2, 6),
                lengths.stream().map(length -> length - lengths.get(0)).toList());
    }

    @Test
    void audit_isSilentBetweenEqualReplicas_whateverEachHasCompactedOrDropped() {
        for (long seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            Replica eu = Replica.builder("eu").retention(Duration.ZERO).open();
            Replica us = Replica.builder("us").open();
            for (int round = 0; round < 3; round++) {
                change(eu, random, 20);
                change(us, random, 20);
                Talk.among(eu, us);
            }
            eu.compact(List.of(us.version()));
            Talk.among(eu, us);
            assertEquals(List.of(), Talk.replies(us, eu.parts().audit().orElseThrow()), "seed " + seed);
        }
    }

    @Test
    void audit_passesOverAValueThatCannotBeRead() {
        Replica eu = Replica.builder("eu").open();
        Replica us = Replica.builder("us").open();
        eu.boundedCounter("stock").increment(Long.MAX_VALUE);
        us.boundedCounter("stock").increment(Long.MAX_VALUE);
        Talk.among(eu, us);
        assertEquals(List.of(), Talk.replies(us, eu.parts().audit().orElseThrow()));
    }

    @Test
    void audit_goesThroughAllObjectsInRanges() {
        List<Replica> twins = List.of(open(EU, new InMemoryStorage()), open(EU, new InMemoryStorage()));
        for (Replica twin : twins) {
            twin.set("a").addAll(IntStream.range(0, 20_000).boxed().toList());
            twin.set("b").add(twin == twins.get(0));
        }
        Replica peer = open(ReplicaId.of(2), new InMemoryStorage());
        Talk.among(twins.get(1), peer);
        Replica eu = twins.get(0);
        assertEquals(List.of(), Talk.replies(peer, eu.parts().audit().orElseThrow()));
        Talk.deliver(eu, peer, eu.parts().audit().orElseThrow());
        Talk.among(eu, peer);
        assertEquals(Set.of(true, false), peer.set("b").snapshot());
    }

    /* returns a replica whose storage lacks a change that the peer has */
    private Replica restoredWithout(Replica peer, Consumer<Replica> lost) {
        InMemoryStorage disk = new InMemoryStorage();
        open(EU, disk).close();
        InMemoryStorage backup = copy(disk);
        try (Replica eu = open(EU, disk)) {
            lost.accept(eu);
            eu.deltasSince(peer.version()).forEach(peer::receive);
        }
        return open(EU, backup);
    }

    @Test
    void pollingForOnePushThatDependsOnTheLostHistory_endsWithTheRepair() {
        Replica peer = open(ReplicaId.of(2), new InMemoryStorage());
        Replica restored = restoredWithout(peer, eu -> eu.set("set").add("lost"));
        restored.set("set").add("new");
        peer.set("set").remove("lost");

        for (int poll = 0; poll < 20; poll++) {
            peer.deltasSince(restored.version()).forEach(restored::receive);
        }

        assertTrue(restored.version().covers(peer.version()));
        assertEquals(Set.of("new"), restored.set("set").snapshot());
    }

    @Test
    void undoAfterARepair_keepsTheTextThatHasTheOldNumbers() {
        Replica peer = open(ReplicaId.of(2), new InMemoryStorage());
        Replica restored = restoredWithout(peer, eu -> eu.text("text").append("lost"));
        ReplicatedText text = restored.text("text");
        text.append("new");
        peer.deltasSince(VersionVector.empty()).forEach(restored::receive);
        String repaired = text.toString();
        assertTrue(repaired.contains("lost") && repaired.contains("new"), repaired);

        text.undo();
        assertEquals(repaired, text.toString());

        text.append(" later");
        assertTrue(text.undo());
        assertEquals(repaired, text.toString());
    }
}
