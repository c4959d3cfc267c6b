// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.house.Scale;
import org.crdt4j.kafka.Faults.Step;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.threads.ThreadStarts;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** An instance works fully again after a lack of heap or threads, or says that it does not. */
@Tag("slow")
final class ShardShortageTest {

    /** A value whose merge can fail. Only the thread that reads changes meets the faults. */
    record Item(String owner) {
        Item {
            reach(owner, Step.DECODING);
        }

        @Override
        public int hashCode() {
            reach(owner, Step.JOINING);
            return owner.hashCode();
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof Item item && item.owner.equals(owner);
        }

        private static void reach(String owner, Step step) {
            if (Thread.currentThread().getName().endsWith("-follower")) {
                Faults.reach(owner, step);
            }
        }
    }

    private final String name = SharedBroker.name();

    private KafkaObjectsBuilder builder(String instance) {
        return SharedBroker.builder(name, Faults.propertiesOf(instance.equals("shop") ? name : instance))
                .codec(Codec.builder().register(Item.class, 100).build())
                .instance(instance)
                .shards(1);
    }

    private static void confirm(KafkaObjects objects, Runnable changes) throws Exception {
        objects.confirm(changes).get(2, TimeUnit.MINUTES);
    }

    /* Unlike a state, an operation shows it if it is applied twice. */
    private static void sell(KafkaObjects objects) {
        objects.operations("sold", OpPnCounter.type()).update(counter -> counter.increment(1));
    }

    private static long sold(KafkaObjects objects) {
        return objects.operations("sold", OpPnCounter.type()).read(OpPnCounter::value);
    }

    private static Runnable throwingOnce(Error error) {
        AtomicBoolean hasThrown = new AtomicBoolean();
        return () -> {
            if (!hasThrown.getAndSet(true)) {
                throw error;
            }
        };
    }

    static List<Step> stepsOfReading() {
        return Scale.isFull() ? List.of(Step.FETCHED, Step.DECODING, Step.JOINING) : List.of(Step.JOINING);
    }

    static List<Step> stepsOfWriting() {
        return Scale.isFull() ? List.of(Step.SENDING, Step.ACKNOWLEDGED) : List.of(Step.ACKNOWLEDGED);
    }

    @ParameterizedTest
    @MethodSource("stepsOfReading")
    void interruptedReading_skipsNoChange_repeatsNone_andKeepsOwnChangesAndListeners(Step step) throws Exception {
        try (KafkaObjects shop = builder("shop").open();
                KafkaObjects other = builder("other").open()) {
            List<String> heard = new CopyOnWriteArrayList<>();
            shop.onChange(0, "last", change -> heard.add(change.name()));
            confirm(other, () -> sell(other));
            confirm(shop, () -> sell(shop));

            Faults.arm(name, step);
            other.update("sold", tx -> {
                tx.operations("sold", OpPnCounter.type()).update(counter -> counter.increment(1));
                tx.<Item>set("items").add(new Item(name));
            });
            Await.until(() -> !Faults.isArmed(name, step));

            Await.equal(step == Step.FETCHED ? 1L : 2L, () -> shop.stats().opened());
            confirm(shop, () -> sell(shop));
            other.counter("last").increment();
            Await.equal(List.of("last"), () -> List.copyOf(heard));
            assertEquals(4, sold(shop));
            assertEquals(Set.of(new Item(name)), shop.set("items").snapshot());
            Await.equal(4L, () -> sold(other));
            assertEquals(0, shop.stats().displaced());
            assertEquals(Optional.empty(), shop.threadFailure());
        }
    }

    @Test
    void shardWhoseMergeWasInterrupted_getsNoStates_untilItIsLoadedAgain() throws Exception {
        try (KafkaObjects shop = builder("shop").open();
                KafkaObjects other = builder("other").open()) {
            Shard inUse = shop.engine().shards.acquire(0);
            Faults.arm(name, Step.DECODING);
            other.<Item>set("items").add(new Item(name));
            Await.equal(Set.of(new Item(name)), () -> shop.set("items").snapshot());

            assertThrows(
                    IllegalStateException.class, () -> shop.engine().stateWriter.write(0));
            CompletableFuture<Void> sales =
                    shop.confirm(() -> IntStream.range(0, 100).forEach(any -> sell(shop)));
            shop.engine().shards.release(inUse);

            Await.equal(2L, () -> shop.stats().opened());
            sales.get(2, TimeUnit.MINUTES);
            assertEquals(100, sold(shop));
            assertTrue(shop.engine().stateWriter.write(0).hasStates());
        }
    }

    @ParameterizedTest
    @MethodSource("stepsOfWriting")
    void brokenProducer_isReplaced_andEachChangeIsStoredOnce(Step step) throws Exception {
        try (KafkaObjects shop = builder("shop").open()) {
            assertEquals(0, sold(shop));

            Faults.arm(name, step);
            confirm(shop, () -> sell(shop)); // no later change shows a gap
            Await.until(() -> !Faults.isArmed(name, step));
            confirm(shop, () -> IntStream.range(0, 50).forEach(any -> sell(shop)));

            assertEquals(Optional.empty(), shop.threadFailure());
        }
        try (KafkaObjects other = builder("other").open()) {
            assertEquals(51, sold(other));
        }
    }

