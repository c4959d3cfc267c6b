// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedOperations;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.parallel.Isolated;

/** The broker stops and starts again. That takes seconds, so all scenarios share one restart. */
@Isolated
@Tag("long")
final class BrokerRestartTest {

    /** Its constructor runs before the broker stops. */
    private interface Scenario {

        void whileStopped() throws Exception;

        void afterwards() throws Exception;
    }

    @TestFactory
    Stream<DynamicTest> restart() throws Exception {
        List<Scenario> scenarios = List.of(
                new BufferRunsFull(),
                new WaitingChangesShareARecord(),
                new ShardCannotBeOpened(),
                new ReaderNoticesTheOutage(),
                new LogLosesItsEnd(),
                new StatesOutlastTheEnd(),
                new NewLeaderIsNoTruncation(),
                new AllGoOnWriting(),
                new CloseGivesUp(),
                new TopicReaderCloses(),
                new CloseOutlastsTheOutage());
        SharedBroker.BROKER.stop();
        try {
            for (Scenario scenario : scenarios) {
                scenario.whileStopped();
            }
        } finally {
            SharedBroker.BROKER.start();
        }
        return scenarios.stream().map(each -> dynamicTest(each.getClass().getSimpleName(), each::afterwards));
    }

    private static KafkaObjects open(String name, String instance) {
        return SharedBroker.builder(name).instance(instance).shards(1).open();
    }

    private static Set<String> elements(KafkaObjects objects) {
        return Set.copyOf(objects.<String>set("set").elements());
    }

    private static void addConfirmed(KafkaObjects objects, String element) {
        objects.confirm(() -> objects.<String>set("set").add(element)).join();
    }

    private static final class AllGoOnWriting implements Scenario {

        private final Cluster cluster = new Cluster();
        private final KafkaObjects a = cluster.open("a", 100);
        private final KafkaObjects b = cluster.open("b", 100);
        private final Writer x = new Writer("x", a);
        private final Writer y = new Writer("y", b);

        AllGoOnWriting() {
            x.awaitRounds(3);
            y.awaitRounds(3);
        }

        @Override
        public void whileStopped() {
            Await.until(() -> a.stats().unconfirmed() > 0);
        }

        @Override
        public void afterwards() throws Exception {
            try (a;
                    b) {
                x.awaitRounds(3);
                y.awaitRounds(3);
                cluster.stop(x);
                cluster.stop(y);
                cluster.checkAgreement(a, b);
            }
        }
    }

    /** The broker returns as the leader of a new epoch while {@code close()} waits. */
    private static final class CloseOutlastsTheOutage implements Scenario {

        private final Cluster cluster = new Cluster();
        private final Shutdown shutdown = new Shutdown("x", cluster.open("a", 100));

        @Override
        public void whileStopped() {
            shutdown.write(500);
            shutdown.begin();
        }

        @Override
        public void afterwards() throws Exception {
            cluster.checkStored(shutdown);
        }
    }

    /** An interrupt ends the wait as the patience does, which {@link SilentBrokerTest} lets pass. */
    private static final class CloseGivesUp implements Scenario {

        private final Cluster cluster = new Cluster();
        private final Shutdown shutdown = new Shutdown("x", cluster.open("a", 100));
        private boolean reportsLoss;

        @Override
        public void whileStopped() throws Exception {
            shutdown.write(10);
            shutdown.begin().interrupt();
            reportsLoss = shutdown.reportsLoss();
        }

        @Override
        public void afterwards() {
            assertTrue(reportsLoss, "close() has returned, but changes are lost");
            assertEquals(Writer.OBJECTS, cluster.missingAfter(shutdown).get(0), "the first change that is lost");
        }
    }

    /** The reader closes without a broker, and with progress that its group does not know yet. Its successor counts the other records. */
    private static final class TopicReaderCloses implements Scenario {

        private final String name = SharedBroker.name();
        private final Replica replica = Replica.builder(name).open();
        private final ReplicatedOperations<OpGrowOnlyCounter, OpPnCounter.Add, ?> sold =
                replica.operations("sold", OpGrowOnlyCounter.type());
        private final TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> reader;

        TopicReaderCloses() throws Exception {
            try (Admin admin = Admin.create(SharedBroker.properties());
                    Clients clients = SharedBroker.clients();
                    Producer<byte[], byte[]> till = clients.producer()) {
                admin.createTopics(List.of(new NewTopic(name, 1, (short) 1)))
                        .all()
                        .get();
                IntStream.range(0, 10)
                        .forEach(any -> clients.write(till, new ProducerRecord<>(name, 0, null, new byte[1])));
            }
            reader = openReader();
            countUpTo(reader, 4);
        }

