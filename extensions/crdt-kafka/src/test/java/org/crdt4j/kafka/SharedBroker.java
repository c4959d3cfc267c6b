// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.atomic.AtomicInteger;
import org.crdt4j.examples.broker.LocalBroker;

/** The broker that all tests share. */
final class SharedBroker {

    static final LocalBroker BROKER = start();

    private static final AtomicInteger NAMES = new AtomicInteger(1_000);

    private SharedBroker() {}

    private static LocalBroker start() {
        try {
            LocalBroker broker = new LocalBroker(Map.of(
                    "authorizer.class.name", "org.apache.kafka.metadata.authorizer.StandardAuthorizer",
                    "allow.everyone.if.no.acl.found", "true",
                    "controller.quorum.append.linger.ms", "0", // each new topic and producer waits for the controller
                    "create.topic.policy.class.name", SurroundingsTest.ManagedService.class.getName()));
            Runtime.getRuntime().addShutdownHook(new Thread(() -> close(broker)));
            return broker;
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    private static void close(LocalBroker broker) {
        try {
            broker.close();
        } catch (IOException failure) {
            throw new UncheckedIOException(failure);
        }
    }

    /** A name that no other test has. All have the same length, so a test that looks for its name in logs finds no other. */
    static String name() {
        return "test" + NAMES.incrementAndGet();
    }

    static Properties properties() {
        Properties properties = BROKER.properties();
        properties.put("retry.backoff.ms", "20");
        properties.put("reconnect.backoff.max.ms", "200");
        properties.put("enable.metrics.push", "false");
        properties.put("metric.reporters", "");
        return properties;
    }

    static Clients clients() {
        return new Clients(builder("any").properties, Duration.ofMinutes(2));
    }

    /** With a patience that no machine exhausts. */
    static KafkaObjectsBuilder builder(String name, Properties properties) {
        return KafkaObjects.builder(name, properties).patience(Duration.ofMinutes(2));
    }

    static KafkaObjectsBuilder builder(String name) {
        return builder(name, properties());
    }
}
