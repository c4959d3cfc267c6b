// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.Iterator;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.producer.Producer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;

/**
 * Writes what has changed in a shard since the last marker, or all of it if that became more than the last whole state; then a marker. Any instance may do it
 * at any time: the name of the transaction lets one after the other.
 */
final class StateWriter {

    /* The order matters: first the fence, then the last marker, or it could be replaced meanwhile. The place in the log before the version, and that before the
     * states, so that these have at least as much as the marker says. The states count only when all own changes in them are in the log, since those who
     * follow the log would never get them otherwise. */

    private static final byte[] MARKER = {'m'};
    private static final Duration LONGEST = Duration.ofMinutes(10);

    private final Clients clients;
    private final Layout layout;
    private final Shards shards;
    private final Admin admin;
    final AtomicLong written = new AtomicLong();

    /* what happens between making the states and making them valid, for tests */
    volatile Runnable beforeCommit = () -> {};

    StateWriter(Clients clients, Layout layout, Shards shards, Admin admin) {
        this.clients = clients;
        this.layout = layout;
        this.shards = shards;
        this.admin = admin;
    }

    /**
     * Refuses another number of shards than before. If the topics are new, writes a first marker, which has only that number. It needs no fence: it counts
     * only as long as no states were written.
     */
    static void begin(Clients clients, Layout layout, Producer<byte[], byte[]> producer) {
        if (clients.reading(
                reader -> new LogReader(reader, layout, 0).newestMarker().offset() < 0)) {
            byte[] marker = Marker.none(layout.shards()).toBytes();
            clients.write(producer, new ProducerRecord<>(layout.states(), 0, MARKER, marker));
        }
    }

    /** Writes the states of a shard, and opens it for that; returns the newest marker then. */
    Marker write(int partition) throws InterruptedException, ExecutionException, TimeoutException {
        Shard shard = shards.take(partition);
        try {
            Producer<byte[], byte[]> writer = clients.transactional(layout.states() + "." + partition, LONGEST);
            try {
                writer.initTransactions();
                return write(shard, writer);
            } finally {
                writer.close(Duration.ofMillis(Clients.ATTEMPT_MILLIS));
            }
        } finally {
            shards.giveBackUnused(shard);
        }
    }

    private Marker write(Shard shard, Producer<byte[], byte[]> writer)
            throws InterruptedException, ExecutionException, TimeoutException {
        Marker last = awaitLast(shard);
        shard.intake.retry();
        Intake.Reflected reflected = shard.intake.reflected();
        if (reflected.next() <= last.next() && shard.intake.position() >= last.next()) {
            return last; // a marker goes back only with a log that has lost its end: the changes before it may be
            // deleted
        }
        Replica replica = shard.replica;
        VersionVector version = replica.version();
        boolean isBase = !last.hasStates() || last.isOutweighed();
        writer.beginTransaction();
        Bundle.Written states = Bundle.write(
                writer,
                layout.states(),
                shard.partition,
                null,
                states(shard, isBase ? VersionVector.empty() : last.version()));
        shard.outlet().confirmation().get(layout.patience().toMillis(), TimeUnit.MILLISECONDS);
        beforeCommit.run();
        long first = states.first().get().offset();
        Marker marker = new Marker(
                layout.shards(),
                reflected.next(),
                reflected.epoch(),
                reflected.lives(),
                isBase ? first : last.base(),
                isBase ? states.bytes() : last.baseBytes(),
                isBase ? 0 : last.laterBytes() + states.bytes(),
                version);
        var record = new ProducerRecord<>(layout.states(), shard.partition, MARKER, marker.toBytes());
        long offset = writer.send(record).get().offset();
        writer.commitTransaction();
        awaitVisible(shard.partition, offset);
        written.incrementAndGet();
        if (isBase) {
            deleteBefore(new TopicPartition(layout.states(), shard.partition), first);
        }
        return marker;
    }

    /* what the last marker reflects has to be reflected here before this replica can go on from it */
    private Marker awaitLast(Shard shard) throws InterruptedException, TimeoutException {
        TopicPartition changes = new TopicPartition(layout.changes(), shard.partition);
        long[] end = new long[1];
        Marker last = clients.reading(reader -> {
            Marker newest = new LogReader(reader, layout, shard.partition)
                    .newestMarker()
                    .marker();
            end[0] = LogReader.end(reader, changes);
            return newest;
        });
        long millis = layout.patience().toMillis();
        shard.intake.awaitPosition(Math.min(last.next(), end[0]), millis); // the end may be lost
        if (!shard.replica.await(last.version(), Duration.ofMillis(millis))) {
            throw new TimeoutException("partition " + shard.partition + " lacks changes that its last states have");
        }
        return last;
    }

    /* A commit returns before readers can see it. If the old base went in between, they would find no marker at all. */
    private void awaitVisible(int partition, long offset) throws InterruptedException, TimeoutException {
        TopicPartition states = new TopicPartition(layout.states(), partition);
        long end = System.nanoTime() + layout.patience().toNanos();
        while (clients.reading(reader -> LogReader.end(reader, states)) <= offset) {
            if (System.nanoTime() - end > 0) {
                throw new TimeoutException("the new states of partition " + partition + " cannot be read yet");
            }
            TimeUnit.MILLISECONDS.sleep(2);
        }
    }

    private static Iterator<byte[]> states(Shard shard, VersionVector since) {
        Iterator<byte[]> messages = encode(shard, () -> shard.replica.messagesSince(since));
        return new Iterator<>() {
            @Override
            public boolean hasNext() {
                return messages.hasNext();
            }

            @Override
            public byte[] next() {
                return encode(shard, messages::next);
            }
        };
    }

    /* A replica leaves out what it cannot encode, and counts that with the messages that it refuses. So it takes none meanwhile. */
    private static <R> R encode(Shard shard, Supplier<R> step) {
        return shard.intake.paused(() -> {
            long before = failures(shard.replica);
            R result = step.get();
            if (failures(shard.replica) > before) {
                throw new IllegalStateException("something in partition " + shard.partition
                        + " cannot be encoded, so its states would lack it; the log of the replica says what");
            }
            return result;
        });
    }

    private static long failures(Replica replica) {
        return replica.stats().refused().values().stream()
                .mapToLong(Long::longValue)
                .sum();
    }

    void deleteBefore(TopicPartition log, long offset) throws InterruptedException, ExecutionException {
        admin.deleteRecords(Map.of(log, RecordsToDelete.beforeOffset(offset)))
                .all()
                .get();
    }
}