        /* The first reader cannot leave the group, so its successor waits for the end of its session. */
        private TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> openReader() {
            Properties kafka = SharedBroker.properties();
            kafka.putAll(Map.of(
                    "group.id",
                    name,
                    "session.timeout.ms",
                    "6000",
                    "heartbeat.interval.ms",
                    "500",
                    "max.poll.records",
                    "1"));
            return TopicReader.open(kafka, name, sold);
        }

        private void countUpTo(TopicReader<OpGrowOnlyCounter, OpPnCounter.Add> counting, long position) {
            Await.equal(position, () -> {
                counting.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
                return sold.position(new SourcePartition(name, 0));
            });
        }

        @Override
        public void whileStopped() {
            reader.close();
        }

        @Override
        public void afterwards() {
            try (replica;
                    var successor = openReader()) {
                assertEquals(4L, (long) sold.read(OpGrowOnlyCounter::value));
                countUpTo(successor, 10);
                assertEquals(10L, (long) sold.read(OpGrowOnlyCounter::value));
            }
        }
    }

    private static final class BufferRunsFull implements Scenario {

        private final String name = SharedBroker.name();
        private final KafkaObjects full;
        private CompletableFuture<Void> receipt;

        BufferRunsFull() {
            Properties small = SharedBroker.properties();
            small.put("buffer.memory", "50000");
            full = SharedBroker.builder(name, small).shards(1).open();
            assertEquals(Set.of(), elements(full));
        }

        @Override
        public void whileStopped() {
            Thread.currentThread().interrupt(); // then the producer throws when it is full
            receipt = full.confirm(() -> {
                for (int number = 0; number < 2_000; number++) {
                    full.<String>set("set")
                            .add(number + " "
                                    + Long.toHexString(number * 0x9e3779b97f4a7c15L)
                                            .repeat(5));
                }
            });
            assertTrue(Thread.interrupted());
            assertFalse(receipt.isDone());
            assertEquals(2_000, elements(full).size());
        }

        @Override
        public void afterwards() {
            try (full) {
                receipt.join();
                Await.until(() -> full.stats().bundles() > 0);
                try (KafkaObjects fresh = open(name, "fresh")) {
                    assertEquals(elements(full), elements(fresh));
                }
            }
        }
    }

    private static final class WaitingChangesShareARecord implements Scenario {

        private final String name = SharedBroker.name();
        private final KafkaObjects a = open(name, "a");
        private CompletableFuture<Void> receipt;

        WaitingChangesShareARecord() {
            assertEquals(0, a.counter("count").value());
        }

        @Override
        public void whileStopped() {
            receipt = a.confirm(() -> IntStream.range(0, 1_000)
                    .forEach(number -> a.counter("count").increment()));
        }

        @Override
        public void afterwards() {
            try (a;
                    KafkaObjects fresh = open(name, "fresh")) {
                receipt.join();
                assertEquals(1_000, fresh.counter("count").value());
                long records = a.engine().shards.all().get(0).inbox.position();
                assertTrue(records < 30, records + " records");
            }
        }
    }

    private static final class ShardCannotBeOpened implements Scenario {

        private final KafkaObjects late = open(SharedBroker.name(), "late");

        @Override
        public void whileStopped() {
            int patience = late.engine().clients.timeoutMillis;
            late.engine().clients.timeoutMillis = 50;
            assertEquals(
                    Reason.UNREACHABLE,
                    assertThrows(KafkaObjectsException.class, () -> elements(late))
                            .reason());
            late.engine().clients.timeoutMillis = patience;
        }

        @Override
        public void afterwards() {
            try (late) {
                addConfirmed(late, "again");
                assertEquals(0, late.stats().displaced());
            }
        }
    }

    private static final class ReaderNoticesTheOutage implements Scenario {

        private final KafkaObjects reader =
                SharedBroker.builder(SharedBroker.name()).shards(2).open();
        private final ShardVersions ofClosedShard = new ShardVersions(Map.of(1, VersionVector.empty()));

        ReaderNoticesTheOutage() {
            assertEquals(List.of(), reader.names(0, "", "", 1));
        }

        @Override
        public void whileStopped() throws InterruptedException {
            assertFalse(reader.await(ofClosedShard, Duration.ofMillis(1))); // after the patience it would throw
            assertFalse(reader.awaitAsync(ofClosedShard, Duration.ofMillis(1)).join());
            assertFalse(reader.stats().unreachableFor().isZero());
        }

