// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.ReplicaStats;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.replica.Subscription;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What an application does with objects on Kafka. */
final class KafkaObjectsTest {

    private final String name = SharedBroker.name();

    private KafkaObjectsBuilder builder(String instance) {
        return SharedBroker.builder(name).instance(instance).shards(4);
    }

    @Test
    void twoInstances_shareObjects() {
        try (KafkaObjects till = builder("till-1").open();
                KafkaObjects office = builder("office").open()) {
            ReplicatedSet<String> inOffice = office.set("cart/4711");
            assertEquals(Set.of(), inOffice.elements());

            till.<String>set("cart/4711").add("milk");
            till.counter("stock/tea").decrement();

            Await.equal(Set.of("milk"), inOffice::elements);
            Await.equal(-1L, () -> office.counter("stock/tea").value());
            inOffice.remove("milk");
            Await.equal(Set.of(), () -> till.<String>set("cart/4711").elements());
        }
    }

    record Price(String currency, int cents) {}

    @Test
    @Tag("long")
    void theRecordsOfATable_areShared_butNotListed() {
        try (KafkaObjects till = builder("till").open();
                KafkaObjects office = builder("office").open()) {
            var prices = office.table("price", String.class, Price.class);
            List<Price> heard = new CopyOnWriteArrayList<>();
            prices.at("tea").onChange(change -> heard.add(change.after().orElseThrow()));
            prices.within(till).at("tea").create(new Price("EUR", 350));
            Await.equal(List.of(new Price("EUR", 350)), () -> List.copyOf(heard));

            assertThrows(UnsupportedOperationException.class, prices::ids);
            assertThrows(UnsupportedOperationException.class, () -> prices.onChange((_, _) -> {}));
            var index = prices.index(Price::currency);
            assertThrows(UnsupportedOperationException.class, () -> index.get("EUR"));
            assertThrows(UnsupportedOperationException.class, () -> index.onChange("EUR", 5, _ -> {}));
            /* A transaction would list one shard. It may or may not be the one that the name of the table leads to. */
            for (String item : List.of("tea", "milk", "salt", "rice", "oil", "jam")) {
                office.update("price/" + item, tx -> {
                    assertThrows(UnsupportedOperationException.class, prices.within(tx)::size);
                    assertThrows(UnsupportedOperationException.class, index.within(tx)::snapshot);
                    assertThrows(UnsupportedOperationException.class, index::unreadable);
                });
            }
        }
    }

    @Test
    @Tag("long")
    void objectsAndLeases_expireAtAllInstances() {
        AtomicLong nanos = new AtomicLong();
        try (KafkaObjects till = builder("till")
                        .replicas(replica -> replica.ticker(nanos::get).timeToLive("cart/", Duration.ofDays(1)))
                        .open();
                KafkaObjects office = builder("office").open()) {
            till.set("cart/ann").add("milk");
            till.expiringMap("online").put("ann", "here", Duration.ofDays(1));
            Supplier<Integer> left = () ->
                    office.set("cart/ann").size() + office.expiringMap("online").size();
            Await.equal(2, left);
            nanos.addAndGet(Duration.ofDays(1).toNanos());
            Await.equal(0, left);
        }
    }

    @Test
    void lease_doesNotBeginAgainWhenItsShardIsLoaded() {
        try (KafkaObjects till = builder("till").open()) {
            till.confirm(() -> {
                        till.expiringMap("online").put("ann", "here", Duration.ofDays(1));
                        till.expiringMap("online").put("bob", "here", Duration.ofDays(3));
                    })
                    .join();
        }
        Clock later = Clock.offset(Clock.systemUTC(), Duration.ofDays(2));
        try (KafkaObjects office =
                builder("office").replicas(replica -> replica.time(later)).open()) {
            Await.equal(
                    Set.of("bob"), () -> office.expiringMap("online").snapshot().keySet());
        }
    }

    @Test
    void expiryWhileClosing_isNoLostChange() throws Exception {
        AtomicLong nanos = new AtomicLong();
        KafkaObjects till =
                builder("till").replicas(replica -> replica.ticker(nanos::get)).open();
        till.confirm(() -> till.expiringMap("online").put("ann", "here", Duration.ofDays(1)))
                .join();
        Shard shard = till.engine().shards.all().get(0);
        FutureTask<Void> closing = new FutureTask<>(till::close, null);
        Thread closer = new Thread(closing);
        shard.inbox.paused(() -> {
            closer.start();
            Await.until(() -> Stream.of(closer.getStackTrace())
                    .anyMatch(frame -> frame.getMethodName().equals("finish")));
            closer.interrupt(); // its last expiry waits for the paused inbox
            Await.until(() -> Stream.of(closer.getStackTrace())
                    .anyMatch(frame -> frame.getClassName().equals(Inbox.class.getName()))); // it has stopped waiting
            nanos.addAndGet(Duration.ofDays(1).toNanos());
            shard.replica.expire();
            assertFalse(shard.outbox().isConfirmed());
            return true;
        });
        closing.get(2, TimeUnit.MINUTES);
    }

