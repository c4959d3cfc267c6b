// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static java.util.stream.Collectors.toMap;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/**
 * The names of some stored objects with their shards. A function cannot be stored, so these show whether an instance has another
 * {@code together} than the one that wrote the topics. Thread-safe.
 *
 * <p>They are the newest record with their header among the states of one partition. Such a record has no key, so earlier releases skip it.
 * It needs no transaction: if two instances replace it at once, the samples of either are right.
 */
final class SampleNames {

    private static final int PARTITION = 0;
    private static final String HEADER = "samples";
    private static final int FORMAT = 1;
    private static final int MOST_NAMES = 100;

    /* So the record stays far below the size of a message. */
    private static final int LONGEST_NAME = 1_000;

    private final Clients clients;
    private final TopicLayout layout;
    private final RenewedClient<Producer<byte[], byte[]>> producers;

    /* guarded by this */
    private Map<String, Integer> shards;
    private int changes;

    /* how many of those changes the topic is known to have */
    private volatile int stored;

    private volatile boolean isSending;

    /** Reads the samples, and refuses a function that puts one of them into another shard. */
    SampleNames(Clients clients, TopicLayout layout, RenewedClient<Producer<byte[], byte[]>> producers) {
        this.clients = clients;
        this.layout = layout;
        this.producers = producers;
        shards = read();
        shards.forEach((name, shard) -> {
            if (!layout.belongsTo(shard, name)) {
                throw new KafkaObjectsException(
                        Reason.WRONG_TOPIC,
                        "the topics of '" + layout.name()
                                + "' were written with another together(...), so their objects would read as empty: '"
                                + name + "' is stored in shard " + shard
                                + ", and this function throws for that name or puts it elsewhere."
                                + " Go back to the earlier function. To change it, copy the objects to new topics"
                                + " with copyTo, and take a number of shards that is no multiple of "
                                + layout.shards());
            }
        });
    }

    /**
     * Lets the names of a shard replace samples, so that a kind of object which appears later gets {@linkplain NameKinds its share}. Objects that
     * an earlier function has left there are no samples.
     *
     * @return how many names it has looked at
     */
    int collect(Shard shard) {
        if (layout.shards() == 1) {
            return 0;
        }
        List<String> names = shard.replica.names().stream()
                .filter(name -> name.length() <= LONGEST_NAME && layout.belongsTo(shard.partition, name))
                .toList();
        add(NameKinds.sample(names, MOST_NAMES).stream().collect(toMap(name -> name, _ -> shard.partition)));
        return names.size();
    }

    /** Sends new samples without waiting. If that fails, the next call sends them again. */
    void send() {
        int count = changes();
        if (count > stored && !isSending) {
            Producer<byte[], byte[]> producer = producers.get();
            isSending = true;
            try {
                var _ = producer.send(record(), (metadata, failure) -> {
                    stored = failure == null ? count : stored;
                    isSending = false;
                });
            } catch (RuntimeException | Error failure) { // the buffer of the producer may have half of the record
                producers.interrupted(producer);
                isSending = false;
                throw failure;
            }
        }
    }

    /** Writes new samples, and waits until the topic has them. */
    void write() {
        if (changes() > stored) {
            clients.write(producers, record());
        }
    }

    /** Returns the record that has to be written with new states, since a new base deletes the earlier records. */
    Optional<ProducerRecord<byte[], byte[]>> dueWithStates(int partition) {
        if (partition != PARTITION) {
            return Optional.empty();
        }
        add(read()); // another instance may have seen other kinds
        return isEmpty() ? Optional.empty() : Optional.of(record());
    }

    private synchronized boolean isEmpty() {
        return shards.isEmpty();
    }

    private synchronized int changes() {
        return changes;
    }

    private synchronized void add(Map<String, Integer> candidates) {
        Map<String, Integer> all = new LinkedHashMap<>(shards);
        candidates.forEach(all::putIfAbsent);
        all.keySet().retainAll(new HashSet<>(NameKinds.sample(all.keySet(), MOST_NAMES)));
        if (!all.equals(shards)) {
            shards = all;
            changes++;
        }
    }

    private synchronized ProducerRecord<byte[], byte[]> record() {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        try (DataOutputStream out = new DataOutputStream(bytes)) {
            out.writeByte(FORMAT);
            for (Map.Entry<String, Integer> sample : shards.entrySet()) {
                out.writeUTF(sample.getKey());
                out.writeInt(sample.getValue());
            }
        } catch (IOException impossible) {
            throw new UncheckedIOException(impossible);
        }
        var record = new ProducerRecord<byte[], byte[]>(layout.states(), PARTITION, null, bytes.toByteArray());
        record.headers().add(HEADER, new byte[0]);
        return record;
    }

    private Map<String, Integer> read() {
        Map<String, Integer> found = new LinkedHashMap<>();
        if (layout.shards() == 1) {
            return found;
        }
        byte[] bytes = clients.reading(reader -> Objects.requireNonNullElse(
                new LogReader(reader, layout, PARTITION).newestState(SampleNames::hasSamples), new byte[0]));
        try (DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes))) {
            boolean isKnownFormat = in.read() == FORMAT;
            while (isKnownFormat && in.available() > 0) {
                found.put(in.readUTF(), in.readInt());
            }
        } catch (IOException foreign) { // another program has used the header, and its records are skipped
            found.clear();
        }
        return found;
    }

    private static boolean hasSamples(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null && record.headers().lastHeader(HEADER) != null;
    }
}
