// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.crdt4j.replica.CompactingCluster.bytes;
import static org.crdt4j.replica.CompactingCluster.dots;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.sequence.Text;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What replicas drop if the application chooses to forget, and what becomes of changes that come later than that. */
final class ForgettingTest {

    private static final Duration WEEK = Duration.ofDays(7);
    private static final int KEYS = 100;
    private static final List<String> CHURNED = List.of("map", "counts", "nested", "text", "page");

    private final CompactingCluster cluster = new CompactingCluster();
    private final Set<String> late = new TreeSet<>();
    private final Replica eu = open("eu", builder -> builder);
    private final Replica us = open("us", builder -> builder);
    private final Replica ship = open("ship", builder -> builder);

    private Replica open(String name, UnaryOperator<ReplicaBuilder> settings) {
        return settings.apply(cluster.builder(name).forgetAfter(WEEK).onLateChange(change -> late.add(change.object())))
                .open();
    }

    private void churn(Replica replica) {
        for (int key = 0; key < KEYS; key++) {
            cluster.advance(Duration.ofMillis(1));
            replica.map("map").put(key + " " + cluster.now(), "v");
            replica.map("map").remove(key + " " + cluster.now());
            replica.counterMap("counts").increment(cluster.now());
            replica.counterMap("counts").remove(cluster.now());
            replica.mapOf("nested", ResettableCounter.type()).update(cluster.now(), ResettableCounter::increment);
            replica.mapOf("nested", ResettableCounter.type()).remove(cluster.now());
            replica.text("text").append("word ");
            replica.text("text").delete(0, replica.text("text").length() - 2);
            replica.richText("page").insert(0, "link");
            replica.richText("page").markExactly(0, 4, "link", key);
            replica.richText("page").delete(0, 4);
        }
    }

    private static long size(Replica replica) {
        long bytes = 0;
        for (Iterator<byte[]> messages = replica.messagesSince(VersionVector.empty()); messages.hasNext(); ) {
            bytes += messages.next().length;
        }
        return bytes;
    }

    @Test
    void traces_stayForTheTime_andGoSoonAfter_althoughAReplicaIsSilent() {
        ship.counter("visits").increment();
        cluster.settle(eu, us, ship);
        churn(eu);
        cluster.days(6, eu, us);
        for (String name : CHURNED) {
            assertTrue(bytes(us, name) > 2 * KEYS, name);
        }

        cluster.days(4, eu, us);
        cluster.days(10, eu, us); // the ends of marks go after the marks
        for (Replica replica : List.of(eu, us)) {
            Invariants.check(replica);
            CHURNED.forEach(name -> assertTrue(bytes(replica, name) < 2 * KEYS, () -> replica.explain(name) + ""));
            assertEquals(0, replica.stats().divergences());
        }
        assertEquals(Set.of(), late);
    }

    @Test
    @Tag("long")
    void objectsThatNeverRest_stayFlat_althoughTheirReplicaRestartsEveryDay() {
        InMemoryStorage disk = new InMemoryStorage();
        List<Long> sizes = new ArrayList<>();
        for (int day = 1; day <= 36; day++) {
            try (Replica alone = open("alone", builder -> builder.storage(disk).forgetAfter(Duration.ofDays(3)))) {
                churn(alone);
                alone.compact();
                alone.checkpoint();
                if (day % 12 == 0) {
                    sizes.add(size(alone));
                }
            }
            cluster.advance(Duration.ofDays(1));
        }
        assertTrue(sizes.get(2) < 1.2 * sizes.get(0), sizes::toString);
    }

    @Test
    void deletedObjects_areDropped_althoughTheReplicaNeverRunsForTheRetention() {
        InMemoryStorage disk = new InMemoryStorage();
        for (int day = 1; day <= 12; day++) {
            try (Replica alone = open("alone", builder -> builder.storage(disk).forgetAfter(Duration.ofDays(2)))) {
                alone.set("cart/" + day).add("tea");
                alone.set("cart/" + day).delete();
                alone.compact();
                alone.checkpoint();
                assertTrue(alone.stats().objects() <= 5, "day " + day + ": " + alone.stats());
            }
            cluster.advance(Duration.ofDays(1));
        }
    }