    @Test
    @Tag("long")
    void burstOfSmallAndLargeChanges_arrivesWhole_andInOrder() {
        try (KafkaObjects till = builder("till").open();
                KafkaObjects office = builder("office").open()) {
            List<String> values = IntStream.range(0, 600)
                    .mapToObj(number -> number + "x".repeat(number % 100 == 50 ? Pack.MAX_BYTES : number))
                    .toList();
            List<String> received = new CopyOnWriteArrayList<>();
            office.<String>set("set")
                    .onChange(change -> received.addAll(change.change().added()));
            till.confirm(() -> values.forEach(till.<String>set("set")::add)).join();
            Await.equal(values.size(), received::size);
            assertEquals(values, received);
            assertEquals(0, till.stats().bundles());
        }
    }

    @Test
    void severalInstances_canBeTheFirst() {
        List<CompletableFuture<KafkaObjects>> opening = IntStream.range(0, 3)
                .mapToObj(number -> CompletableFuture.supplyAsync(
                        () -> builder("till-" + number).open(), Gate.THREADS))
                .toList();
        opening.forEach(each -> each.join().counter("started").increment());
        opening.forEach(
                each -> Await.equal(3L, () -> each.join().counter("started").value()));
        opening.forEach(each -> each.join().close());
    }

    @Test
    void afterRestart_allIsThere_underTheSameIdentity() {
        for (int start = 1; start <= 3; start++) {
            try (KafkaObjects till = builder("till-1").open()) {
                till.counter("starts").increment();
                assertEquals(start, till.counter("starts").value());
                assertEquals(
                        1,
                        till.version("starts")
                                .versions()
                                .values()
                                .iterator()
                                .next()
                                .size());
            }
        }
    }

    @Test
    void listener_getsChangesOfOthers() {
        try (KafkaObjects till = builder("till-1").open();
                KafkaObjects office = builder("office").open()) {
            List<Object> received = new CopyOnWriteArrayList<>();
            ReplicatedCounter inOffice = office.counter("sold");
            Subscription listening =
                    inOffice.onChange(change -> received.add(change.change().toString()));
            till.counter("sold").increment();
            till.counter("sold").increment();
            Await.until(() -> received.size() == 2);
            listening.close();
        }
    }

    @Test
    void update_changesObjectsOfOneShard_andRefusesOthers() {
        try (KafkaObjects till = builder("till-1")
                .together(object -> object.substring(0, object.indexOf('/')))
                .open()) {
            till.update("17/items", tx -> {
                tx.<String>set("17/items").add("tea");
                tx.counter("17/total").increment(3);
            });
            assertEquals(3, till.counter("17/total").value());

            String elsewhere = "18/items";
            for (int order = 19; till.shardOf(elsewhere) == till.shardOf("17/items"); order++) {
                elsewhere = order + "/items";
            }
            String other = elsewhere;
            IllegalArgumentException refusal = assertThrows(
                    IllegalArgumentException.class,
                    () -> till.update("17/items", tx -> {
                        tx.counter("17/total").increment(5);
                        tx.<String>set(other).add("milk");
                    }));
            assertTrue(refusal.getMessage().contains("different shards"), refusal.getMessage());
            assertEquals(3, till.counter("17/total").value());
        }
    }

    @Test
    @Tag("long")
    void handlesOutliveTheirShards_whenThoseHaveToMakeRoom() {
        try (KafkaObjects till = builder("till-1").openShards(2).open()) {
            List<ReplicatedCounter> counters = IntStream.range(0, 8)
                    .mapToObj(number -> till.counter("c" + number))
                    .toList();
            counters.forEach(ReplicatedCounter::increment);
            counters.forEach(counter -> assertEquals(1, counter.value()));
            KafkaStats stats = till.stats();
            assertTrue(stats.openShards() <= 2 && stats.opened() > 4, stats.toString());
        }
    }

    @Test
    void idleShardsAreClosed_unlessTheyHaveListeners() {
        try (KafkaObjects till = builder("till-1").closeAfter(Duration.ZERO).open()) {
            ReplicatedCounter counter = till.counter("stock");
            counter.increment();
            Await.equal(0, () -> till.stats().openShards());
            Subscription listening = counter.onChange(change -> {});
            counter.increment();
            assertEquals(1, till.stats().openShards());
            assertEquals(2, counter.value());
            listening.close();
            Await.equal(0, () -> till.stats().openShards());
        }
    }

