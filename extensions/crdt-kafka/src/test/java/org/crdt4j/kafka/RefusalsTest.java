// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.net.InetAddress;
import java.net.ServerSocket;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What would lose data is refused before anything is written, with the remedy. */
@Tag("slow")
final class RefusalsTest {

    private final String name = SharedBroker.name();

    private KafkaObjectsBuilder builder() {
        return SharedBroker.builder(name).instance("a").shards(4);
    }

    private void create(String topic, int partitions, Map<String, String> settings) throws Exception {
        try (Admin admin = Admin.create(SharedBroker.properties())) {
            NewTopic created = new NewTopic(name + topic, partitions, (short) 1).configs(settings);
            admin.createTopics(List.of(created)).all().get();
        }
    }

    private void assertRefused(Reason reason, String remedy, KafkaObjectsBuilder builder) {
        KafkaObjectsException refusal = assertThrows(KafkaObjectsException.class, builder::open);
        assertEquals(reason, refusal.reason());
        assertTrue(refusal.getMessage().contains(remedy), refusal.getMessage());
    }

    @Test
    void tooFewPartitions() throws Exception {
        create(".changes", 3, Map.of());
        assertRefused(Reason.WRONG_TOPIC, "add partitions", builder());
    }

    @Test
    void compactedTopic() throws Exception {
        create(".changes", 4, Map.of("cleanup.policy", "compact"));
        assertRefused(Reason.WRONG_TOPIC, "set cleanup.policy=delete", builder());
    }

    @Test
    void statesThatExpire() throws Exception {
        create(".states", 4, Map.of("retention.ms", "604800000"));
        assertRefused(Reason.WRONG_TOPIC, "set retention.ms=-1", builder());
    }

    @Test
    void newChangesThatExpire_unlessTheyAreAccepted() throws Exception {
        create(".changes", 4, Map.of("retention.ms", "604800000"));
        assertRefused(Reason.WRONG_TOPIC, "set retention.ms=-1, or take the risk with acceptWeakTopics()", builder());
        builder().acceptWeakTopics().open().close();
        builder().open().close();
    }

    @Test
    void anotherTogether_alsoAfterANewSnapshot_butNotOneForNewNames() throws Exception {
        try (KafkaObjects objects = builder().open()) {
            IntStream.range(0, 20)
                    .forEach(order -> objects.counter(order + "/total").increment());
        }
        KafkaObjectsBuilder byOrder = builder().together(object -> object.split("/", -1)[0]);
        assertRefused(Reason.WRONG_TOPIC, "Go back to the earlier function", byOrder);

        try (KafkaObjects objects = builder()
                .together(object -> object.startsWith("cart/") ? "carts" : object)
                .open()) {
            assertTrue(objects.engine().stateWriter.write(0).base() > 0);
        }

        assertRefused(Reason.WRONG_TOPIC, "Go back to the earlier function", byOrder);
    }

    @Test
    void closeAfterADisplacementWithUnconfirmedChanges() {
        KafkaObjects first = builder().shards(1).open();
        first.confirm(() -> first.counter("orders").increment()).join();
        try (KafkaObjects second = builder().shards(1).open()) {
            first.engine().shards.all().get(0).inbox.paused(() -> {
                assertEquals(1, second.counter("orders").value());
                first.counter("orders").increment();
                return true;
            });

            assertEquals(
                    Reason.DISPLACED,
                    assertThrows(KafkaObjectsException.class, first::close).reason());
        }
    }

    @Test
    void anotherNumberOfShards() {
        builder().open().close();
        assertRefused(Reason.WRONG_TOPIC, "shards(4)", builder().shards(3));
    }

    @Test
    void noBootstrapServers() {
        assertRefused(Reason.UNREACHABLE, "bootstrap.servers", KafkaObjects.builder(name, new Properties()));
    }

    /** A server that takes connections and says nothing. */
    @Test
    void unreachableBroker() throws Exception {
        try (ServerSocket silent = new ServerSocket(0, 10, InetAddress.getLoopbackAddress())) {
            Properties properties = new Properties();
            properties.put("bootstrap.servers", "127.0.0.1:" + silent.getLocalPort());
            assertRefused(
                    Reason.UNREACHABLE,
                    "bootstrap.servers",
                    KafkaObjects.builder(name, properties).patience(Duration.ofMillis(300)));
        }
    }
}
