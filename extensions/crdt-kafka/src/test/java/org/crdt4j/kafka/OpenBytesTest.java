// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.CatchUp;
import org.crdt4j.spaces.replica.host.ReplicaHost;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The open shards are bounded by their size. */
@Tag("slow")
final class OpenBytesTest {

    private static final String VALUE = "x".repeat(10_000);
    private static final int SHARDS = 3;
    private static final int IDS = 5_000;

    private final String name = SharedBroker.name();

    /* one on each shard */
    private final List<String> objects = IntStream.range(0, SHARDS)
            .mapToObj(shard -> IntStream.iterate(0, number -> number + 1)
                    .mapToObj(number -> "object" + number)
                    .filter(object -> builder().layout().partitionOf(object) == shard)
                    .findFirst()
                    .orElseThrow())
            .toList();

    private KafkaObjectsBuilder builder() {
        return SharedBroker.builder(name)
                .shards(SHARDS)
                .together(object -> object.split("/", -1)[0])
                .writeStates(Long.MAX_VALUE, Duration.ofHours(1));
    }

    private void fill(KafkaObjects instance) {
        objects.forEach(object -> instance.<String>register(object).assign(VALUE));
    }

    @Test
    void shardsAreClosed_whenTheyGrow_andWhenAnotherIsOpened() {
        try (KafkaObjects a = builder().openBytes(25_000).open()) {
            fill(a);
            Await.equal(2, () -> a.stats().openShards());
            for (String object : objects) {
                assertEquals(Optional.of(VALUE), a.<String>register(object).value());
                KafkaStats stats = a.stats();
                assertTrue(stats.openBytes() > 10_000 && stats.openBytes() <= 25_000, stats.toString());
            }
        }
    }

    private static WeakReference<Object> replicaOf(KafkaObjects instance, int shard) {
        return new WeakReference<>(instance.engine().shards.peek(shard).replica);
    }

    @Test
    @Tag("long")
    void closedShard_leavesTheHeap_whileABatchThatChangedItGoesOn() {
        try (KafkaObjects a = builder().openBytes(25_000).open()) {
            a.confirm(() -> {
                        a.<String>register(objects.get(0)).assign(VALUE);
                        WeakReference<Object> first = replicaOf(a, 0);
                        a.<String>register(objects.get(1)).onChange(change -> {}); // so that this one stays
                        a.<String>register(objects.get(1)).assign(VALUE + VALUE);
                        Await.equal(1, () -> a.stats().openShards());
                        Await.collected(first);
                    })
                    .join();
        }
        try (KafkaObjects b = builder().open()) {
            assertEquals(Optional.of(VALUE), b.<String>register(objects.get(0)).value());
        }
    }

    @Test
    @Tag("long")
    void closedShard_leavesTheHeap_whileBackgroundWorkRunsOnAnother() {
        try (KafkaObjects a = builder().openShards(2).open()) {
            a.counter(objects.get(0)).increment();
            a.counter(objects.get(1)).increment();
            List<Integer> visited = new ArrayList<>();
            a.engine().shards.forEachOpen(shard -> {
                visited.add(shard.partition);
                WeakReference<Object> other = replicaOf(a, 1 - shard.partition);
                a.counter(objects.get(2)).increment();
                Await.collected(other);
            });
            assertEquals(1, visited.size());
        }
    }

    @Test
    @Tag("long")
    void changesThatReplaceEachOther_closeNothing() {
        try (KafkaObjects a = builder().openBytes(70_000).open()) {
            fill(a);
            for (int change = 0; change < 20; change++) {
                a.<String>register(objects.get(0)).assign(VALUE + change);
            }
            Await.until(() -> a.stats().openBytes() <= 70_000);
            assertEquals(SHARDS, a.stats().openShards());
            assertEquals(SHARDS, a.stats().opened());
        }
    }