    @Test
    void idleReplicas_stopMakingEvents() {
        churn(eu);
        cluster.days(40, eu, us);
        VersionVector version = eu.version();
        cluster.days(40, eu, us);

        assertEquals(version, eu.version());
    }

    @Test
    void replicasThatOnlyRead_forget_whenTheWriterIsGone() {
        churn(ship);
        ship.deltasSince(eu.version()).forEach(eu::receive);
        cluster.days(12, eu, us);

        assertEquals(0, dots(us, "map"));
    }

    @Test
    void transportThatOnlyAsksForChanges_forgets() {
        churn(eu);
        for (int day = 0; day < 10; day++) {
            eu.deltasSince(us.version()).forEach(us::receive);
            cluster.advance(Duration.ofDays(1));
        }
        assertEquals(0, dots(eu, "map") + dots(us, "map"));
    }

    @Test
    void switchedOff_forgetsOnlyWhenAsked() {
        Replica off = open("off", builder -> builder.autoCompaction(false));
        churn(off);
        cluster.days(10, off);
        assertEquals(KEYS, dots(off, "map"));

        off.compact();
        cluster.advance(WEEK.plusDays(1));
        off.compact();
        assertEquals(0, dots(off, "map"));
    }

    private void shipChangesWhatOthersRemove() {
        ship.counter("owed").increment(500);
        ship.text("text").append("Title. End");
        ship.text("text").insert(7, "Old sentence. ");
        ship.text("text").append("x".repeat(KEYS));
        ship.text("text").delete(24, 24 + KEYS);
        cluster.settle(eu, us, ship);
        ship.counter("owed").increment();
        ship.text("text").insert(11, "NEW");
        ship.map("prices").put("tea", 11);
        ship.set("ports").add("Cork");
        cluster.advance(Duration.ofSeconds(1));
        eu.counter("owed").reset();
        eu.text("text").delete(7, 21);
        eu.map("prices").remove("tea");
    }

    @Test
    void replicaThatReturnsWithinTheTime_getsTheExactResult() {
        shipChangesWhatOthersRemove();
        cluster.run(WEEK.minusMinutes(10).dividedBy(50), 50, eu, us);
        cluster.settle(eu, us, ship);

        for (Replica replica : List.of(eu, us, ship)) {
            assertEquals(1, replica.counter("owed").value());
            assertEquals("Title. NEWEnd", replica.text("text").toString());
            assertEquals(Map.of(), replica.map("prices").snapshot());
            assertEquals(0, replica.compaction().lateChanges());
        }
    }

    private void assertLateChangesAreKept(Replica... replicas) {
        for (Replica replica : replicas) {
            assertEquals(501, replica.counter("owed").value());
            assertEquals("Title. NEWEnd", replica.text("text").toString());
            assertEquals(Map.of("tea", 11), replica.map("prices").snapshot());
            assertEquals(Set.of("Cork"), replica.set("ports").elements());
            assertEquals(0, replica.stats().divergences());
        }
        assertEquals(Set.of("owed", "prices", "text"), late);
    }

    @Test
    void replicaThatReturnsLater_losesNoWrite_andTheApplicationIsTold() {
        shipChangesWhatOthersRemove();
        for (int day = 0; day < 20; day++) {
            cluster.days(1, eu, us);
            ship.digest();
        }
        List<String> logged = logOf(() -> cluster.settle(eu, us, ship));

        assertLateChangesAreKept(eu, us, ship);
        assertTrue(eu.compaction().lateChanges() + us.compaction().lateChanges() >= 3);
        assertTrue(logged.get(0).contains("older than forgetAfter allows"), logged::toString);
    }

    @Test
    void fileFromBeforeTheTime_losesNoWrite_andTheApplicationIsTold(@TempDir Path directory) {
        shipChangesWhatOthersRemove();
        ship.exportTo(directory.resolve("ship"));
        cluster.days(20, eu, us);
        us.importFrom(directory.resolve("ship"));
        cluster.settle(eu, us);

        assertLateChangesAreKept(eu, us);
    }

