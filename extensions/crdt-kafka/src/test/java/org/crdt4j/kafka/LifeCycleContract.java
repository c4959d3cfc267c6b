// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.lang.ref.WeakReference;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.mutable.InPlaceModel;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.TakeResult;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What a space and a shard have to do when they are loaded, kept, written as a snapshot and unloaded. Both are called a part here. */
abstract class LifeCycleContract {

    static final Duration LONG = Duration.ofMinutes(2);
    static final int PARTS = 6;

    /** A process. The name of an object begins with a prefix, and ends with the number of its part. */
    interface Pod extends AutoCloseable {
        ReplicaObjects part(int number);

        /** Makes changes in the first part, and waits until they are stored. */
        void confirm(Consumer<ReplicaObjects> changes);

        int loadedParts();

        /** Returns the number of objects in the first part, including empty ones. */
        int objectsInMemory();

        long snapshots();

        /** Writes a snapshot of the first part. */
        void snapshot() throws Exception;

        /** Makes each load wait at a gate, and then fail as in an outage. */
        void failLoadsAfter(Runnable gate);

        /** Ends without any last step. */
        void kill();

        @Override
        void close();
    }

    /** The settings of a pod; a memory of 0 stands for the default. */
    record Settings(String name, Duration idle, long memory, Consumer<ReplicaBuilder> replicas) {}

    abstract Pod open(Settings settings);

    private final AtomicLong skippedMillis = new AtomicLong();

    private void useClock(ReplicaBuilder replica) {
        InstantSource clock = () -> Instant.now().plusMillis(skippedMillis.get());
        replica.time(clock).ticker(() -> System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(skippedMillis.get()));
    }

    private void skip(Duration time) {
        skippedMillis.addAndGet(time.toMillis());
    }

    private Pod start(String name, Duration idle, Consumer<ReplicaBuilder> replicas) {
        return open(new Settings(name, idle, 0, replicas.andThen(this::useClock)));
    }

    private Pod plain(String name, Duration idle) {
        return start(name, idle, replica -> {});
    }

    private Pod expiring(String name, Duration idle) {
        return start(name, idle, replica -> replica.timeToLive("failed/", Duration.ofHours(1)));
    }

    private Pod forgetting() {
        return start("a", LONG, replica -> replica.forgetAfter(Duration.ofDays(1)));
    }

    private static void writeExpiring(ReplicaObjects objects) {
        objects.expiringMap("sessions/0").put("ann", "token", Duration.ofMinutes(30));
        objects.expiringMap("sessions/0").put("bob", "token", Duration.ofDays(30));
        objects.counter("failed/0").increment(5);
    }

    private static void assertExpired(ReplicaObjects objects) {
        objects.counter("failed/0").increment();
        assertEquals(1, objects.counter("failed/0").value());
        assertEquals(Set.of("bob"), objects.expiringMap("sessions/0").snapshot().keySet());
    }

    @Test
    void loaded_afterItWasIdle_hasNothingThatExpired() {
        try (Pod pod = expiring("a", Duration.ofMillis(1))) {
            pod.confirm(LifeCycleContract::writeExpiring);
            Await.equal(0, pod::loadedParts);
            skip(Duration.ofDays(3));
            assertExpired(pod.part(0));
        }
    }

    @Test
    void loaded_afterItsWriterClosed_hasNothingThatExpired() {
        try (Pod pod = expiring("a", LONG)) {
            writeExpiring(pod.part(0));
        }
        skip(Duration.ofDays(3));
        try (Pod pod = expiring("b", LONG)) {
            assertExpired(pod.part(0));
        }
    }

    @Test
    void loaded_afterItsWriterWasKilled_hasNothingThatExpired() {
        Pod killed = expiring("a", LONG);
        killed.confirm(LifeCycleContract::writeExpiring);
        killed.kill();
        skip(Duration.ofDays(3));
        try (Pod pod = expiring("b", LONG)) {
            assertExpired(pod.part(0));
        }
    }

