// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.Iterator;
import java.util.function.Supplier;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.jspecify.annotations.Nullable;

/** Writes bundles into the topic of changes: whole or not at all. Belongs to one thread. */
final class BundleWriter implements AutoCloseable {

    /* readers of the changes cannot pass a transaction that is open */
    private static final Duration LONGEST = Duration.ofSeconds(30);

    private final Clients clients;
    private final String topic;
    private final Supplier<String> name;
    private @Nullable Producer<byte[], byte[]> producer;

    BundleWriter(Clients clients, String topic, Supplier<String> name) {
        this.clients = clients;
        this.topic = topic;
        this.name = name;
    }

    /** Ends what a process of this name has left unfinished: readers cannot pass it before. */
    Producer<byte[], byte[]> begin() {
        Producer<byte[], byte[]> present = producer;
        if (present == null) {
            present = clients.transactional(name.get(), LONGEST);
            producer = present;
            present.initTransactions();
        }
        return present;
    }

    /**
     * Writes a bundle. If that fails, it is not known whether it is there; writing it again does no harm.
     *
     * @param partition where to
     * @param birth the key of a birth that comes before it; null for none
     * @param key the key of the bundle
     * @param messages what it has
     */
    void write(int partition, byte @Nullable [] birth, byte[] key, Iterator<byte[]> messages) {
        try {
            Producer<byte[], byte[]> writer = begin();
            writer.beginTransaction();
            if (birth != null) {
                var unused = writer.send(new ProducerRecord<>(topic, partition, birth, new byte[0]));
            }
            Bundle.write(writer, topic, partition, key, messages);
            writer.commitTransaction();
        } catch (RuntimeException failure) {
            close();
            throw failure;
        }
    }

    @Override
    public void close() {
        Producer<byte[], byte[]> present = producer;
        producer = null;
        if (present != null) {
            present.close(Duration.ZERO);
        }
    }
}
