// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.management.ObjectName;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerInterceptor;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.crdt4j.examples.broker.LocalBroker;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Shards on brokers and with properties that were set up for other clients. */
@Tag("long")
final class SharedClusterTest {

    private static final AtomicInteger SENT = new AtomicInteger();
    private static final AtomicInteger CONSUMED = new AtomicInteger();

    private final String name = SharedBroker.name();
    private final Properties kafka = SharedBroker.properties();

    /** Counts the records of producers. */
    public static final class Sending implements ProducerInterceptor<Object, Object> {
        @Override
        public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> record) {
            SENT.incrementAndGet();
            return record;
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    /** Copies the records without their next offsets, as an interceptor does that was written for an older client. */
    public static final class Copying implements ConsumerInterceptor<Object, Object> {
        @Override
        public ConsumerRecords<Object, Object> onConsume(ConsumerRecords<Object, Object> records) {
            CONSUMED.addAndGet(records.count());
            return new ConsumerRecords<>(
                    records.partitions().stream().collect(Collectors.toMap(log -> log, log -> records.records(log))),
                    Map.of());
        }

        @Override
        public void onCommit(Map<TopicPartition, OffsetAndMetadata> offsets) {}

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    private KafkaObjects open() {
        return SharedBroker.builder(name, kafka)
                .shards(1)
                .writeStates(Long.MAX_VALUE, Duration.ofHours(1))
                .open();
    }

    private static Marker snapshot(KafkaObjects objects, int attempts) throws Exception {
        try {
            return objects.engine().stateWriter.write(0);
        } catch (ExecutionException | KafkaException | KafkaObjectsException tooSlow) {
            if (attempts == 1) {
                throw tooSlow;
            }
            return snapshot(objects, attempts - 1);
        }
    }

    private void storeWithSnapshot(int pictures) throws Exception {
        Random random = new Random(1);
        try (KafkaObjects objects = open()) {
            objects.engine().compactor.close();
            objects.confirm(() -> objects.update("pictures", tx -> {
                        for (int number = 0; number < pictures; number++) {
                            byte[] picture = new byte[50_000];
                            random.nextBytes(picture);
                            tx.map("pictures").put(number, picture);
                        }
                    }))
                    .get(10, TimeUnit.MINUTES);
            assertTrue(snapshot(objects, 4).bytes() > 50_000L * pictures);
        }
        try (KafkaObjects again = SharedBroker.builder(name).shards(1).open()) {
            assertEquals(pictures, again.map("pictures").size());
        }
    }

    @Test
    void importAndSnapshot_endUnderAQuota() throws Exception {
        kafka.put("client.id", name);
        try (Admin admin = Admin.create(kafka)) {
            ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, name));
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            client, List.of(new ClientQuotaAlteration.Op("producer_byte_rate", 250_000.0)))))
                    .all()
                    .get();
        }
        storeWithSnapshot(140);
    }

    /* The broker delays this client for longer than a request may take. */
    @Test
    void singleChangesAreWrittenAndRead_underQuotasThatOutlastTheTimeoutOfARequest() throws Exception {
        kafka.put("client.id", name);
        try (Admin admin = Admin.create(kafka)) {
            ClientQuotaEntity client = new ClientQuotaEntity(Map.of(ClientQuotaEntity.CLIENT_ID, name));
            List<ClientQuotaAlteration.Op> rates = List.of(
                    new ClientQuotaAlteration.Op("producer_byte_rate", 20_000.0),
                    new ClientQuotaAlteration.Op("consumer_byte_rate", 60_000.0));
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(client, rates)))
                    .all()
                    .get();
        }
        Random random = new Random(1);
        List<byte[]> photos = Stream.generate(() -> new byte[200_000]).limit(3).toList();
        photos.forEach(random::nextBytes);
        try (KafkaObjects objects = SharedBroker.builder(name, kafka).shards(1).open()) {
            objects.confirm(() -> photos.forEach(objects.<byte[]>list("photos")::add))
                    .get(3, TimeUnit.MINUTES);
        }
        try (KafkaObjects objects = SharedBroker.builder(name, kafka).shards(1).open()) {
            assertArrayEquals(
                    photos.toArray(), objects.<byte[]>list("photos").snapshot().toArray());
        }
    }

    @Test
    void interceptorsOfBothKinds_andLargeBatches_work() throws Exception {
        kafka.putAll(Map.of(
                "interceptor.classes",
                Sending.class.getName() + ", " + Copying.class.getName(),
                "batch.size",
                "2000000",
                "linger.ms",
                "100"));
        storeWithSnapshot(40);
        assertTrue(SENT.get() > 0 && CONSUMED.get() > 0);
    }

    @Test
    void consumerWithTheSameClientId_keepsItsMetrics() throws Exception {
        kafka.remove("metric.reporters");
        kafka.put("client.id", name);
        ObjectName metrics = new ObjectName("kafka.consumer:type=consumer-fetch-manager-metrics,client-id=" + name);
        try (Consumer<byte[], byte[]> own =
                new KafkaConsumer<>(kafka, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            open().close();
            assertFalse(own.metrics().isEmpty());
            assertTrue(ManagementFactory.getPlatformMBeanServer().isRegistered(metrics));
        }
    }

    @Test
    void brokerThatDoesNotKnowANewTopicYet_isAskedAgain() {
        AtomicInteger asked = new AtomicInteger();
        try (Admin real = Admin.create(kafka)) {
            Admin lagging = (Admin) Proxy.newProxyInstance(
                    getClass().getClassLoader(),
                    new Class<?>[] {Admin.class},
                    (proxy, method, arguments) ->
                            method.getName().equals("describeConfigs") && asked.getAndIncrement() == 0
                                    ? real.describeConfigs(
                                            List.of(new ConfigResource(ConfigResource.Type.TOPIC, name + ".unknown")))
                                    : method.invoke(real, arguments));
            new Topics(lagging, SharedBroker.builder(name).shards(1).layout()).check();
        }
        assertTrue(asked.get() > 1);
    }

    @Test
    void brokerWithoutTransactions_isNamedWithItsSetting() throws IOException {
        String setting = "transaction.state.log.replication.factor";
        try (LocalBroker single = new LocalBroker(Map.of(setting, "3"));
                Logged log = new Logged(setting + "=3");
                KafkaObjects objects = SharedBroker.builder(name, single.properties())
                        .shards(1)
                        .open()) {
            objects.confirm(() -> objects.counter("small").increment()).join();
            assertEquals(1, log.lines().size());
            String message = assertThrows(
                            KafkaObjectsException.class,
                            () -> objects.engine().stateWriter.write(0))
                    .getMessage();
            assertTrue(message.contains(setting), message);
        }
    }
}