    @Test
    void loaded_beforeTheTimeIsOver_hasEverything() {
        skip(Duration.ofDays(3));
        Pod killed = expiring("a", LONG);
        killed.confirm(LifeCycleContract::writeExpiring);
        killed.kill();
        skip(Duration.ofMinutes(20));
        try (Pod pod = expiring("b", LONG)) {
            assertEquals(5, pod.part(0).counter("failed/0").value());
            assertEquals(2, pod.part(0).expiringMap("sessions/0").size());
        }
    }

    @Test
    void loaded_hasTheSnapshotAndTheChangesOfAFastClock() throws Exception {
        skip(Duration.ofMinutes(10));
        try (Pod fast = plain("fast", LONG)) {
            fast.confirm(objects -> objects.map("prices/0").put("tea", 3));
            fast.snapshot();
            fast.confirm(objects -> objects.register("motto/0").assign("early"));
        }
        skip(Duration.ofMinutes(-10));
        try (Pod pod = plain("a", LONG)) {
            assertEquals(Optional.of(3), pod.part(0).map("prices/0").get("tea"));
            assertEquals(Optional.of("early"), pod.part(0).register("motto/0").value());
            pod.confirm(objects -> objects.map("prices/0").put("tea", 4));
            assertEquals(Optional.of(4), pod.part(0).map("prices/0").get("tea"));
        }
    }

    @Test
    void loaded_inAnOutage_failsOnceForAllWhoWait() {
        try (Pod pod = plain("a", LONG)) {
            Gate gate = new Gate();
            AtomicInteger attempts = new AtomicInteger();
            pod.failLoadsAfter(() -> {
                attempts.incrementAndGet();
                gate.run();
            });
            List<FutureTask<Long>> reads = Stream.generate(
                            () -> new FutureTask<Long>(pod.part(0).counter("orders/0")::value))
                    .limit(8)
                    .toList();
            for (FutureTask<Long> read : reads) {
                Thread thread = new Thread(read);
                thread.start();
                gate.awaitArrival();
                Await.until(() -> LockSupport.getBlocker(thread) != null);
            }
            gate.open();
            Set<String> failures = reads.stream()
                    .map(read -> assertThrows(ExecutionException.class, read::get)
                            .getCause()
                            .toString())
                    .collect(Collectors.toSet());
            assertEquals(1, failures.size(), failures.toString());
            assertEquals(1, attempts.get());
            assertThrows(RuntimeException.class, pod.part(0).counter("orders/0")::value);
            assertEquals(2, attempts.get(), "a later call tries again");
        }
    }

    @Test
    @Tag("long")
    void kept_withinTheMemory() {
        List<Integer> ids = IntStream.range(0, 15_000).boxed().toList(); // about 650 kB in each part
        try (Pod pod = open(new Settings("a", LONG, 2_000_000, replica -> {}))) {
            for (int part = 0; part < PARTS; part++) {
                pod.part(part).<Integer>set("ids/" + part).addAll(ids);
            }
            Await.until(() -> pod.loadedParts() <= PARTS / 2);
            for (int part = 0; part < PARTS; part++) {
                assertEquals(ids.size(), pod.part(part).set("ids/" + part).size());
            }
        }
    }

    @Test
    void unloaded_whileFormsAreOpen_losesNoChangeInPlace() {
        changeInPlace(0, 3, 1);
    }

    @Tag("long")
    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void unloaded_againAndAgain_losesNoChangeInPlace(int users) {
        changeInPlace(users, users, 8);
    }

    private void changeInPlace(long seed, int users, int rounds) {
        try (Pod pod = start("a", Duration.ofMillis(100), replica -> replica.codec(InPlaceModel.CODEC))) {
            InPlaceModel.Host host = new InPlaceModel.Host() {
                @Override
                public ReplicaObjects objects() {
                    return pod.part(0);
                }

                @Override
                public void unload() {
                    Await.equal(0, pod::loadedParts);
                    System.gc();
                }

                @Override
                public boolean staysOpen() {
                    return true;
                }
            };
            InPlaceModel.play(host, seed, users, rounds, 40);
        }
    }

    @Test
    @Tag("long")
    void snapshot_isDueByTheBytesOfFewChanges() {
        try (Pod pod = plain("a", LONG)) {
            for (int change = 0; change < 10; change++) {
                String value = change + "x".repeat(500_000);
                pod.confirm(objects -> objects.register("page/0").assign(value));
            }
            Await.until(() -> pod.snapshots() > 0);
        }
    }

