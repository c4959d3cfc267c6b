// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.Config;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** States are all that is left of changes when their retention has passed: each rule for writing them is broken once here, or tried at its limit. */
@Tag("slow")
final class StatesTest {

    private final String name = SharedBroker.name();

    private KafkaObjectsBuilder builder(String instance) {
        return SharedBroker.builder(name).instance(instance).shards(1).writeStates(Long.MAX_VALUE, Duration.ofHours(1));
    }

    private static Marker writeStates(KafkaObjects objects) {
        try {
            return objects.engine().stateWriter.write(0);
        } catch (Exception failure) {
            throw new CompletionException(failure);
        }
    }

    /* as retention would */
    private void deleteChangesBefore(Marker marker) throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties())) {
            TopicPartition log = new TopicPartition(name + ".changes", 0);
            admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(marker.next())))
                    .all()
                    .get();
        }
    }

    private long offset(Admin admin, String topic, OffsetSpec which) {
        TopicPartition log = new TopicPartition(name + topic, 0);
        return admin.listOffsets(Map.of(log, which))
                .partitionResult(log)
                .toCompletionStage()
                .toCompletableFuture()
                .join()
                .offset();
    }

    private static Gate pauseFollower(KafkaObjects objects) {
        Gate gate = new Gate();
        objects.engine().follower.beforePoll = gate;
        objects.engine().follower.refreshAssignment();
        gate.awaitArrival();
        return gate;
    }

    private static Set<String> numbers(int from, int to) {
        return IntStream.range(from, to).mapToObj(Integer::toString).collect(Collectors.toSet());
    }

    @Test
    void newInstance_readsStates_whenChangesAreGone() throws Exception {
        try (KafkaObjects a = builder("a").open()) {
            for (int round = 0; round < 5; round++) {
                a.<String>set("numbers").addAll(numbers(100 * round, 100 * round + 100));
                deleteChangesBefore(writeStates(a));
            }
            try (KafkaObjects b = builder("b").open()) {
                assertEquals(numbers(0, 500), b.<String>set("numbers").elements());
            }
        }
    }

    @Test
    void writerThatWakesUpLate_isRefused_andHarmsNothing() throws Exception {
        try (KafkaObjects a = builder("a").open();
                KafkaObjects b = builder("b").open()) {
            a.<String>set("numbers").addAll(numbers(0, 100));
            Gate gate = new Gate();
            a.engine().stateWriter.beforeCommit = gate;
            CompletableFuture<Marker> late = CompletableFuture.supplyAsync(() -> writeStates(a), Gate.THREADS);
            gate.awaitArrival();
            Marker newest = writeStates(b);
            for (int round = 1; round < 4; round++) {
                b.<String>set("numbers").addAll(numbers(100 * round, 100 * round + 100));
                newest = writeStates(b);
            }
            gate.open();
            assertThrows(CompletionException.class, late::join);
            deleteChangesBefore(newest);
            try (KafkaObjects c = builder("c").open()) {
                assertEquals(numbers(0, 400), c.<String>set("numbers").elements());
            }
        }
    }

    @Test
    void instanceThatSleptForLongerThanChangesAreKept_catchesUp_withItsOwnChanges() throws Exception {
        try (KafkaObjects a = builder("a").open();
                KafkaObjects b = builder("b").open()) {
            b.<String>set("numbers").add("first");
            Await.until(() -> a.<String>set("numbers").contains("first"));
            Gate gate = pauseFollower(b);
            CompletableFuture<Void> receipt =
                    b.confirm(() -> b.<String>set("numbers").add("made asleep"));
            Await.until(() -> a.<String>set("numbers").contains("made asleep")); // so much may be on its way to b
            a.<String>set("numbers").addAll(numbers(0, 100));
            Await.until(() -> a.<String>set("numbers").size() == 102);
            deleteChangesBefore(writeStates(a));
            gate.open();
            receipt.join();
            Await.until(() -> b.<String>set("numbers").size() == 102);
            Await.equal(1L, () -> b.stats().reloaded());
        }
    }

    @Test
    void statesWithChangesThatAreNotConfirmed_doNotCount() {
        try (KafkaObjects a = builder("a").open();
                Admin admin = Admin.create(SharedBroker.properties())) {
            a.<String>set("numbers").add("first");
            Gate gate = pauseFollower(a);
            a.<String>set("numbers").add("second");
            Outbox outbox = a.engine().shards.all().get(0).outbox();
            a.engine().stateWriter.beforeCommit = () -> assertTrue(outbox.isConfirmed());
            long before = offset(admin, ".states", OffsetSpec.latest());
            CompletableFuture<Marker> writing = CompletableFuture.supplyAsync(() -> writeStates(a), Gate.THREADS);
            Await.until(() -> writing.isDone() || offset(admin, ".states", OffsetSpec.latest()) > before);
            assertFalse(writing.isDone());
            gate.open();
            assertTrue(writing.join().hasStates());
        }
    }

    @Test
    void shortLivedInstances_writeStates_andOnlyThenAreChangesDeleted() throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties())) {
            builder("a").open().close();
            ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, name + ".changes");
            Config settings = admin.describeConfigs(List.of(topic)).all().get().get(topic);
            assertEquals("-1", settings.get("retention.ms").value());
            long twoHoursAgo = System.currentTimeMillis() - Duration.ofHours(2).toMillis();
            Properties properties = SharedBroker.properties();
            properties.put("key.serializer", ByteArraySerializer.class);
            properties.put("value.serializer", ByteArraySerializer.class);
            Replica earlier = Replica.builder("earlier").open();
            try (Producer<byte[], byte[]> log = new KafkaProducer<>(properties)) {
                var _ = log.send(new ProducerRecord<>(
                        topic.name(), 0, twoHoursAgo, ChangeKey.ofEpoch(earlier.id(), 1), new byte[0]));
                earlier.parts().onLocalEvent(event -> {
                    var unusedResult = log.send(new ProducerRecord<>(
                            topic.name(), 0, twoHoursAgo, ChangeKey.ofChange(1, event.last()), event.message()));
                });
                earlier.counter("old").increment(5);
            }
            try (KafkaObjects b =
                    builder("b").keepChanges(Duration.ofMinutes(90)).open()) {
                Await.equal(2L, () -> offset(admin, ".changes", OffsetSpec.earliest()));
                assertEquals(1, b.stats().statesWritten());
            }
            try (KafkaObjects c = builder("c").open()) {
                assertEquals(5, c.counter("old").value());
            }
        }
    }

    @Test
    void shardThatLacksChanges_isRefused_andHoldsUpNoOther() throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties());
                KafkaObjects a = builder("a").shards(2).open()) {
            a.confirm(() -> numbers(0, 10).forEach(number -> a.counter(number).increment()))
                    .join();
            TopicPartition log = new TopicPartition(name + ".changes", 1);
            admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(2)))
                    .all()
                    .get();
        }
        try (KafkaObjects b =
                builder("b").shards(2).writeStates(1, Duration.ofHours(1)).open()) {
            String damaged = numbers(0, 10).stream()
                    .filter(number -> b.shardOf(number) == 1)
                    .findAny()
                    .orElseThrow();
            assertEquals(
                    Reason.DATA_MISSING,
                    assertThrows(KafkaObjectsException.class, b.counter(damaged)::value)
                            .reason());
            Await.equal(Set.of(1), () -> b.stats().overdue());
            Await.until(() -> b.stats().statesWritten() > 0);
        }
    }

    @Test
    void changeThatIsRefused_holdsTheMarker_untilItIsTaken() throws Exception {
        try (KafkaObjects b = builder("b").open();
                Replica other = Replica.builder("other").open();
                Producer<byte[], byte[]> log = b.engine().clients.producer()) {
            List<ProducerRecord<byte[], byte[]>> changes = new ArrayList<>();
            String topic = name + ".changes";
            other.parts()
                    .onLocalEvent(event -> changes.add(
                            new ProducerRecord<>(topic, 0, ChangeKey.ofChange(1, event.last()), event.message())));
            other.<String>register("register").assign("first");
            other.<String>register("register").assign("builds on it");
            b.confirm(() -> b.counter("before").increment()).join();
            Clients clients = b.engine().clients;
            clients.write(log, new ProducerRecord<>(topic, 0, ChangeKey.ofEpoch(other.id(), 1), new byte[1]));
            long early = clients.write(log, changes.get(1));
            Await.equal(1L, () -> b.stats().late());
            b.engine().stateWriter.beforeCommit = b.engine().shards.all().get(0).inbox::retry; // as the follower may
            Marker held = writeStates(b);
            assertEquals(early, held.next());
            deleteChangesBefore(held);
            clients.write(log, changes.get(0));
            Await.equal(0L, () -> b.stats().late());
            assertEquals(held.next() + 2, writeStates(b).next());
            assertEquals(
                    Optional.of("builds on it"), b.<String>register("register").value());
        }
    }

    @Test
    void recordOfANewerRelease_neverMovesTheMarkerBack() throws Exception {
        try (KafkaObjects a = builder("a").open();
                KafkaObjects old = builder("old").open()) {
            old.confirm(() -> old.counter("count").increment()).join();
            Gate gate = pauseFollower(old);
            Inbox inbox = old.engine().shards.all().get(0).inbox;
            inbox.take(new ConsumerRecord<>(name, 0, inbox.position() - 1, new byte[] {4, 0, 0, 0, 1}, new byte[0]));
            gate.open();
            a.confirm(() -> a.counter("count").increment()).join();
            Marker newest = writeStates(a);
            assertEquals(newest, writeStates(old));
        }
    }

    @Test
    void sleeperWhoseNameWasTaken_isNotConfirmedByTheStatesOfTheOther() throws Exception {
        try (KafkaObjects first = builder("a").open();
                KafkaObjects second = builder("a").open()) {
            first.confirm(() -> first.<String>set("set").add("before")).join();
            Gate gate = pauseFollower(first);
            second.confirm(() -> second.<String>set("set").addAll(numbers(0, 10)))
                    .join();
            CompletableFuture<Void> lost =
                    first.confirm(() -> first.<String>set("set").add("void"));
            second.confirm(() -> second.<String>set("set").add("after")).join();
            deleteChangesBefore(writeStates(second));
            gate.open();
            Throwable refusal =
                    assertThrows(CompletionException.class, lost::join).getCause();
            assertEquals(Reason.DISPLACED, ((KafkaObjectsException) refusal).reason());
            assertEquals(
                    second.<String>set("set").elements(),
                    first.<String>set("set").elements());
            assertEquals(
                    Reason.DISPLACED,
                    assertThrows(KafkaObjectsException.class, first::close).reason());
        }
    }

    @Test
    @Tag("long")
    void producerOfStates_isKept_untilItIsFencedOrIdle() {
        try (KafkaObjects a = builder("a").open();
                KafkaObjects b = builder("b").open()) {
            for (KafkaObjects writer : List.of(a, a, a, b, a, a)) {
                writer.confirm(() -> writer.counter("count").increment()).join();
                writeStates(writer);
            }
            StateProducers producers = a.engine().stateWriter.producers;
            assertEquals(5, a.stats().statesWritten());
            assertEquals(2, producers.created.get());
            producers.closeIdle(System.nanoTime() + TimeUnit.HOURS.toNanos(1));
            assertNull(producers.take(0));
            try (KafkaObjects c = builder("c").open()) {
                assertEquals(6, c.counter("count").value());
            }
        }
    }

    @Test
    @Tag("long")
    void changesInPacks_areCounted_byAnInstanceThatHasNotOpenedTheShard() {
        try (KafkaObjects a = builder("a").open()) {
            IntStream.range(0, 5_000).forEach(each -> a.counter("count").increment());
        }
        try (KafkaObjects b =
                builder("b").writeStates(5_000, Duration.ofHours(1)).open()) {
            Await.equal(1L, () -> b.stats().statesWritten());
        }
    }

    @Test
    @Tag("long")
    void statesShrink_whenAQuietShardHasDroppedItsObjects_andASleeperLearnsOfTheDeletions() throws Exception {
        try (KafkaObjects sleeper = builder("sleeper").open()) {
            sleeper.confirm(() ->
                            numbers(0, 200).forEach(cart -> sleeper.set(cart).add("milk")))
                    .join();
            Gate gate = pauseFollower(sleeper);
            long full;
            try (KafkaObjects a = builder("a").open()) {
                a.confirm(() -> numbers(1, 200).forEach(cart -> a.set(cart).delete()))
                        .join();
                full = writeStates(a).bytes();
            }
            Clock later = Clock.offset(Clock.systemUTC(), Duration.ofHours(2));
            try (KafkaObjects a =
                    builder("a").replicas(replica -> replica.time(later)).open()) {
                Marker marker = writeStates(a);
                assertTrue(marker.bytes() < full / 10, marker.bytes() + " of " + full);
                deleteChangesBefore(marker);
            } finally {
                gate.open();
            }
            Await.equal(List.of("0"), () -> sleeper.names(0, "", "", 200));
        }
    }

    @Test
    void displacedShard_givesNoPlaceForAMarker() {
        try (KafkaObjects first = builder("a").open();
                KafkaObjects second = builder("a").open()) {
            Shard held = first.engine().shards.acquire(0); // as by a writer of states
            second.confirm(() -> second.counter("count").increment()).join();
            Await.until(held::isDisplaced);
            assertThrows(IllegalStateException.class, held.inbox::applied);
            first.engine().shards.release(held);
        }
    }

    @Test
    @Tag("long")
    void statesThatStandStill_raiseAnAlarm() {
        try (KafkaObjects a = builder("a")
                .keepChanges(Duration.ofMillis(20))
                .writeStates(1, Duration.ofHours(1))
                .open()) {
            a.engine().stateWriter.beforeCommit = () -> {
                throw new IllegalStateException("the states cannot be written");
            };
            a.confirm(() -> a.counter("changes").increment()).join();
            Await.equal(Set.of(0), () -> a.stats().overdue());
            Await.until(() -> a.stats().statesFailed() > 0);
            try (KafkaObjects b = builder("b").open()) {
                assertEquals(1, b.counter("changes").value()); // not deleted, old as it is
            }
        }
    }

    @Test
    @Tag("long")
    void objectsThatAreEmptyForLong_leaveTheStates() {
        AtomicReference<Instant> now = new AtomicReference<>(Instant.now());
        InstantSource clock = now::get;
        try (KafkaObjects a =
                builder("a").replicas(replica -> replica.time(clock)).open()) {
            List<String> objects =
                    IntStream.range(0, 200).mapToObj(i -> "set" + i).toList();
            objects.forEach(object -> a.<String>set(object).add("element"));
            long full = writeStates(a).baseBytes();
            objects.subList(1, 200).forEach(object -> a.<String>set(object).delete());
            Shard shard = a.engine().shards.all().get(0);
            for (int refreshAssignment = 0;
                    refreshAssignment < 2;
                    refreshAssignment++) { // the first one notes that they are empty
                shard.replica.digest();
                now.set(now.get().plus(Duration.ofHours(2)));
            }
            shard.replica.digest();
            assertEquals(1, shard.replica.stats().objects());
            Marker marker = writeStates(a);
            assertTrue(marker.incrementBytes() < full / 10, marker.toString());
            try (KafkaObjects b =
                    builder("b").replicas(replica -> replica.time(clock)).open()) {
                assertEquals(Set.of("element"), b.<String>set("set0").elements());
                assertEquals(Set.of(), b.<String>set("set1").elements());
            }
        }
    }

    @Test
    void changeThatIsLargerThanARecord_comesWhole() {
        try (KafkaObjects a = builder("a").open();
                KafkaObjects b = builder("b").open()) {
            assertEquals(0, b.<String>set("set").size());
            Set<String> elements = LargeSet.elements();
            a.<String>set("set").add("before");
            a.<String>set("set").addAll(elements);
            a.<String>set("set").remove("before");
            Await.until(() -> b.<String>set("set").size() == elements.size());
            a.confirm(() -> a.counter("after").increment()).join();
            assertTrue(a.stats().bundles() > 0);
            writeStates(b);
            try (KafkaObjects c = builder("c").open()) {
                assertEquals(elements, c.<String>set("set").elements());
            }
        }
    }

    @Test
    void typeThatOldInstancesDoNotKnow_survivesTheirStates() throws Exception {
        Stages stages = Stages.builder().path("new", "paid", "sent").build();
        try (KafkaObjects old = builder("old").open()) {
            old.counter("before").increment();
            try (KafkaObjects updated = builder("updated").open()) {
                updated.stageRegister("order", "order", stages).advance("paid");
                updated.confirm(() -> updated.counter("after").increment()).join();
            }
            Await.equal(1L, () -> old.counter("after").value());
            deleteChangesBefore(writeStates(old));
            try (KafkaObjects fresh = builder("fresh").open()) {
                assertEquals(
                        "paid", fresh.stageRegister("order", "order", stages).stage());
                assertEquals(1, fresh.counter("before").value());
            }
            assertEquals("paid", old.stageRegister("order", "order", stages).stage()); // after its update
        }
    }
}
