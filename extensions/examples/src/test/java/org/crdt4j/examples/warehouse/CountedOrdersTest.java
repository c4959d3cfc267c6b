// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.warehouse;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.examples.input.Bundled;
import org.crdt4j.examples.input.Table;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.SourcePartition;
import org.crdt4j.replica.ReplicatedOperations;
import org.crdt4j.testing.Await;
import org.crdt4j.testing.Jvm;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Two processes count the recorded orders from a topic with transactions and deleted first records, while they are killed in turns.
 * After the second kill, the other process is shut down at a random moment, while the partitions change their owner.
 */
@Tag("long")
final class CountedOrdersTest {

    private static final String TOPIC = "orders";
    private static final int PARTITIONS = 4;
    private static final int IN_A_TRANSACTION = 200;

    private final Map<String, Process> processes = new HashMap<>();

    /** Counts until it is killed, gets any input, or its parent ends. The arguments are the address of the broker and the name of the instance. */
    public static final class Instance {
        private Instance() {}

        public static void main(String[] arguments) throws IOException {
            Properties kafka = new Properties();
            kafka.putAll(Map.of(
                    "bootstrap.servers",
                    arguments[0],
                    "group.id",
                    "stock",
                    "session.timeout.ms",
                    "6000",
                    "heartbeat.interval.ms",
                    "500",
                    "client.id",
                    "pid-" + ProcessHandle.current().pid()));
            ProcessHandle parent = ProcessHandle.current().parent().orElseThrow();
            try (KafkaObjects objects = open(kafka, arguments[1]);
                    TopicReader<OpCounterMap<String>, OpCounterMap.Add<String>> reader =
                            TopicReader.open(kafka, TOPIC, stock(objects))) {
                while (parent.isAlive() && System.in.available() == 0) {
                    reader.poll(Duration.ofSeconds(1), record -> {
                        long units = Long.parseLong(new String(record.value(), UTF_8));
                        return units == 0 ? null : counts -> counts.increment(new String(record.key(), UTF_8), units);
                    });
                }
            }
        }
    }

    private static KafkaObjects open(Properties kafka, String instance) {
        return KafkaObjects.builder("warehouse", kafka)
                .instance(instance)
                .shards(1)
                .patience(Duration.ofMinutes(2))
                .open();
    }

    private static ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> stock(KafkaObjects objects) {
        return objects.operations("stock", OpCounterMap.<String>type());
    }

    private void start(LocalBroker broker, String name) throws IOException {
        processes.put(
                name,
                Jvm.of(Instance.class)
                        .options("-Xmx256m", "-XX:TieredStopAtLevel=1")
                        .process(broker.address(), name)
                        .start());
    }

    private void kill(String name) throws InterruptedException {
        assertTrue(processes.get(name).isAlive(), name + " has ended by itself");
        processes.remove(name).destroyForcibly().waitFor();
    }

    private void shutDown(String name) throws IOException, InterruptedException {
        Process process = processes.get(name);
        process.getOutputStream().write('\n');
        process.getOutputStream().flush();
        assertTrue(process.waitFor(5, TimeUnit.MINUTES), name + " does not end");
        assertEquals(0, processes.remove(name).exitValue(), name + " has not closed in order");
    }

    private void awaitOwners(Admin admin) {
        Set<String> expected =
                processes.values().stream().map(each -> "pid-" + each.pid()).collect(Collectors.toSet());
        Await.until("each process has partitions", () -> {
            if (admin.listGroups().all().get().stream()
                    .noneMatch(group -> group.groupId().equals("stock"))) {
                return false;
            }
            return admin.describeConsumerGroups(List.of("stock")).all().get().get("stock").members().stream()
                    .filter(member -> !member.assignment().topicPartitions().isEmpty())
                    .map(member -> member.clientId())
                    .collect(Collectors.toSet())
                    .equals(expected);
        });
    }