    @Test
    @Tag("long")
    void shardsAboveTheLimit_areOpenedOneAtATime_byAnyNumberOfThreads() {
        try (KafkaObjects a = builder().open()) {
            fill(a);
        }
        try (KafkaObjects b = builder().openBytes(1).open()) {
            objects.stream()
                    .map(object -> CompletableFuture.supplyAsync(
                            () -> b.<String>register(object).value(), Gate.THREADS))
                    .toList()
                    .forEach(read -> assertEquals(Optional.of(VALUE), read.join()));
            assertEquals(1, b.stats().openShards());
        }
    }

    @Test
    void shardsWithListeners_stay_andTheNextOneIsRefused() {
        try (KafkaObjects a = builder().openBytes(1).open()) {
            a.<String>register(objects.get(0)).onChange(change -> {});
            a.<String>register(objects.get(0)).assign(VALUE);
            Thread.currentThread().interrupt(); // ends the wait for room
            KafkaObjectsException refusal = assertThrows(
                    KafkaObjectsException.class, () -> a.counter(objects.get(1)).increment());
            assertTrue(Thread.interrupted());
            assertEquals(Reason.TOO_MANY_SHARDS, refusal.reason());
            assertTrue(refusal.getMessage().contains("openBytes"), refusal.getMessage());
            assertEquals(1, a.stats().openShards());
        }
    }

    /* Stores sets, whose heap is many times their encoded size, and returns that heap. */
    private long storeIds() {
        try (KafkaObjects a = builder().open()) {
            objects.forEach(object -> a.<Integer>set(object)
                    .addAll(IntStream.range(0, IDS).boxed().toList()));
        }
        try (KafkaObjects a = builder().open()) {
            readIds(a);
            return a.engine().shards.all().stream()
                    .mapToLong(shard ->
                            ReplicaHost.of(shard.replica).housekeeping().heap())
                    .sum();
        }
    }

    private void readIds(KafkaObjects instance) {
        for (String object : objects) {
            assertEquals(IDS, instance.set(object).size());
            instance.engine().shards.all().forEach(Shard::measureHeap);
        }
    }

    private KafkaObjectsBuilder withHeapLimit(long bytes) {
        KafkaObjectsBuilder builder = builder();
        builder.heap = 4 * bytes; // the shards get a quarter of so small a heap
        return builder;
    }

    @Test
    @Tag("long")
    void heapLimit_closesNothingThatFits_yieldsToListeners_andIsReplacedByOpenBytes() {
        long heap = storeIds();
        try (KafkaObjects fitting = withHeapLimit(heap * 11 / 10).open();
                KafkaObjects tooSmall = withHeapLimit(heap * 8 / 10).open();
                KafkaObjects listening = withHeapLimit(heap * 8 / 10).open();
                KafkaObjects explicit =
                        withHeapLimit(heap / 10).openBytes(heap / 2).open()) {
            objects.forEach(object -> listening.set(object).onChange(change -> {}));
            for (KafkaObjects instance : List.of(fitting, listening, explicit)) {
                readIds(instance);
                instance.engine().shards.trim();
                assertEquals(SHARDS, instance.stats().openShards());
            }
            readIds(tooSmall);
            tooSmall.engine().shards.trim(); // beside the background thread
            Await.equal(SHARDS - 1, () -> tooSmall.stats().openShards());
        }
    }

    @Test
    @Tag("long")
    void shardThatIsBeingRead_reportsProgress() throws Exception {
        String first = objects.get(0);
        try (KafkaObjects a = builder().open()) {
            a.confirm(() -> IntStream.range(0, 1_200)
                            .forEach(number -> a.counter(first + "/" + number).increment()))
                    .join();
            a.engine().stateWriter.write(0);
        }
        try (KafkaObjects b = builder().open()) {
            List<CatchUp> progress = new ArrayList<>();
            b.engine().shards.beforeReading = shard -> {
                shard.replica.listenerCalls().forPeersBy(Runnable::run); // between two messages
                shard.replica.onChange(first, change -> b.catchUp().ifPresent(progress::add));
            };
            assertEquals(1, b.counter(first + "/0").value());
            assertTrue(
                    progress.stream().anyMatch(each -> each.expected() == 1_200 && each.received() > 0), "" + progress);
            assertEquals(Optional.empty(), b.catchUp());
        }
    }
}