    @Test
    @Tag("long")
    void snapshot_thatIsDue_isWrittenBeforeAShortJobEnds() {
        Pod job = plain("job", LONG);
        try (job) {
            job.confirm(objects -> IntStream.range(0, 21_000)
                    .forEach(each -> objects.counter(each % 2_000 + "/0").increment()));
        }
        assertTrue(job.snapshots() > 0);
    }

    @Test
    void snapshot_ofAQuietPart_lacksWhatIsForgotten() throws Exception {
        try (Pod pod = forgetting()) {
            pod.confirm(objects -> {
                objects.set("kept/0").add("tea");
                for (int cart = 0; cart < 100; cart++) {
                    objects.set("cart" + cart + "/0").add("milk");
                    objects.set("cart" + cart + "/0").delete();
                    objects.counter("total" + cart + "/0").increment();
                    objects.counter("total" + cart + "/0").delete();
                }
            });
            pod.snapshot();
        }
        for (int week = 0; week < 2; week++) {
            skip(Duration.ofDays(7));
            try (Pod pod = forgetting()) {
                pod.snapshot();
            }
        }
        try (Pod pod = forgetting()) {
            assertEquals(Set.of("tea"), pod.part(0).set("kept/0").elements());
            assertTrue(pod.objectsInMemory() < 10, pod.objectsInMemory() + " objects");
        }
    }

    /* Returns a reference to a value that only the loaded part has. */
    private static WeakReference<String> storeMotto(ReplicaObjects objects) {
        objects.<String>register("motto/0").assign("tea".repeat(100));
        return new WeakReference<>(objects.<String>register("motto/0").value().orElseThrow());
    }

    @Test
    @Tag("long")
    void unloaded_leavesTheHeap_whileTheApplicationKeepsHandlesAndClosedSubscriptions() {
        try (Pod pod = plain("a", Duration.ofMillis(1))) {
            var counter = pod.part(0).counter("orders/0");
            Subscription subscription = counter.onChange(change -> {});
            counter.increment();
            WeakReference<String> motto = storeMotto(pod.part(0));
            System.gc();
            assertFalse(motto.refersTo(null));

            subscription.close();
            Await.equal(0, pod::loadedParts);
            Await.collected(motto);
            subscription.close();
            assertEquals(1, counter.value());
        }
    }

    @Test
    void unloaded_onlyWhenItsRightsAreSold() throws Exception {
        try (Pod office = plain("office", Duration.ofMillis(1));
                Pod till = plain("till", LONG)) {
            office.confirm(objects -> objects.boundedCounter("stock/0").increment(100));
            office.part(1).counter("later/1").increment();
            Await.until(() -> office.loadedParts() < 2);
            assertEquals(1, office.loadedParts());
            assertEquals(
                    TakeResult.TAKEN, till.part(0).boundedCounter("stock/0").take(100, LONG));
            Await.equal(0, office::loadedParts);
        }
    }

    @Test
    void unloaded_despiteItsRights_atTheLimit_andTheLogSaysWhatToDo() throws Exception {
        String stock = "stock of " + getClass().getSimpleName() + "/0";
        try (Pod office = open(new Settings("office", LONG, 4, replica -> {}));
                Pod till = plain("till", LONG);
                Logged log = new Logged(stock)) {
            office.confirm(objects -> objects.boundedCounter(stock).increment(100));
            assertEquals(0, office.part(1).counter("other/1").value());
            var counter = till.part(0).boundedCounter(stock);
            assertEquals(TakeResult.TIMED_OUT, counter.take(1, Duration.ofMillis(20)));
            assertFalse(counter.requestRights(1, Duration.ofMillis(20)));
            assertEquals(1, log.lines().size());
            String warning = log.lines().get(0);
            assertTrue(
                    warning.contains(counter.richest().orElseThrow().toString())
                            && warning.contains("read the counter"),
                    warning);

            assertEquals(100, office.part(0).boundedCounter(stock).value());
            assertEquals(TakeResult.TAKEN, counter.take(1, LONG));
        }
    }
}