    /* Every fifth transaction is aborted and repeated. The result has the offset after the last record of each partition. */
    private static Map<Integer, Long> send(Producer<String, String> shop, List<Movement> orders) {
        Map<Integer, Long> ends = new ConcurrentHashMap<>();
        for (int from = 0, attempt = 1; from < orders.size(); attempt++) {
            shop.beginTransaction();
            for (Movement order : orders.subList(from, Math.min(orders.size(), from + IN_A_TRANSACTION))) {
                Future<?> _ = shop.send(
                        new ProducerRecord<>(TOPIC, order.sku(), "" + order.units()),
                        (written, failure) -> ends.merge(written.partition(), written.offset() + 1, Math::max));
            }
            shop.flush();
            if (attempt % 5 == 0) {
                shop.abortTransaction();
            } else {
                shop.commitTransaction();
                from += IN_A_TRANSACTION;
            }
        }
        return ends;
    }

    private static void deleteBefore(Admin admin, Map<Integer, Long> offsets) throws Exception {
        Map<TopicPartition, RecordsToDelete> old = new HashMap<>();
        offsets.forEach((partition, offset) ->
                old.put(new TopicPartition(TOPIC, partition), RecordsToDelete.beforeOffset(offset)));
        admin.deleteRecords(old).all().get();
    }

    private static void awaitCounted(KafkaObjects observer, Map<Integer, Long> ends) {
        ends.forEach((partition, end) -> Await.until(
                "partition " + partition + " is counted up to " + end,
                () -> stock(observer).position(new SourcePartition(TOPIC, partition)) >= end));
    }

    @Test
    void totals_equalTheTruth() throws Exception {
        List<Movement> orders = GroundTruth.WHOLE.movements();
        long seed = Long.getLong("crdt4j.seed", 1);
        System.out.println("The moment of the shutdown has the seed " + seed);
        Random random = new Random(seed);
        try (LocalBroker broker = new LocalBroker();
                Admin admin = Admin.create(broker.properties());
                Producer<String, String> shop = new KafkaProducer<>(
                        Map.of("bootstrap.servers", broker.address(), "transactional.id", "shop"),
                        new StringSerializer(),
                        new StringSerializer());
                KafkaObjects observer = open(broker.properties(), "observer")) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            shop.initTransactions();
            deleteBefore(admin, send(shop, orders.subList(0, 6_000)));
            start(broker, "a");
            start(broker, "b");
            int sent = 0;
            for (String victim : List.of("a", "b")) {
                awaitOwners(admin);
                Map<Integer, Long> ends = send(shop, orders.subList(sent, sent + 10_000));
                awaitCounted(observer, ends);
                deleteBefore(admin, ends);
                send(shop, orders.subList(sent + 10_000, sent + 20_000));
                kill(victim);
                int moment = sent + 20_000 + random.nextInt(5_000);
                send(shop, orders.subList(sent + 20_000, moment));
                if (victim.equals("b")) {
                    shutDown("a");
                    start(broker, "a");
                }
                awaitCounted(observer, send(shop, orders.subList(moment, sent + 30_000)));
                start(broker, victim);
                sent += 30_000;
            }
            awaitOwners(admin);
            awaitCounted(observer, send(shop, orders.subList(sent, orders.size())));
            kill("a");
            kill("b");
            assertTruth(observer);
            try (KafkaObjects fresh = open(broker.properties(), "fresh")) {
                assertTruth(fresh);
            }
        } finally {
            processes.values().forEach(Process::destroyForcibly);
        }
    }

    private static void assertTruth(KafkaObjects objects) throws IOException {
        Table truth = Bundled.truth(
                GroundTruth.class, "warehouse_sample_stock.csv.gz", List.of("sku"), List.of("stock_delta"));
        Map<List<String>, List<String>> counted = new HashMap<>();
        stock(objects)
                .read(OpCounterMap::value)
                .forEach((sku, units) -> counted.put(List.of(sku), List.of("" + units)));
        assertEquals(truth.without(List.of("0")), new Table(counted).without(List.of("0")));
        assertEquals(0, stock(objects).pending());
    }
}
