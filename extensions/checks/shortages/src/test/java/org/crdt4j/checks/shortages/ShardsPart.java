// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.time.Duration;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.kafka.KafkaObjects;

/** An instance with shards on Kafka. */
class ShardsPart implements Part {

    final KafkaObjects objects;
    final AtomicLong heard = new AtomicLong();

    ShardsPart(String broker, String name, String instance) {
        objects = KafkaObjects.builder(name, properties(broker))
                .instance(instance)
                .shards(1)
                .writeStates(16 * 1024, Duration.ofSeconds(5)) // so that a shortage can also hit a snapshot
                .open();
        objects.set(Content.ELEMENTS).onChange(change -> heard.incrementAndGet());
    }

    static Properties properties(String broker) {
        Properties properties = new Properties();
        properties.put("bootstrap.servers", broker);
        return properties;
    }

    @Override
    public CompletableFuture<?> write(String element) {
        return objects.confirm(
                () -> objects.update(Content.ELEMENTS, transaction -> Content.add(transaction, element)));
    }

    @Override
    public Content content() {
        return Content.in(objects);
    }

    @Override
    public long heard() {
        return heard.get();
    }

    @Override
    public String report() {
        return Reports.of(objects);
    }

    @Override
    public String figures() {
        return objects.stats().toString();
    }

    @Override
    public Object answer(String command) {
        if (!command.equals("is healthy")) {
            return Part.super.answer(command);
        }
        var stats = objects.stats();
        return stats.unconfirmed() == 0
                && stats.late() == 0
                && stats.unreachableFor().isZero();
    }

    @Override
    public void close() {
        objects.close();
    }
}
