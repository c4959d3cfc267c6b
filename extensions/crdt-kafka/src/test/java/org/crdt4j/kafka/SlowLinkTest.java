// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.time.Duration;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The links take their real time, because the default timeouts are what is tested. The tests mostly wait, and run side by side. */
@Tag("long")
@Tag("faults")
@Timeout(600)
final class SlowLinkTest {

    private static final int PHOTO_BYTES = 50_000;
    private static final int PHOTOS_IN_A_MEGABYTE = 20;

    private static final AtomicInteger NAMES = new AtomicInteger();

    private static SlowLink slow;
    private static SlowLink tooSlow;
    private static String direct;
    private static LocalBroker broker;

    private final String name = "slow" + NAMES.incrementAndGet() + "-shop";

    @BeforeAll
    static void start() throws IOException {
        slow = new SlowLink(250_000);
        tooSlow = new SlowLink(20_000);
        direct = "127.0.0.1:" + LocalBroker.freePort();
        String controller = "127.0.0.1:" + LocalBroker.freePort();
        String listeners = "PLAINTEXT://" + direct + ",CONTROLLER://" + controller + ",SLOW://%s,SLOWER://%s";
        broker = new LocalBroker(Map.of(
                "listeners",
                listeners.formatted(slow.target(), tooSlow.target()),
                "advertised.listeners",
                listeners.formatted(slow.address(), tooSlow.address()),
                "listener.security.protocol.map",
                "PLAINTEXT:PLAINTEXT,CONTROLLER:PLAINTEXT,SLOW:PLAINTEXT,SLOWER:PLAINTEXT",
                "controller.quorum.voters",
                "1@" + controller));
    }

    @AfterAll
    static void stop() throws IOException {
        slow.close();
        tooSlow.close();
        broker.close();
    }

