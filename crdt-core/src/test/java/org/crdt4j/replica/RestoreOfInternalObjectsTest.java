// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** After a restore that the storage has not noticed, the library changes its own objects before the replica meets a peer. */
final class RestoreOfInternalObjectsTest {
    private static final ReplicaId EU = ReplicaId.of(1);
    private static final Duration LIFETIME = Duration.ofHours(8);

    private long now = 1_800_000_000_000L;
    private final Storage disk = new InMemoryStorage();
    private final Replica eu = open(EU, disk);
    private final Replica us = open(ReplicaId.of(2), new InMemoryStorage());

    private Replica open(ReplicaId id, Storage storage) {
        return Replica.builder("replica" + id.id())
                .id(id)
                .storage(storage)
                .time(() -> Instant.ofEpochMilli(now))
                .ticker(() -> now * 1_000_000)
                .timeToLive("cart/", LIFETIME)
                .open();
    }

    private static Storage copy(Storage storage) {
        InMemoryStorage copy = new InMemoryStorage();
        copy.replaceBy(storage.loadSnapshot().orElseThrow());
        storage.loadRecords().forEach(copy::append);
        return copy;
    }

    private static void sell(Replica replica, int sales) {
        IntStream.range(0, sales).forEach(sale -> replica.counter("sold").increment());
    }

    /** Returns a replica that has sold once, and has told only the given ones. */
    private ReplicaId visitor(long id, Replica... hosts) {
        Replica visitor = Replica.builder("visitor").id(ReplicaId.of(id)).open();
        visitor.set("visitors").add(id);
        sell(visitor, 1);
        for (Replica host : hosts) {
            visitor.deltasSince(host.version()).forEach(host::receive);
        }
        return visitor.id();
    }

