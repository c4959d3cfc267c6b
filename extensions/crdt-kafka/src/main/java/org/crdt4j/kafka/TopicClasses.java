// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.errors.InterruptException;
import org.crdt4j.codec.ClassLayouts;
import org.crdt4j.codec.Codec;

/**
 * The description of the classes in a pair of topics, with the layouts of every version that has opened them. An instance adds its own before
 * it opens a shard, so no change has to carry them. Thread-safe.
 *
 * <p>The description is the newest record with its header among the states of one partition. Such a record has no key and belongs to no bundle,
 * so earlier releases skip it. It is written under the transactional id of these states, which lets one writer at a time read and replace it.
 */
final class TopicClasses {

    private static final int PARTITION = 0;

    /* the value begins with the number of its format */
    private static final String HEADER = "classes";

    private static final Duration TRANSACTION_TIMEOUT = Duration.ofMillis(Clients.ATTEMPT_MILLIS);
    private static final long LONGEST_PAUSE_MILLIS = 1_000;

    private final Clients clients;
    private final TopicLayout layout;
    private final Codec codec;
    private final ClassLayouts own;

    TopicClasses(Clients clients, TopicLayout layout, Codec codec) {
        this.clients = clients;
        this.layout = layout;
        this.codec = codec;
        own = ClassLayouts.of(codec);
    }

    private static boolean isDescription(ConsumerRecord<byte[], byte[]> record) {
        return record.key() == null && record.headers().lastHeader(HEADER) != null;
    }

    /**
     * Adds the classes of this instance to the description.
     *
     * @throws org.crdt4j.error.IncompatibleTypeException if they conflict with it; nothing is written
     */
    void admit() {
        if (!own.isEmpty()) {
            update(stored -> stored.admitting(codec, place()));
        }
    }

    /** Adds the description of other topics, whose objects are about to be copied to these. */
    void admitCopyOf(TopicClasses source) {
        ClassLayouts copied = source.read().with(source.own).admitting(codec, source.place());
        update(stored -> stored.with(copied));
    }

    /**
     * Returns the description that has to be written with new states, or none. Earlier records are deleted after a new base, and a description
     * near the end of the partition is found quickly. The caller has fenced the other writers of these states.
     */
    ClassLayouts dueWithStates(int partition, boolean isBase) {
        if (partition != PARTITION || (own.isEmpty() && !isBase)) {
            return ClassLayouts.NONE;
        }
        ClassLayouts stored = read();
        /* a release that knows no descriptions may have deleted it */
        return own.conflictsWith(stored).isEmpty() ? stored.with(own) : stored;
    }

    private ClassLayouts read() {
        return clients.reading(reader -> {
            byte[] bytes = new LogReader(reader, layout, PARTITION).newestState(TopicClasses::isDescription);
            return bytes == null ? ClassLayouts.NONE : ClassLayouts.parse(bytes);
        });
    }

    private String place() {
        return "the topics of '" + layout.name() + "'";
    }

    /* The first read disturbs no writer of states, and is enough unless this version is new. */
    private void update(UnaryOperator<ClassLayouts> change) {
        long end = System.nanoTime() + layout.timeout().toNanos();
        for (ClassLayouts stored = read(); !change.apply(stored).equals(stored); stored = read()) {
            try {
                replace(change);
                return;
            } catch (KafkaException failure) {
                if (!Clients.isFenced(failure) || System.nanoTime() - end > 0) {
                    throw failure;
                }
                pause();
            }
        }
    }

    private void replace(UnaryOperator<ClassLayouts> change) {
        Producer<byte[], byte[]> writer =
                clients.transactional(layout.states() + "." + PARTITION, TRANSACTION_TIMEOUT, TransactionTime.FIRST);
        try {
            ClassLayouts changed = change.apply(read());
            writer.beginTransaction();
            var _ = writer.send(recordOf(changed));
            writer.commitTransaction();
        } finally {
            Clients.close(writer, Duration.ofMillis(Clients.ATTEMPT_MILLIS));
        }
    }

    /** Returns the record of a description. */
    ProducerRecord<byte[], byte[]> recordOf(ClassLayouts layouts) {
        var record = new ProducerRecord<byte[], byte[]>(layout.states(), PARTITION, null, layouts.toBytes());
        record.headers().add(HEADER, new byte[0]);
        return record;
    }

    /* Instances that start together would otherwise go on fencing each other. */
    private static void pause() {
        try {
            TimeUnit.MILLISECONDS.sleep(ThreadLocalRandom.current().nextLong(LONGEST_PAUSE_MILLIS));
        } catch (InterruptedException interruption) {
            throw new InterruptException(interruption);
        }
    }
}
