// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.TakeResult;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Records of other programs, a retention that passes, and harmful settings lock no data, and the log says what to do. */
@Tag("long")
final class MishapsTest {

    private final String name = SharedBroker.name();
    private final Admin admin = Admin.create(SharedBroker.properties());

    @AfterEach
    void closeAdmin() {
        admin.close();
    }

    private KafkaObjectsBuilder builder(String instance) {
        return SharedBroker.builder(name).instance(instance).shards(1);
    }

    private void createWithRetention() throws Exception {
        admin.createTopics(List.of(
                        new NewTopic(name + ".changes", 1, (short) 1).configs(Map.of("retention.ms", "604800000"))))
                .all()
                .get();
        builder("a").acceptWeakTopics().open().close();
    }

    private void deleteChangesBefore(long offset) throws Exception {
        admin.deleteRecords(Map.of(new TopicPartition(name + ".changes", 0), RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }

    private void letRetentionPass() throws Exception {
        deleteChangesBefore(-1);
    }

    private long send(String topic, byte[] key) {
        try (Clients clients = SharedBroker.clients();
                Producer<byte[], byte[]> producer = clients.producer()) {
            return clients.write(producer, new ProducerRecord<>(name + topic, 0, key, new byte[] {42}));
        }
    }

    /* Returns the offset after the change. */
    private static long count(KafkaObjects objects, long amount) {
        objects.confirm(() -> objects.counter("orders").increment(amount)).join();
        return objects.engine().shards.all().get(0).inbox.position();
    }

    private long orders() {
        try (KafkaObjects objects = builder("a").open()) {
            return objects.counter("orders").value();
        }
    }

    private void assertRefused() {
        KafkaObjectsException refusal = assertThrows(KafkaObjectsException.class, this::orders);
        assertEquals(Reason.DATA_MISSING, refusal.reason());
        assertTrue(refusal.getMessage().contains("skipMissingChanges"), refusal.getMessage());
    }

    @Test
    void recordsOfOtherPrograms_areSkippedInBothTopics() throws Exception {
        assertEquals(0, orders());
        for (String key : List.of("", "test", "{\"id\": 17}", "\0\0\0\0\7registry", "\n\5order")) {
            send(".changes", key.getBytes(StandardCharsets.UTF_8));
            send(".states", key.getBytes(StandardCharsets.UTF_8));
        }
        try (Logged log = new Logged(name + ".changes was written by another program");
                KafkaObjects a = builder("a").open()) {
            assertEquals(count(a, 7), a.engine().stateWriter.write(0).next());
            assertEquals(1, log.lines().size());
        }
        letRetentionPass();
        assertEquals(7, orders());
    }

    @Test
    void recordOfALaterRelease_isNeverSkipped() throws Exception {
        long later;
        try (KafkaObjects a = builder("a").open()) {
            count(a, 1);
            int epoch = a.engine().stateWriter.write(0).epochIds().get(InstanceNames.replicaIdOf("a"));
            count(a, 1);
            later = send(
                    ".changes",
                    ByteBuffer.allocate(5).put((byte) 99).putInt(epoch).array());
            send(".changes", new byte[] {8, 0, 0, 0, 0});
            Await.equal(2L, () -> a.stats().late());
        }
        deleteChangesBefore(later);
        assertThrows(KafkaObjectsException.class, builder("operator")::skipMissingChanges);
        assertRefused();
    }

    @Test
    void shortJobs_lockNothing_evenIfAReaderIsKilled() throws Exception {
        createWithRetention();
        assertEquals(0, orders());
        letRetentionPass();
        for (int week = 1; week <= 2; week++) {
            try (KafkaObjects job = builder("a").closeAfter(Duration.ZERO).open()) {
                job.counter("orders").increment(7);
                Await.equal(0, () -> job.stats().openShards());
            }
            KafkaObjects report = builder("report").open();
            assertEquals(7L * week, report.counter("orders").value());
            report.kill();
            letRetentionPass();
            assertEquals(7L * week, orders());
        }
    }

    @Test
    void jobThatEnds_whileItsIdleShardIsBeingClosed_writesItsLastStates() throws Exception {
        createWithRetention();
        CompletableFuture<Set<Integer>> written = new CompletableFuture<>();
        try (KafkaObjects job = builder("a").closeAfter(Duration.ZERO).open()) {
            Shards shards = job.engine().shards;
            shards.with(0, shard -> {
                job.counter("orders").increment(7);
                // The shard has left the cache when its replica closes.
                return shard.replica.parts().onClose(() -> written.complete(shards.written()));
            });
            Await.until(written::isDone);
        }
        assertEquals(Set.of(0), written.get());
        letRetentionPass();
        assertEquals(7, orders());
    }

    @Test
    void changesThatAreMissing_areRefused_untilTheOperatorSkipsThem() throws Exception {
        createWithRetention();
        try (KafkaObjects a = builder("a").open()) {
            count(a, 7);
        }
        KafkaObjects killed = builder("a").open();
        count(killed, 100);
        killed.kill();
        letRetentionPass();
        assertRefused();
        assertEquals(Set.of(0), builder("operator").skipMissingChanges());
        try (KafkaObjects a = builder("a").open()) {
            count(a, 1);
        }
        assertEquals(Set.of(), builder("operator").skipMissingChanges());
        assertEquals(8, orders());
    }

    @Test
    void skipping_keepsTheChangesThatNeedNoMissingOne_evenWithoutASnapshot() throws Exception {
        long lostUpTo;
        try (KafkaObjects a = builder("a").open();
                KafkaObjects b = builder("b").open()) {
            lostUpTo = count(a, 100);
            count(b, 7);
        }
        deleteChangesBefore(lostUpTo);
        assertRefused();
        assertEquals(Set.of(0), builder("operator").skipMissingChanges());
        assertEquals(7, orders());
    }

    @Test
    void skipping_leavesNoGapInTheEventsOfAWriter() throws Exception {
        long lostUpTo;
        try (KafkaObjects a = builder("a").open()) {
            count(a, 7);
            a.engine().stateWriter.write(0);
            lostUpTo = count(a, 100);
            a.set("cart").add("tea");
        }
        deleteChangesBefore(lostUpTo);
        assertEquals(Set.of(0), builder("operator").skipMissingChanges());
        try (KafkaObjects a = builder("a").open()) {
            assertEquals(count(a, 1), a.engine().stateWriter.write(0).next());
            assertEquals(1, a.version().versions().get(0).size(), "identities");
        }
        assertEquals(8, orders());
    }

    @Test
    void holderThatIsGone_isNamed_andTheAdviceWorks() throws Exception {
        try (KafkaObjects office = builder("office").open()) {
            office.confirm(() -> office.boundedCounter("stock").increment(100)).join();
            office.engine().stateWriter.write(0);
        }
        try (Logged log = new Logged("'" + name + "-0'");
                KafkaObjects till = builder("till").open()) {
            var stock = till.boundedCounter("stock");
            assertEquals(TakeResult.TIMED_OUT, stock.take(1, Duration.ofMillis(20)));
            String warning = log.lines().get(0);
            assertTrue(warning.contains("the instance 'office' has 100"), warning);
            List<ReplicaId> named = Pattern.compile("0x(\\w+)L")
                    .matcher(warning)
                    .results()
                    .map(id -> ReplicaId.of(Long.parseUnsignedLong(id.group(1), 16)))
                    .toList();
            assertEquals(BigInteger.valueOf(100), stock.reclaimRights(named.get(0), named.get(1)));
            assertEquals(TakeResult.TAKEN, stock.take(100, Duration.ZERO));
        }
    }

    @Test
    void changedTogetherForAKindThatAppearedLater_isRefused() {
        try (KafkaObjects a = builder("a").shards(2).open()) {
            IntStream.range(0, 150).forEach(id -> a.counter("cart/" + id).increment());
        }
        try (KafkaObjects a = builder("a").shards(2).open()) {
            IntStream.range(0, 10).forEach(id -> a.counter("order/" + id).increment());
        }
        KafkaObjectsBuilder changed =
                builder("a").shards(2).together(object -> object.startsWith("order/") ? "orders" : object);

        String message =
                assertThrows(KafkaObjectsException.class, changed::open).getMessage();

        assertTrue(message.contains("another together(...)") && message.contains("'order/"), message);
    }

    @Test
    void changedTogetherOfTopicsWithoutSamples_isAnErrorInTheLog_andACopyMovesTheObjects() throws Exception {
        UnaryOperator<String> order = object -> object.substring(0, object.indexOf('/'));
        List<String> totals =
                IntStream.range(0, 20).mapToObj(id -> id + "/total").toList();
        KafkaObjectsBuilder moved =
                SharedBroker.builder(SharedBroker.name()).shards(3).together(order);
        try (Logged log = new Logged("'" + name + "'")) {
            try (KafkaObjects a = builder("a").shards(2).open()) {
                totals.forEach(total -> a.counter(total).increment());
            }
            try (KafkaObjects a = builder("a").shards(2).open()) {
                a.copyTo(moved);
                a.counter("no slash").increment();
            }
            assertEquals(List.of(), log.lines());
            try (Clients clients = SharedBroker.clients();
                    Producer<byte[], byte[]> producer = clients.producer()) {
                var noSamples = new ProducerRecord<byte[], byte[]>(name + ".states", 0, null, new byte[] {1});
                noSamples.headers().add("samples", new byte[0]);
                clients.write(producer, noSamples);
            }
            try (KafkaObjects a = builder("a").shards(2).together(order).open()) {
                assertEquals(
                        21,
                        a.names(0, "", "", 99).size() + a.names(1, "", "", 99).size());
            }
            assertEquals(
                    2,
                    log.lines().stream()
                            .filter(line -> line.matches("SEVERE .*another together.*"))
                            .count());
        }
        try (KafkaObjects b = moved.open()) {
            totals.forEach(total -> assertEquals(1, b.counter(total).value()));
        }
    }

    @Test
    void namesOfInstancesThatPileUp_giveOneWarning() {
        SettingsCheck check = new SettingsCheck(builder("a").layout());
        try (Logged log = new Logged("'" + name + "'");
                Replica shard = Replica.builder("shard").open()) {
            for (int pod = 1; pod <= 60; pod++) {
                try (Replica writer = Replica.builder("pod").open()) {
                    writer.counter("orders").increment();
                    writer.deltasSince(VersionVector.empty()).forEach(shard::receive);
                }
                check.check(0, shard);
                assertEquals(pod < 48 ? 0 : 1, log.lines().size());
            }
        }
    }
}