    /* Spaces and shards never compare their replicas, so no repair would end a difference. */
    @Test
    void lateChanges_convergeByPushesAlone_alsoAtAReplicaWithoutTheSetting() {
        Replica plain = cluster.builder("plain").open();
        List<byte[]> log = new ArrayList<>();
        List.of(eu, ship).forEach(replica -> replica.onPush(log::add));
        for (Replica replica : List.of(ship, eu)) {
            replica.counterMap("counts").increment("key", 500);
        }
        List.of(eu, ship).forEach(replica -> replica.receiveAll(List.copyOf(log)));
        int shared = log.size();
        ship.counterMap("counts").increment("key");
        ship.map("prices").put("tea", 11);
        List<byte[]> unsent = List.copyOf(log.subList(shared, log.size()));
        log.subList(shared, log.size()).clear();
        cluster.advance(Duration.ofSeconds(1));
        eu.counterMap("counts").remove("key");
        eu.map("prices").remove("tea");
        cluster.days(20, eu);
        log.addAll(unsent);

        for (Replica replica : List.of(ship, eu, plain)) {
            replica.receiveAll(List.copyOf(log));
        }
        for (Replica replica : List.of(ship, eu, plain)) {
            assertEquals(eu.version(), replica.version());
            assertEquals(Map.of("tea", 11), replica.map("prices").snapshot());
            assertEquals(1, replica.counterMap("counts").get("key"));
        }
    }

    @Test
    void writeWithAnOldTimeOfItsOwn_isKept_andTheApplicationIsTold() {
        Instant start = cluster.now();
        churn(eu);
        cluster.days(10, eu);
        eu.map("map").put("recent", "v", cluster.now().minus(Duration.ofDays(6)));
        assertEquals(Set.of(), late);

        eu.update(tx -> tx.map("map").put("old", "v", start));
        assertEquals(Set.of("old", "recent"), eu.map("map").snapshot().keySet());
        assertEquals(Set.of("map"), late);
    }

    @Test
    void newcomerAndRestart_reportNothingAsLate() {
        InMemoryStorage disk = new InMemoryStorage();
        eu.map("map").put("old", "v");
        churn(eu);
        cluster.days(20, eu, us);
        Replica fresh = open("fresh", builder -> builder.storage(disk));
        fresh.map("map").put("new", "v");
        cluster.settle(eu, us, fresh);
        fresh.close();
        cluster.settle(eu, us, open("fresh", builder -> builder.storage(disk)));

        assertEquals(Set.of(), late);
    }

    @Test
    void watermark_keepsItsLaterRemovals() {
        eu.compaction().watermark("map", cluster.now());
        churn(eu);
        cluster.days(20, eu, us);

        assertEquals(KEYS, dots(us, "map"));
    }

    @Test
    void objectThatIsAboutToExpire_isNotKeptAliveByForgetting() {
        Replica shop = open("shop", builder -> builder.timeToLive("cart", Duration.ofDays(10)));
        shop.map("cart").put("tea", 1);
        shop.map("cart").remove("milk");
        cluster.days(12, shop);

        assertEquals(Set.of(), shop.names());
    }

    @Test
    void forgettingAnEarlierRemoval_renewsTheTimeToLiveOfNoType() {
        Replica shop = open("shop", builder -> builder.timeToLive("cart/", WEEK));
        Replica peer = open("peer", builder -> builder.timeToLive("cart/", WEEK));
        List<Shelf> shelves = Shelf.ofEveryType();
        for (Shelf shelf : shelves) {
            shelf.add().apply(shop, 0, 1);
            shelf.remove().apply(shop, 0, 1);
            shelf.add().apply(peer, 0, 2);
        }
        cluster.days(3, shop, peer);
        shelves.forEach(shelf -> shelf.add().apply(peer, 0, 4));
        cluster.days(6, shop, peer);
        assertEquals(shelves.size(), shop.names().size());

        cluster.days(1, shop, peer);
        assertEquals(Set.of(), shop.names());
    }

