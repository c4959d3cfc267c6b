// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.kafka.KafkaObjectsException.Reason;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.replica.host.HostSettings;

/** Writes new states for the shards whose logs lack changes, on the order of an operator. Any release can open them again afterwards. */
final class MissingChanges {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");

    /** A copy of a shard that only reads, and so has no changes of its own to hear of. */
    private final class Copy implements Inbox.Own, AutoCloseable {

        final int partition;
        final Replica replica;
        final Inbox inbox;

        Copy(int partition) {
            this.partition = partition;
            replica = HostSettings.copy(builder.replica(layout.name() + "-" + partition))
                    .open();
            inbox = new Inbox(partition, replica, message -> {}, this, new Warnings(System::nanoTime));
        }

        @Override
        public void readBack(long event, boolean isBundle) {}

        @Override
        public void skipped() {}

        @Override
        public void displaced() {}

        @Override
        public void close() {
            replica.close();
        }
    }

    private enum Changes {
        ALL,
        REMAINING,
        NONE
    }

    private final KafkaObjectsBuilder builder;
    private final Clients clients;
    private final TopicLayout layout;

    private MissingChanges(KafkaObjectsBuilder builder, Clients clients, TopicLayout layout) {
        this.builder = builder;
        this.clients = clients;
        this.layout = layout;
    }

    /** Returns the shards that lacked changes. */
    static Set<Integer> skip(KafkaObjectsBuilder builder) {
        TopicLayout wanted = builder.layout();
        try (Clients clients = new Clients(builder.properties, wanted.timeout());
                Admin admin = clients.admin()) {
            TopicLayout layout =
                    wanted.withTopicIds(new Topics(admin, wanted).check().topicIds());
            new TopicClasses(clients, layout, builder.codec()).admit();
            return new MissingChanges(builder, clients, layout).skipInAllShards();
        } catch (KafkaException failure) {
            throw Engine.unusable(wanted, failure);
        } catch (ExecutionException | TimeoutException failure) {
            throw new KafkaObjectsException(Reason.UNREACHABLE, "new states cannot be written: try again", failure);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new KafkaObjectsException(Reason.UNREACHABLE, "interrupted while writing new states", interruption);
        }
    }

    private Set<Integer> skipInAllShards() throws InterruptedException, ExecutionException, TimeoutException {
        Set<Integer> skipped = new TreeSet<>();
        for (int partition = 0; partition < layout.shards(); partition++) {
            if (isRefused(partition)) {
                Producer<byte[], byte[]> writer =
                        new StateProducers(clients, layout).create(partition, TransactionTime.LONGEST);
                try {
                    skipIn(partition, writer);
                } finally {
                    Clients.close(writer, Duration.ofMillis(Clients.ATTEMPT_MILLIS));
                }
                skipped.add(partition);
            }
        }
        return skipped;
    }

    private boolean isRefused(int partition) {
        try (Copy copy = new Copy(partition)) {
            read(copy, Changes.ALL);
            return false;
        } catch (KafkaObjectsException refusal) {
            if (refusal.reason() != Reason.DATA_MISSING) {
                throw refusal;
            }
            return true;
        }
    }

    /* States with a gap in the events of a writer would never become complete, so the remaining changes are kept only together. */
    private void skipIn(int partition, Producer<byte[], byte[]> writer)
            throws InterruptedException, ExecutionException, TimeoutException {
        String shard = "shard " + partition + " of '" + layout.name() + "'";
        try (Copy copy = new Copy(partition)) {
            read(copy, Changes.REMAINING);
            if (copy.inbox.hasUnreadableRecord()) {
                throw new KafkaObjectsException(
                        Reason.DATA_MISSING, shard + " has a record that cannot be read here: use the newest release");
            }
            if (copy.inbox.isComplete() && !copy.inbox.hasSkippedEvents()) {
                write(copy, writer);
                LOGGER.log(
                        Level.WARNING,
                        shard
                                + " goes on from its last snapshot, with the remaining changes that follow no missing record of their writer");
                return;
            }
        }
        try (Copy copy = new Copy(partition)) {
            read(copy, Changes.NONE);
            write(copy, writer);
            LOGGER.log(
                    Level.WARNING,
                    shard
                            + " goes on from its last snapshot, without any later change, since some depend on missing ones");
        }
    }

    private void read(Copy copy, Changes changes) {
        TopicPartition log = new TopicPartition(layout.changes(), copy.partition);
        clients.reading(consumer -> {
            LogReader reader = new LogReader(consumer, layout, copy.partition);
            if (changes != Changes.ALL) {
                reader.skipMissingChanges();
            }
            Marker marker = reader.load(copy.inbox);
            long end = LogReader.end(consumer, log);
            copy.inbox.begin(changes == Changes.NONE ? marker.at(end, marker.epochIds()) : marker);
            return reader.readChanges(copy.inbox, marker, end, () -> clients.highWatermark(log));
        });
    }

    /* It deletes nothing, so the description of the classes stays. */
    private void write(Copy copy, Producer<byte[], byte[]> writer)
            throws InterruptedException, ExecutionException, TimeoutException {
        Inbox.Applied applied = copy.inbox.applied();
        writer.beginTransaction();
        Bundle.Written states = Bundle.write(
                writer,
                layout.states(),
                copy.partition,
                null,
                StateWriter.states(copy.replica, copy.inbox, VersionVector.empty()));
        Marker marker = new Marker(
                layout.shards(),
                applied.next(),
                applied.leaderEpoch(),
                applied.epochIds(),
                Clients.offsetOf(clients.watch.await(writer, states.first())),
                states.bytes(),
                0,
                copy.replica.version(),
                new Stamp(layout.topicIds(), copy.partition),
                false);
        long offset =
                Clients.offsetOf(clients.watch.await(writer, writer.send(marker.toRecord(layout, copy.partition))));
        writer.commitTransaction();
        StateWriter.awaitVisible(clients, layout, copy.partition, offset);
    }
}
