// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerInterceptor;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.config.ConfigData;
import org.apache.kafka.common.config.provider.ConfigProvider;
import org.apache.kafka.common.config.provider.FileConfigProvider;
import org.apache.kafka.common.metrics.JmxReporter;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.op.OpGrowOnlyCounter;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

/** Placeholders for Kafka's {@code config.providers} work in the settings that the library reads itself. */
@Tag("slow")
final class PlaceholdersTest {

    /* Kafka creates the providers, so they find the entries of a test by the path of a placeholder. */
    private static final Map<String, Map<String, String>> ENTRIES = new ConcurrentHashMap<>();
    private static final List<String> READS = new CopyOnWriteArrayList<>();
    private static final Set<String> WRITTEN = ConcurrentHashMap.newKeySet();

    private final String name = SharedBroker.name();
    private final Properties kafka = SharedBroker.properties();
    private final Map<String, String> entries = ENTRIES.computeIfAbsent(name, any -> new ConcurrentHashMap<>());

    /** Notes each entry that it is asked for. */
    public static final class Vault implements ConfigProvider {
        @Override
        public ConfigData get(String path) {
            return get(path, ENTRIES.get(path).keySet());
        }

        @Override
        public ConfigData get(String path, Set<String> keys) {
            keys.forEach(key -> READS.add(path + ":" + key));
            return new ConfigData(Map.copyOf(ENTRIES.get(path)));
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    /** Notes the topics that are written. A consumer would refuse it. */
    public static final class Noting implements ProducerInterceptor<Object, Object> {
        @Override
        public ProducerRecord<Object, Object> onSend(ProducerRecord<Object, Object> record) {
            WRITTEN.add(record.topic());
            return record;
        }

        @Override
        public void configure(Map<String, ?> settings) {}

        @Override
        public void close() {}
    }

    PlaceholdersTest() {
        kafka.put("config.providers", "vault,file");
        kafka.put("config.providers.vault.class", Vault.class.getName());
        kafka.put("config.providers.file.class", FileConfigProvider.class.getName());
    }

    private void provide(String setting, String value) {
        entries.put(setting, value);
        kafka.put(setting, "${vault:" + name + ":" + setting + "}");
    }

    private long reads(String setting) {
        return READS.stream().filter((name + ":" + setting)::equals).count();
    }

    /* Provides all settings that shards read themselves, and returns their names. */
    private Set<String> provideAll() {
        Map<String, String> values = Map.of(
                "request.timeout.ms", "60000",
                "fetch.max.bytes", "3000000",
                "batch.size", "2000000",
                "max.poll.records", "2",
                "client.id", name,
                "group.protocol", "classic",
                "metric.reporters", JmxReporter.class.getName(),
                "interceptor.classes", Noting.class.getName());
        values.forEach(this::provide);
        return values.keySet();
    }

    @Test
    @Tag("long")
    void shards_resolveEachSettingOnce_howeverManyAreOpened() {
        Set<String> settings = provideAll();
        provide("compression.type", "gzip");
        provide("buffer.memory", "4000000");
        try (KafkaObjects shop = SharedBroker.builder(name, kafka).shards(3).open()) {
            shop.confirm(() -> IntStream.range(0, 30)
                            .forEach(article ->
                                    shop.counter("article " + article).increment()))
                    .join();
            assertTrue(WRITTEN.contains(name + ".changes"));
            assertEquals(3, shop.stats().openShards());
            assertEquals(3_000_000, shop.engine().clients.fetchBytes());
            assertEquals("classic", shop.engine().clients.groupProtocol);
        }
        settings.forEach(setting -> assertEquals(1, reads(setting), setting));
    }

    @Test
    @Tag("long")
    void reader_resolvesEachSettingOnce_andJoinsTheProvidedGroup() throws Exception {
        Set<String> settings = provideAll();
        provide("group.id", name);
        try (Admin admin = Admin.create(SharedBroker.properties());
                Clients clients = SharedBroker.clients();
                Producer<byte[], byte[]> till = clients.producer();
                Replica replica = Replica.builder(name).open()) {
            admin.createTopics(List.of(new NewTopic(name, 1, (short) 1))).all().get();
            IntStream.range(0, 5).forEach(any -> clients.write(till, new ProducerRecord<>(name, 0, null, new byte[1])));
            var sold = replica.operations("sold", OpGrowOnlyCounter.type());
            try (var reader = TopicReader.open(kafka, name, sold)) {
                Await.equal(5L, () -> {
                    reader.poll(Duration.ofMillis(100), record -> OpGrowOnlyCounter::increment);
                    return sold.read(counter -> counter.value());
                });
                var group = admin.describeConsumerGroups(List.of(name)).all().get();
                assertEquals(1, group.get(name).members().size());
            }
        }
        settings.forEach(setting -> assertEquals(1, reads(setting), setting));
        assertEquals(1, reads("group.id"));
    }

    @Test
    void secret_isReadOnlyByTheClients_soThatEachGetsItsPresentValue() {
        provideAll();
        provide("ssl.key.password", "example");
        try (Clients clients = new Clients(SharedProperties.settingsOf(kafka), Duration.ofMinutes(2))) {
            assertEquals(0, reads("ssl.key.password"));
            clients.admin().close();
            clients.admin().close();
            assertEquals(2, reads("ssl.key.password"));
        }
    }

    @Test
    void shards_doNotResolveTheGroupOfTheApplication() {
        provideAll();
        provide("group.id", name);
        SharedBroker.builder(name, kafka).shards(1).open().close();
        assertEquals(0, reads("group.id"));
    }

    @Test
    void groupThatIsProvidedAsBlank_isRefused() {
        provide("group.id", " ");
        try (Replica replica = Replica.builder(name).open()) {
            var sold = replica.operations("sold", OpGrowOnlyCounter.type());
            assertThrows(IllegalArgumentException.class, () -> TopicReader.open(kafka, name, sold));
        }
    }

    @Test
    void missingFileOfAProvider_isNamedByTheExceptionOfTheLibrary(@TempDir Path folder) {
        kafka.put("request.timeout.ms", "${file:" + folder.resolve("absent.properties") + ":timeout}");
        kafka.put("group.id", name);
        try (Replica replica = Replica.builder(name).open()) {
            List<Executable> calls = List.of(
                    SharedBroker.builder(name, kafka)::open,
                    SharedBroker.builder(name, kafka)::skipMissingChanges,
                    () -> TopicReader.open(kafka, name, replica.operations("sold", OpGrowOnlyCounter.type())));
            for (Executable call : calls) {
                KafkaObjectsException refusal = assertThrows(KafkaObjectsException.class, call);
                assertEquals(Reason.UNREACHABLE, refusal.reason());
                assertTrue(refusal.getMessage().contains("absent.properties"), refusal.getMessage());
            }
        }
    }
}