    private void assertRepaired(long sales, Replica restored, String story) {
        assertNotEquals(EU, restored.id(), story);
        for (Replica replica : List.of(restored, us)) {
            Invariants.check(replica);
            assertEquals(sales, replica.counter("sold").value(), story);
        }
        assertEquals(us.version(), restored.version(), story);
        assertEquals(us.set("visitors").snapshot(), restored.set("visitors").snapshot(), story);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void retirement_movesToTheNewIdentity(boolean restarts) {
        ReplicaId gone = visitor(3, eu);
        sell(eu, 10);
        Storage backup = copy(disk);
        Replica lost = open(EU, copy(disk));
        sell(lost, 5);
        Talk.among(lost, us);

        Replica restored = open(EU, backup);
        restored.retire(gone);
        sell(restored, 2);
        if (restarts) {
            restored.close();
            restored = open(EU, backup);
        }
        Talk.among(us, restored);

        assertRepaired(18, restored, "");
        assertTrue(us.state().received().isRetired(gone));
        assertEquals(0, us.state().received().shortVersion().get(gone), "the retirement shortens versions");
        assertRepaired(18, open(restored.id(), copy(backup)), "reopened");
    }

    @Test
    void entryThatMovesToTheNewIdentity_keepsTheRestOfItsLease() {
        sell(eu, 10);
        Storage backup = copy(disk);
        sell(eu, 5);
        Talk.among(eu, us);
        Replica restored = open(EU, backup);
        restored.expiringMap("codes").put("ann", "4711", Duration.ofMillis(900));
        now += 899;

        Talk.among(us, restored);

        assertRepaired(15, restored, "");
        assertEquals(1, restored.expiringMap("codes").size());
        now++;
        assertEquals(0, restored.expiringMap("codes").size());
    }

    /** A version that covers a retirement leaves out the retired replica. That must not hide its changes from the other history. */
    @Test
    void retirementsInBothHistories_loseNoChangeOfTheRetired() {
        for (int seed = 0; seed < Scale.of(30); seed++) {
            new RestoreOfInternalObjectsTest().retireInBothHistories(seed);
        }
    }

    private void retireInBothHistories(long seed) {
        Random random = new Random(seed);
        sell(eu, 1);
        ReplicaId known = visitor(3, eu, us);
        Talk.among(eu, us);
        ReplicaId onlyInTheBackup = visitor(4, eu);
        Storage backup = copy(disk);
        Replica restored = open(EU, backup);
        long sales = 3L + work(eu, random, known, visitor(5, eu)) + 1;
        Talk.among(eu, us);
        sales += work(restored, random, known, onlyInTheBackup, visitor(6, restored)) + 1;
        if (random.nextBoolean()) {
            restored.close();
            restored = open(EU, backup);
        }
        Talk.among(random.nextBoolean() ? new Replica[] {restored, us} : new Replica[] {us, restored});

        assertRepaired(sales, restored, "seed " + seed);
        assertEquals(Set.of(3L, 4L, 5L, 6L), us.set("visitors").snapshot(), "seed " + seed);
        Replica newcomer = open(ReplicaId.of(7), new InMemoryStorage());
        Talk.among(newcomer, restored);
        assertEquals(us.version(), newcomer.version(), "seed " + seed);
        assertEquals(sales, newcomer.counter("sold").value(), "seed " + seed);
    }

    /** Sells and retires in a random order, and returns the number of sales. */
    private static int work(Replica replica, Random random, ReplicaId... gone) {
        int sales = 0;
        for (ReplicaId each : gone) {
            int more = random.nextInt(4);
            sell(replica, more);
            sales += more;
            if (random.nextInt(4) > 0) {
                if (random.nextBoolean()) {
                    replica.retire(each);
                } else {
                    replica.parts().succession().retireAbsent(each);
                }
            }
        }
        sell(replica, 1);
        return sales + 1;
    }

    @Test
    void requestForRights_isAnsweredToTheNewIdentity() throws Exception {
        us.boundedCounter("stock").increment(10);
        Talk.among(eu, us);
        Replica restored = open(EU, copy(disk));
        sell(eu, 5);
        Talk.among(eu, us);

        CompletableFuture<Void> asked = new CompletableFuture<>();
        Subscription events = restored.parts().onLocalEvent(event -> asked.complete(null));
        FutureTask<Boolean> request =
                new FutureTask<>(() -> restored.boundedCounter("stock").requestRights(4, Duration.ofMinutes(2)));
        new Thread(request).start();
        asked.get(2, TimeUnit.MINUTES);
        events.close();
        while (!request.isDone()) {
            Talk.among(restored, us);
        }
        assertTrue(request.get());
        Talk.among(restored, us);
        assertRepaired(5, restored, "");
        assertEquals(BigInteger.ZERO, us.boundedCounter("stock").rights().getOrDefault(EU, BigInteger.ZERO));
    }

    private void pass(Duration time, Replica replica) {
        for (int step = 0; step < 40; step++) {
            now += time.toMillis() / 40;
            replica.expire();
        }
    }

    /** The record of the expiry names events of the restored replica, whose numbers the lost history has used too. */
    @ParameterizedTest
    @ValueSource(ints = {0, 30})
    void expiry_actsAsIfTheReplicaHadTakenANewIdentityAtOnce(int lostSales) {
        List<Object> expected = new RestoreOfInternalObjectsTest().expire(EU.nextIncarnation(), lostSales);
        assertEquals(expected, expire(EU, lostSales));
    }

    /** The library records the ages of objects by the versions of their changes. */
    @Test
    void ageOfAnObject_isKnownAfterTheRepairAndARestart() {
        sell(eu, 1);
        Storage backup = copy(disk);
        sell(eu, 5);
        Talk.among(eu, us);
        Replica restored = open(EU, backup);
        restored.set("cart/ann").add("bread");
        pass(LIFETIME.dividedBy(2), restored);
        Talk.among(restored, us);
        assertRepaired(6, restored, "");
        restored.close();

        Replica restarted = open(restored.id(), backup);
        pass(LIFETIME.dividedBy(4), restarted);
        assertEquals(Set.of("bread"), restarted.set("cart/ann").snapshot());
        pass(LIFETIME.dividedBy(2), restarted);
        assertEquals(Set.of(), restarted.set("cart/ann").snapshot());
    }

    private List<Object> expire(ReplicaId restoredAs, int lostSales) {
        eu.set("cart/ann").add("milk");
        eu.set("cart/bob").add("tea");
        Talk.among(eu, us);
        Replica restored = open(restoredAs, copy(disk));
        eu.set("cart/ann").add("lost eggs");
        sell(eu, lostSales);
        Talk.among(eu, us);

        sell(restored, 3);
        restored.set("cart/ann").add("bread");
        restored.compaction().watermark("places", Instant.ofEpochMilli(now));
        pass(LIFETIME.multipliedBy(3).dividedBy(2), restored);
        assertTrue(restored.set("cart/ann").isEmpty());
        us.set("cart/bob").add("honey");
        for (int round = 0; round < 3; round++) {
            Talk.among(restored, us);
            pass(Duration.ofSeconds(10), restored);
            us.expire();
        }
        assertRepaired(3L + lostSales, restored, "");
        assertEquals(Set.of("tea", "honey"), us.set("cart/bob").snapshot());
        assertTrue(us.set("cart/ann").contains("lost eggs"));
        return Stream.of(us, restored)
                .<Object>flatMap(replica -> Stream.of(
                        replica.set("cart/ann").snapshot(),
                        replica.set("cart/bob").snapshot()))
                .toList();
    }
}