        @Override
        public void afterwards() throws InterruptedException {
            try (reader) {
                Await.equal(Duration.ZERO, () -> reader.stats().unreachableFor());
                assertTrue(reader.await(ofClosedShard, Duration.ofMinutes(2)));
            }
        }
    }

    /** A restart begins a leader epoch, as an election does. Then the log has only an aborted transaction of that epoch. */
    private static final class NewLeaderIsNoTruncation implements Scenario {

        private final String name = SharedBroker.name();
        private final KafkaObjects a = open(name, "a");
        private final Inbox inbox;
        private final int leaderEpoch;

        NewLeaderIsNoTruncation() {
            addConfirmed(a, "before");
            inbox = a.engine().shards.all().get(0).inbox;
            leaderEpoch = inbox.leaderEpoch();
        }

        @Override
        public void whileStopped() {}

        @Override
        public void afterwards() throws Exception {
            try (a;
                    Producer<byte[], byte[]> producer =
                            a.engine().clients.transactional(name, Duration.ofMinutes(2), TransactionTime.FIRST)) {
                producer.beginTransaction();
                long aborted = producer.send(new ProducerRecord<>(name + ".changes", 0, null, new byte[1]))
                        .get()
                        .offset();
                producer.abortTransaction();
                Await.until(() -> inbox.position() > aborted);
                assertTrue(a.engine().stateWriter.write(0).leaderEpoch() > leaderEpoch);
            }
            try (KafkaObjects again = open(name, "a")) {
                addConfirmed(again, "after");
                assertEquals(1, again.version().versions().get(0).size(), "identities");
                assertEquals(0, again.stats().bundles());
            }
        }
    }

    /** The end of a log at one moment; what comes later can be cut off, as by an unclean election. */
    private record End(Path segment, long bytes) {

        static End of(String name) throws IOException {
            Path segment =
                    SharedBroker.BROKER.log().resolve(name + ".changes-0").resolve("0".repeat(20) + ".log");
            return new End(segment, Files.size(segment));
        }

        void restore() throws IOException {
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE);
                    Stream<Path> beside = Files.list(segment.getParent())) {
                assertTrue(file.size() > bytes);
                file.truncate(bytes);
                for (Path each : beside.toList()) {
                    if (each.toString().matches(".*(index|snapshot)")) { // the broker makes them again
                        Files.delete(each);
                    }
                }
            }
        }
    }

    private static final class LogLosesItsEnd implements Scenario {

        private final String name = SharedBroker.name();
        private final KafkaObjects a = open(name, "a");
        private final KafkaObjects b = open(name, "b");
        private final End end;

        LogLosesItsEnd() throws IOException {
            addConfirmed(a, "kept");
            end = End.of(name);
            try (KafkaObjects gone = open(name, "gone")) {
                addConfirmed(gone, "of one that is gone");
            }
            addConfirmed(b, "lost with its epoch");
            addConfirmed(a, "lost");
        }

        @Override
        public void whileStopped() throws IOException {
            end.restore();
            b.<String>set("set").add("builds on it");
        }

        @Override
        public void afterwards() {
            Set<String> all =
                    Set.of("kept", "of one that is gone", "lost with its epoch", "lost", "builds on it", "new");
            try (a;
                    b) {
                Await.until(() -> a.stats().repaired() > 0 && b.stats().repaired() > 0);
                addConfirmed(a, "new");
                try (KafkaObjects fresh = open(name, "fresh")) {
                    for (KafkaObjects each : List.of(a, b, fresh)) {
                        Await.equal(all, () -> elements(each));
                        Await.equal(0L, () -> each.stats().late());
                    }
                }
            }
        }
    }

    /** The last marker points beyond the end of the log, and no instance of that time is left. */
    private static final class StatesOutlastTheEnd implements Scenario {

        private final String name = SharedBroker.name();
        private final End end;

        StatesOutlastTheEnd() throws Exception {
            try (KafkaObjects a = open(name, "a")) {
                addConfirmed(a, "kept");
                end = End.of(name);
                for (int number = 0; number < 10; number++) {
                    a.counter("filler").increment();
                }
                addConfirmed(a, "in the states");
                a.engine().stateWriter.write(0);
            }
        }

        @Override
        public void whileStopped() throws IOException {
            end.restore();
        }

        @Override
        public void afterwards() {
            try (KafkaObjects a = open(name, "a")) {
                addConfirmed(a, "new");
            }
            try (KafkaObjects fresh = open(name, "fresh")) {
                assertEquals(Set.of("kept", "in the states", "new"), elements(fresh));
            }
        }
    }
}