    private static Properties at(String address, String... settings) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", address);
        for (String setting : settings) {
            properties.put(setting.split("=", 2)[0], setting.split("=", 2)[1]);
        }
        return properties;
    }

    private KafkaObjects office(int shards) {
        return KafkaObjects.builder(name, at(direct))
                .patience(Duration.ofMinutes(2))
                .instance("office")
                .shards(shards)
                .writeStates(Long.MAX_VALUE, Duration.ofDays(1))
                .open();
    }

    private KafkaObjectsBuilder branch(int shards, SlowLink link, String... settings) {
        return KafkaObjects.builder(name, at(link.address(), settings))
                .instance("branch")
                .shards(shards);
    }

    private static Collection<String> oneAlbumInEachShard(KafkaObjects objects, int shards) {
        Map<Integer, String> albums = new HashMap<>();
        for (int number = 0; albums.size() < shards; number++) {
            albums.putIfAbsent(objects.shardOf("album" + number), "album" + number);
        }
        return albums.values();
    }

    private static byte[] randomBytes(int size, int seed) {
        byte[] bytes = new byte[size];
        new Random(seed).nextBytes(bytes);
        return bytes;
    }

    private static CompletableFuture<?> fill(KafkaObjects objects, Collection<String> albums, int photosInEach) {
        return objects.confirm(() -> {
            for (int number = 0; number < photosInEach; number++) {
                for (String album : albums) {
                    objects.<Integer, byte[]>map(album).put(number, randomBytes(PHOTO_BYTES, number));
                }
            }
        });
    }

    private static int photos(KafkaObjects objects, Collection<String> albums) {
        return albums.stream().mapToInt(album -> objects.map(album).size()).sum();
    }

    private static void awaitWarning(Logged log, String setting) {
        Await.until(() -> !log.lines().isEmpty());
        assertEquals(1, log.lines().size());
        assertTrue(log.lines().get(0).contains(setting), log.lines()::toString);
    }

    @ParameterizedTest
    @CsvSource({"6, client.rack=any", "10, request.timeout.ms=30000"})
    void openShards_catchUpWithABurst(int shards, String setting) throws Exception {
        try (KafkaObjects office = office(shards);
                KafkaObjects branch = branch(shards, slow, setting).open()) {
            Collection<String> albums = oneAlbumInEachShard(office, shards);
            assertEquals(0, photos(branch, albums) + photos(office, albums));
            fill(office, albums, PHOTOS_IN_A_MEGABYTE).join();
            Await.equal(shards * PHOTOS_IN_A_MEGABYTE, () -> photos(branch, albums));
        }
    }

    @Test
    void firstUse_loadsItsShard_evenIfSharedPropertiesRaiseTheLimitsOfFetches() {
        try (KafkaObjects office = office(1);
                KafkaObjects branch = branch(1, slow, "fetch.max.bytes=52428800", "max.partition.fetch.bytes=10485760")
                        .open()) {
            fill(office, List.of("album"), 3 * PHOTOS_IN_A_MEGABYTE).join();
            assertEquals(3 * PHOTOS_IN_A_MEGABYTE, branch.map("album").size());
        }
    }

    @Test
    void firstUse_loadsTheStatesOfItsShard() {
        try (KafkaObjects office = office(1)) {
            fill(office, List.of("album"), 3 * PHOTOS_IN_A_MEGABYTE).join();
        }
        try (KafkaObjects keeper = KafkaObjects.builder(name, at(direct))
                .shards(1)
                .writeStates(1, Duration.ofDays(1))
                .open()) {
            Await.until(() -> keeper.stats().statesWritten() > 0);
        }
        try (KafkaObjects branch = branch(1, slow).open()) {
            assertEquals(3 * PHOTOS_IN_A_MEGABYTE, branch.map("album").size());
        }
    }

    @Test
    void burstOfChanges_andALargeChange_areConfirmed() throws Exception {
        try (KafkaObjects office = office(3);
                KafkaObjects branch = branch(3, slow).open()) {
            Collection<String> albums = oneAlbumInEachShard(office, 3);
            fill(branch, albums, PHOTOS_IN_A_MEGABYTE).get(3, TimeUnit.MINUTES);
            Map<Integer, byte[]> films =
                    Map.of(1, randomBytes(1_000_000, 1), 2, randomBytes(1_000_000, 2), 3, randomBytes(1_000_000, 3));
            branch.confirm(() -> branch.<Integer, byte[]>map("films").putAll(films))
                    .get(3, TimeUnit.MINUTES);
            Await.equal(
                    3 * PHOTOS_IN_A_MEGABYTE + 3,
                    () -> photos(office, albums) + office.map("films").size());
        }
    }

    @Test
    void shardThatIsNotOpen_getsItsStates_whenItsChangesAreLarge() {
        try (KafkaObjects office = office(1)) {
            fill(office, List.of("album"), 85).join();
        }
        try (KafkaObjects branch = branch(1, slow).open()) {
            Await.until(() -> branch.stats().opened() > 0);
            Await.until(() -> branch.stats().statesWritten() > 0);
        }
    }

    private void createSales(int partitions) throws Exception {
        try (Clients clients = new Clients(SharedProperties.settingsOf(at(direct)), Duration.ofMinutes(2));
                Admin admin = clients.admin();
                Producer<byte[], byte[]> producer = clients.producer()) {
            admin.createTopics(List.of(new NewTopic(name, partitions, (short) 1)))
                    .all()
                    .get();
            for (int number = 0; number < partitions * PHOTOS_IN_A_MEGABYTE; number++) {
                clients.write(
                        producer,
                        new ProducerRecord<>(name, number % partitions, null, randomBytes(PHOTO_BYTES, number)));
            }
        }
    }

    @Test
    void reader_catchesUpWithManyPartitions() throws Exception {
        createSales(9);
        try (Replica replica = Replica.builder(name).open()) {
            var sold = replica.operations("sold", OpGrowOnlyCounter.type());
            try (var reader = TopicReader.open(at(slow.address(), "group.id=" + name), name, sold)) {
                Await.equal(9L * PHOTOS_IN_A_MEGABYTE, () -> {
                    reader.poll(Duration.ofSeconds(1), record -> counter -> counter.increment(1));
                    return sold.value();
                });
            }
        }
    }

    @Test
    void readerWhoseFetchesTimeOut_namesTheSetting() throws Exception {
        createSales(1);
        Properties properties = at(tooSlow.address(), "group.id=" + name, "request.timeout.ms=4000");
        try (Logged log = new Logged("fetches from " + name);
                Replica replica = Replica.builder(name).open();
                var reader = TopicReader.open(properties, name, replica.operations("sold", OpGrowOnlyCounter.type()))) {
            Await.until(() -> {
                reader.poll(Duration.ofSeconds(1), record -> counter -> counter.increment(1));
                return !log.lines().isEmpty();
            });
            awaitWarning(log, "request.timeout.ms (now 4000)");
        }
    }

    @Test
    void openShardWhoseFetchesTimeOut_namesTheSetting() {
        try (Logged log = new Logged("fetches from " + name);
                KafkaObjects office = office(1);
                KafkaObjects branch = branch(1, tooSlow).open()) {
            assertEquals(0, branch.map("album").size());
            office.<Integer, byte[]>map("album").put(1, randomBytes(800_000, 1));
            awaitWarning(log, "request.timeout.ms (now 5000)");
        }
    }

    @Test
    void firstUseWhoseFetchesTimeOut_namesTheSetting() {
        try (Logged log = new Logged(name);
                KafkaObjects office = office(1);
                KafkaObjects branch = branch(1, tooSlow).open()) {
            fill(office, List.of("album"), PHOTOS_IN_A_MEGABYTE).join();
            String refusal = assertThrows(
                            KafkaObjectsException.class,
                            () -> branch.map("album").size())
                    .getMessage();
            assertTrue(refusal.contains("request.timeout.ms"), refusal);
            Await.until(() -> log.lines().stream().anyMatch(line -> line.contains("request.timeout.ms (now 5000)")));
        }
    }

    @Test
    void writesThatTimeOut_nameTheSetting() {
        try (Logged log = new Logged("writes to " + name)) {
            KafkaObjects branch = branch(1, tooSlow).open();
            try {
                branch.<Integer, byte[]>map("album").put(1, randomBytes(800_000, 1));
                awaitWarning(log, "request.timeout.ms (now 5000)");
            } finally {
                assertThrows(KafkaObjectsException.class, branch::close);
            }
        }
    }
}
