// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.ShardToken;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.yjs.ReplicatedYDocument;
import org.crdt4j.yjs.YText;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("long")
final class KafkaTest {

    @Test
    void objects() throws Throwable {
        try (LocalBroker broker = new LocalBroker()) {
            assertEquals(List.of("[milk]"), Printed.by(() -> SharedCart.main(new String[] {broker.address()})));
            sell(broker.properties());
            for (int start = 0; start < 2; start++) {
                assertEquals(List.of("{tea=3}"), Printed.by(() -> CountSales.main(new String[] {broker.address()})));
            }
            listen(broker.properties());
            use(broker.properties());
            editYjsDocument(broker.properties());
        }
    }

    private static void sell(Properties kafka) throws Exception {
        kafka.put("transactional.id", "till");
        try (Admin admin = Admin.create(kafka);
                Producer<String, String> till =
                        new KafkaProducer<>(kafka, new StringSerializer(), new StringSerializer())) {
            admin.createTopics(List.of(new NewTopic("sales", 1, (short) 1)))
                    .all()
                    .get();
            till.initTransactions();
            for (String value : Arrays.asList("tea 2", "closed", null, "tea two", "tea " + "9".repeat(20), "tea 1")) {
                till.beginTransaction();
                till.send(new ProducerRecord<>("sales", value)).get();
                till.commitTransaction();
            }
        }
    }

    private static void listen(Properties kafkaProperties) throws Exception {
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        try (KafkaObjects objects =
                KafkaObjects.builder("shop", kafkaProperties).instance("till-1").open()) {
            ReplicatedSet<String> cart = objects.set("cart/4711");
            cart.onChange(change -> log.add("cart: " + change.change()));
            cart.add("milk");
            objects.counter("stock/tea").decrement();
        }
        String heard = log.poll(1, TimeUnit.MINUTES);
        assertTrue(heard != null && heard.contains("milk"), heard);
    }

    private static void use(Properties kafka) throws Exception {
        // snippet: kafka-together
        KafkaObjects objects = KafkaObjects.builder("orders", kafka)
                .instance("till-1")
                .together(name -> name.substring(0, name.indexOf('/'))) // "17" for "17/items" and "17/total"
                .open();
        objects.update("17/items", tx -> {
            tx.<String>set("17/items").add("tea");
            tx.counter("17/total").increment(3);
        });
        // end
        objects.confirm(() -> objects.<String>set("17/items").add("milk"))
                .thenRun(() -> System.out.println("survives the end of this process"))
                .get(30, TimeUnit.SECONDS);
        String token = objects.readToken("17/items").toText(); // in a header of a response
        boolean seen = objects.await(ShardToken.parse(token), Duration.ofSeconds(1)); // at any other instance
        assertTrue(seen);
        assertEquals(Set.of("tea", "milk"), objects.<String>set("17/items").elements());
        BlockingQueue<String> log = new LinkedBlockingQueue<>();
        int shard = objects.shardOf("17/items");
        List<String> names = objects.names(shard, "17/", "", 100); // for the next page, pass the last name
        objects.onChange(shard, "17/", change -> log.add(change.name()));
        assertEquals(List.of("17/items", "17/total"), names);
        objects.counter("17/total").increment();
        assertEquals("17/total", log.poll(1, TimeUnit.MINUTES));
        objects.close();
    }

    /* Here, since no library depends on both modules. Each edit is made in a shard that was opened again, before the type was known there. */
    private static void editYjsDocument(Properties kafkaProperties) {
        for (String word : List.of("one ", "two ", "three")) {
            try (KafkaObjects objects = KafkaObjects.builder("pages", kafkaProperties)
                    .instance("editor")
                    .shards(1)
                    .open()) {
                ReplicatedYDocument.of(objects, "page").update(page -> {
                    YText text = page.text("text");
                    text.insert(text.length(), word);
                });
            }
        }
        try (KafkaObjects objects =
                KafkaObjects.builder("pages", kafkaProperties).shards(1).open()) {
            assertEquals(
                    "one two three",
                    ReplicatedYDocument.of(objects, "page")
                            .read(page -> page.text("text").toString()));
        }
    }
}
