// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.kafka;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.UUID;
import java.util.stream.Stream;
import org.crdt4j.examples.broker.LocalBroker;
import org.crdt4j.kafka.KafkaObjects;
import org.crdt4j.kafka.KafkaObjectsBuilder;

/**
 * New topics of one shard.
 *
 * @param broker where they are
 * @param name how their names begin
 */
record Topic(LocalBroker broker, String name) {

    Topic(LocalBroker broker) {
        this(broker, "figures-" + UUID.randomUUID());
    }

    KafkaObjectsBuilder builder() {
        return KafkaObjects.builder(name, broker.properties()).shards(1);
    }

    /** The size on disk of the log "changes" or "states", without its indexes. */
    long bytes(String log) throws IOException {
        try (Stream<Path> files = Files.list(broker.log().resolve(name + "." + log + "-0"))) {
            return files.filter(file -> file.toString().endsWith(".log"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }
}