    @Test
    void objectWithManyTraces_staysBoundedWhileItIsInUse_andExpiresLate() {
        Replica shop = open("shop", builder -> builder.timeToLive("cart", WEEK));
        shop.map("cart").put("tea", 1);
        for (int day = 0; day < 30; day++) {
            for (int key = 0; key < KEYS; key++) {
                shop.map("cart").remove(day + "/" + key);
            }
            cluster.days(1, shop);
            assertTrue(dots(shop, "cart") < 12 * KEYS, "day " + day);
        }
        cluster.days(7, shop);
        assertEquals(Set.of("cart"), shop.names());

        cluster.days(8, shop);
        assertEquals(Set.of(), shop.names());
    }

    @Test
    void patience_forgetsToo_butKeepsRemovedKeysForASilentReplica() {
        Replica ann = cluster.open(cluster.builder("ann").compactionPatience(WEEK));
        Replica away = cluster.open(cluster.builder("away").compactionPatience(WEEK));
        away.counter("visits").increment();
        cluster.settle(ann, away);
        churn(ann);
        cluster.days(20, ann);
        assertEquals(KEYS, dots(ann, "map"));
        assertTrue(bytes(ann, "text") < 2 * KEYS);

        ann.retire(away.id());
        cluster.days(20, ann);
        assertEquals(Optional.empty(), ann.explain("map"));
    }

    @Test
    void manyTraces_areLoggedOnce_withTheSetting() {
        Replica plain = cluster.builder("plain").open();
        List<String> logged = logOf(() -> {
            for (int key = 0; key < 20_000; key++) {
                for (Replica replica : List.of(plain, eu)) {
                    replica.map("map").put(key, "v");
                    replica.map("map").remove(key - 100);
                    if (key % 1_000 == 0) {
                        replica.digest();
                    }
                }
            }
        });

        assertEquals(1, logged.size(), logged::toString);
        assertTrue(logged.get(0).contains("forgetAfter"));
    }

    @Test
    @Tag("long")
    void manyNotesOnExpiredObjects_areLoggedToo() {
        Replica plain = cluster.builder("plain")
                .timeToLive("visit/", Duration.ofMinutes(1))
                .open();
        Runnable visits = () -> {
            for (int visit = 1; visit <= 8_000; visit++) {
                plain.set("visit/" + visit).add("page");
                if (visit % 100 == 0) {
                    plain.expire();
                    cluster.advance(Duration.ofMinutes(2));
                    plain.expire();
                }
            }
        };

        assertEquals(1, logOf(visits).size());
        assertEquals(List.of(), logOf(plain::digest));
    }

    @Test
    void muchLiveData_isNotLogged() {
        Replica plain = cluster.builder("plain").open();
        for (int key = 0; key < 20_000; key++) {
            plain.map("map").put(key, "v");
            plain.map("map").remove(key / 2);
        }
        assertEquals(List.of(), logOf(plain::digest));
    }

    @Test
    void correctionsInALongText_areNotLogged_butAShortOneThatIsRewrittenIs() {
        Replica plain = cluster.builder("plain").open();
        Consumer<Text> corrections = text -> {
            for (int key = 0; key < 6_000; key++) {
                text.insert(0, "x");
                text.delete(0, 1);
            }
        };
        Consumer<Text> page = corrections.andThen(text -> text.append("pasted ".repeat(300)));

        assertEquals(List.of(), logOf(() -> {
            plain.mapOf("pages", Text.type()).update("home", page);
            plain.digest();
        }));
        Replica status = cluster.builder("status").open();
        List<String> logged = logOf(() -> {
            status.text("line").update(corrections.andThen(text -> text.append("ready")));
            status.digest();
        });
        assertEquals(1, logged.size(), logged::toString);
    }

    @Test
    void time_mustBePositive() {
        assertThrows(IllegalArgumentException.class, () -> Replica.builder("eu").forgetAfter(Duration.ZERO));
    }

    private static List<String> logOf(Runnable action) {
        Logger logger = Logger.getLogger("org.crdt4j.replica");
        Thread caller = Thread.currentThread();
        List<String> messages = new ArrayList<>();
        Handler handler = new Handler() {
            @Override
            public void publish(LogRecord entry) {
                if (Thread.currentThread().equals(caller)) {
                    messages.add(entry.getMessage());
                }
            }

            @Override
            public void flush() {}

            @Override
            public void close() {}
        };
        logger.addHandler(handler);
        try {
            action.run();
        } finally {
            logger.removeHandler(handler);
        }
        return messages;
    }
}