    @Test
    @Tag("long")
    void adminClientWithoutItsThread_isReplaced() throws Exception {
        try (KafkaObjects shop = builder("shop").open()) {
            confirm(shop, () -> sell(shop));
            var broken = shop.engine().admin.get();
            Clients.close(broken);

            Await.until(() -> !shop.engine().admin.get().equals(broken));
            assertTrue(shop.engine().stateWriter.write(0).hasStates()); // this deletes older states with that client
            Await.equal(Duration.ZERO, () -> shop.stats().unreachableFor());
        }
    }

    @Test
    @Tag("long")
    void stoppedShard_isOpenedAgain_althoughTheFirstAttemptLacksHeap() throws Exception {
        try (KafkaObjects shop = builder("shop").open();
                KafkaObjects other = builder("other").open()) {
            confirm(shop, () -> sell(shop));
            Runnable shortage = throwingOnce(new OutOfMemoryError("planted"));
            shop.engine().shards.beforeReading = shard -> shortage.run();

            Faults.arm(name, Step.JOINING);
            other.<Item>set("items").add(new Item(name));

            Await.equal(2L, () -> shop.stats().opened());
            assertEquals(1, sold(shop));
            assertEquals(Optional.empty(), shop.threadFailure());
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void stoppedShard_storesTheChangesThatItsProducerHasLost_unlessTheyDidNotFit(boolean fit) throws Exception {
        Gate upkeep = new Gate();
        Random random = new Random(1);
        List<byte[]> photos =
                Stream.generate(() -> new byte[fit ? 1 : 200_000]).limit(10).toList();
        photos.forEach(random::nextBytes);
        KafkaObjectsBuilder small = builder("shop");
        small.heap = 96 << 20;
        try (KafkaObjects shop = small.open();
                KafkaObjects other = builder("other").open()) {
            assertEquals(List.of(0L, 0L), List.of(sold(shop), sold(other)));
            Shard shard = shop.engine().shards.all().get(0);
            shop.engine().maintenance.beforeRound = upkeep;
            upkeep.awaitArrival();
            Faults.arm(name, Step.SENDING);
            CompletableFuture<Void> sales =
                    shop.confirm(() -> IntStream.range(0, 20).forEach(any -> sell(shop)));
            CompletableFuture<Void> all =
                    shop.confirm(() -> shop.update("photos", tx -> photos.forEach(tx.<byte[]>list("photos")::add)));
            Faults.arm(name, Step.JOINING);
            other.<Item>set("items").add(new Item(name));
            Await.until(shard::hasStopped);

            upkeep.open();

            sales.get(2, TimeUnit.MINUTES);
            assertEquals(fit, all.handle((done, failure) -> failure == null).get(2, TimeUnit.MINUTES));
            Await.equal(2L, () -> shop.stats().opened());
            confirm(shop, () -> sell(shop));
            assertEquals(21, sold(shop));
            Await.equal(21L, () -> sold(other));
            assertEquals(fit ? 10 : 0, other.list("photos").size());
        } finally {
            upkeep.open();
        }
    }

    @Test
    @Tag("long")
    void errorOfAnotherKind_isReportedOnce_andTheWorkGoesOn() throws Exception {
        try (Logged logged = new Logged("'" + name + "'");
                KafkaObjects shop =
                        builder("shop").writeStates(1, Duration.ofHours(1)).open()) {
            shop.engine().stateWriter.beforeCommit = throwingOnce(new NoClassDefFoundError("planted"));
            sell(shop);

            Await.until(() -> shop.threadFailure().isPresent());
            shop.engine().follower.beforePoll = throwingOnce(new AssertionError("second"));
            Await.until(() -> shop.stats().statesWritten() > 0);
            confirm(shop, () -> sell(shop));

            assertEquals(
                    Optional.of("writing states failed with java.lang.NoClassDefFoundError: planted"),
                    shop.threadFailure());
            assertEquals(
                    1,
                    logged.lines().stream()
                            .filter(line -> line.contains("open it again"))
                            .count());
        }
    }

    @Test
    @Tag("long")
    void threadsThatCannotBeStarted_showInTheFigures_andAreStartedLater() throws Exception {
        ThreadStarts.Refusal refusal = ThreadStarts.refuse(thread -> thread.startsWith(name + "-"));
        try (KafkaObjects shop = builder("shop").open()) {
            shop.engine().follower.stallNanos = 0;
            assertTrue(shop.await(new ShardVersions(Map.of(0, VersionVector.empty())), Duration.ZERO));
            CompletableFuture<Void> sale = shop.confirm(() -> sell(shop));
            assertFalse(shop.stats().unreachableFor().isZero());
            assertFalse(sale.isDone());

            refusal.close();

            sale.get(2, TimeUnit.MINUTES);
            assertEquals(Optional.empty(), shop.threadFailure());
        } finally {
            refusal.close();
        }
    }
}
