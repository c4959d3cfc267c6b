// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.function.ToDoubleFunction;
import java.util.function.ToLongFunction;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.TopicReader;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedOperations;

/** Counts one topic in turns with a plain consumer and a {@code HashMap}, and with a {@link TopicReader}, and checks all totals. */
final class Counting {

    private static final String TOPIC = "sales";
    private static final int RECORDS = 2_000_000;
    private static final int ARTICLES = 3_000;
    private static final int PARTITIONS = 4;
    private static final int IN_A_TRANSACTION = 4_000;
    private static final int ROUNDS = 5;
    private static final Duration POLL = Duration.ofMillis(100);
    private static final ThreadMXBean THREADS = (ThreadMXBean) ManagementFactory.getThreadMXBean();

    /** The rate, the costs of one record in the polling thread, and the heap in MB after a tenth of the records and after all. */
    private record Run(double rate, double nanos, double bytes, double earlyHeap, double lateHeap) {}

    private final String address;
    private final Map<String, Long> truth = new HashMap<>();
    private long read;

    private Counting(String address) {
        this.address = address;
    }

    /** The argument is the address of a broker without topics. */
    public static void main(String[] arguments) throws ExecutionException, InterruptedException {
        Counting counting = new Counting(arguments[0]);
        counting.produce();
        List<Run> plain = new ArrayList<>();
        List<Run> replica = new ArrayList<>();
        List<Run> shard = new ArrayList<>();
        for (int round = 0; round < ROUNDS; round++) {
            plain.add(counting.inHashMap());
            replica.add(counting.inReplica());
            shard.add(counting.inShard());
        }
        System.out.printf(
                Locale.ROOT,
                "%,d records of %,d keys in %d partitions; medians of %d rounds%n",
                RECORDS,
                ARTICLES,
                PARTITIONS,
                ROUNDS);
        print("consumer and HashMap", plain, plain);
        print("reader and Replica", replica, plain);
        print("reader and shard", shard, plain);
    }

    private static void print(String name, List<Run> runs, List<Run> plain) {
        System.out.printf(
                Locale.ROOT,
                "%-20s %,10.0f records/s (%.2f of plain); polling thread: %,5.0f ns and %,5.0f bytes a record;"
                        + " heap: %.1f MB after a tenth, %.1f MB after all%n",
                name,
                median(runs, Run::rate),
                median(runs, Run::rate) / median(plain, Run::rate),
                median(runs, Run::nanos),
                median(runs, Run::bytes),
                median(runs, Run::earlyHeap),
                median(runs, Run::lateHeap));
    }

    private static double median(List<Run> runs, ToDoubleFunction<Run> figure) {
        return runs.stream().mapToDouble(figure).sorted().toArray()[runs.size() / 2];
    }

    private Properties properties(Map<String, String> more) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", address);
        properties.put("group.id", UUID.randomUUID().toString());
        properties.putAll(more);
        return properties;
    }

    private void produce() throws ExecutionException, InterruptedException {
        Properties properties = properties(Map.of("transactional.id", "till", "batch.size", "65536"));
        try (Admin admin = Admin.create(properties);
                Producer<String, String> till =
                        new KafkaProducer<>(properties, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic(TOPIC, PARTITIONS, (short) 1)))
                    .all()
                    .get();
            till.initTransactions();
            Random random = new Random(1);
            for (int sent = 0; sent < RECORDS; sent += IN_A_TRANSACTION) {
                till.beginTransaction();
                for (int sale = 0; sale < IN_A_TRANSACTION; sale++) {
                    String article = "article-" + random.nextInt(ARTICLES);
                    long amount = 1L + random.nextInt(20);
                    truth.merge(article, amount, Long::sum);
                    Future<?> _ = till.send(new ProducerRecord<>(TOPIC, article, "" + amount));
                }
                till.commitTransaction();
            }
        }
    }

    private static String article(ConsumerRecord<byte[], byte[]> sale) {
        return new String(sale.key(), UTF_8);
    }

    private static long amount(ConsumerRecord<byte[], byte[]> sale) {
        return Long.parseLong(new String(sale.value(), UTF_8));
    }

    private Run inHashMap() {
        Map<String, Long> sold = new HashMap<>();
        Properties properties =
                properties(Map.of("isolation.level", "read_committed", "auto.offset.reset", "earliest"));
        try (Consumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(properties, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of(TOPIC));
            Runnable poll = () -> consumer.poll(POLL).forEach(sale -> {
                read++;
                sold.merge(article(sale), amount(sale), Long::sum);
            });
            return measure(poll, () -> {}, article -> sold.getOrDefault(article, 0L));
        }
    }

    private Run inReplica() {
        try (Replica replica = Replica.builder("shop").open()) {
            return withReader(replica, () -> {});
        }
    }

    private Run inShard() {
        try (KafkaObjects objects = KafkaObjects.builder("shop-" + UUID.randomUUID(), properties(Map.of()))
                .shards(1)
                .open()) {
            return withReader(
                    objects,
                    () -> objects.confirm(() -> objects.counter("ends").increment())
                            .join());
        }
    }

    private Run withReader(ReplicaObjects objects, Runnable awaitStored) {
        ReplicatedOperations<OpCounterMap<String>, OpCounterMap.Add<String>, ?> sold =
                objects.operations("sold", OpCounterMap.<String>type());
        try (TopicReader<OpCounterMap<String>, OpCounterMap.Add<String>> reader =
                TopicReader.open(properties(Map.of()), TOPIC, sold)) {
            Runnable poll = () -> reader.poll(POLL, sale -> {
                read++;
                return counts -> counts.increment(article(sale), amount(sale));
            });
            return measure(poll, awaitStored, article -> sold.read(counts -> counts.get(article)));
        }
    }

    /* The first tenth is not timed, since it includes joining the group. */
    private Run measure(Runnable poll, Runnable awaitStored, ToLongFunction<String> total) {
        read = 0;
        while (read < RECORDS / 10) {
            poll.run();
        }
        awaitStored.run();
        double earlyHeap = heap();
        double timed = (double) (RECORDS - read);
        long start = System.nanoTime();
        long nanos = THREADS.getCurrentThreadCpuTime();
        long bytes = THREADS.getCurrentThreadAllocatedBytes();
        while (read < RECORDS) {
            poll.run();
        }
        awaitStored.run();
        Run run = new Run(
                timed * 1e9 / (System.nanoTime() - start),
                (THREADS.getCurrentThreadCpuTime() - nanos) / timed,
                (THREADS.getCurrentThreadAllocatedBytes() - bytes) / timed,
                earlyHeap,
                heap());
        truth.forEach((article, units) -> {
            if (total.applyAsLong(article) != units) {
                throw new IllegalStateException(
                        article + " has " + total.applyAsLong(article) + " units, not " + units);
            }
        });
        return run;
    }

    private static double heap() {
        System.gc();
        return ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed() / 1e6;
    }
}