    @Test
    void version_canBeAwaitedElsewhere() throws Exception {
        try (KafkaObjects till = builder("till-1").open();
                KafkaObjects office = builder("office").open()) {
            till.<String>set("cart").add("milk");
            ShardVersions seen = ShardVersions.parse(till.version("cart").toText());
            assertEquals(till.version("cart"), seen);
            assertTrue(office.await(seen, Duration.ofMinutes(1)));
            assertEquals(Set.of("milk"), office.<String>set("cart").elements());

            till.counter("stock").increment();
            assertTrue(office.awaitAsync(till.version(), Duration.ofMinutes(1)).join());
            assertEquals(1, office.counter("stock").value());
            assertEquals(
                    2,
                    office.shardStats().values().stream()
                            .mapToInt(ReplicaStats::objects)
                            .sum());

            ShardToken read = ShardToken.parse(office.readToken("cart", "stock").toText());
            assertEquals(office.version().toText(), read.toText(), "nothing is missing");
            assertTrue(till.await(read, Duration.ofMinutes(1)));
            assertTrue(till.awaitAsync(read, Duration.ofMinutes(1)).join());
            assertFalse(till.await(ShardToken.parse("0:7=2~7=1"), Duration.ZERO));

            ShardVersions never = new ShardVersions(Map.of(0, VersionVector.copyOf(Map.of(ReplicaId.of(7), 1L))));
            assertFalse(office.await(never, Duration.ZERO));
            assertFalse(office.awaitAsync(never, Duration.ZERO).join());
        }
    }

    @Test
    void listener_goesOn_whenAnotherProcessTakesTheName() {
        try (KafkaObjects first = builder("till").open();
                KafkaObjects second = builder("till").open()) {
            List<String> added = new CopyOnWriteArrayList<>();
            first.<String>set("cart")
                    .onChange(change -> added.addAll(change.change().added()));
            second.<String>set("cart").add("milk");
            Await.equal(List.of("milk"), () -> added);
            second.<String>set("cart").add("tea");
            Await.equal(List.of("milk", "tea"), () -> added);
            assertEquals(1, first.stats().displaced());
        }
    }

    @Test
    void text_isEditedByTwo_whileItsShardIsClosedAndOpened() {
        try (KafkaObjects a = builder("a").closeAfter(Duration.ZERO).open();
                KafkaObjects b = builder("b").open()) {
            ReplicatedText text = a.text("page");
            text.append("hello");
            Await.equal("hello", () -> b.text("page").toString());
            Await.equal(0, () -> a.stats().openShards());
            b.text("page").insert(0, "oh, ");
            text.append(" world");
            Await.equal("oh, hello world", () -> b.text("page").toString());
            Await.equal("oh, hello world", text::toString);
        }
    }

    @Test
    void closedInstance_refusesChanges() {
        Properties shared = SharedBroker.properties();
        shared.put("transactional.id", "of-the-application");
        KafkaObjects till = SharedBroker.builder(name, shared).shards(1).open();
        ReplicatedCounter counter = till.counter("stock");
        counter.increment();
        till.close();
        till.close();
        assertEquals(
                Reason.CLOSED,
                assertThrows(KafkaObjectsException.class, counter::increment).reason());
    }

    @Test
    void close_saysSo_ifItIsInterruptedBeforeAllIsConfirmed() {
        KafkaObjects till = builder("till").open();
        till.counter("stock").increment();
        till.engine().shards.all().get(0).inbox.stop(); // nothing is read back any more
        CompletableFuture<Void> receipt =
                till.confirm(() -> till.counter("stock").increment());
        Thread.currentThread().interrupt();
        assertEquals(
                Reason.UNREACHABLE,
                assertThrows(KafkaObjectsException.class, till::close).reason());
        assertTrue(Thread.interrupted());
        assertThrows(CompletionException.class, receipt::join);
    }

    @Test
    void confirmedChange_survivesTheEndOfTheProcess() {
        KafkaObjects till = builder("till-1").open();
        till.confirm(() -> {
                    till.<String>set("cart").add("milk");
                    till.counter("stock").increment(7);
                })
                .join();
        till.kill();
        try (KafkaObjects office = builder("office").open()) {
            assertEquals(Set.of("milk"), office.<String>set("cart").elements());
            assertEquals(7, office.counter("stock").value());
        }
    }
}
