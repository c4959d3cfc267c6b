// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/** Hands the records of all open shards to them, as they come. Has a thread of its own. */
final class Follower implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clients clients;
    private final Layout layout;
    private final Supplier<List<Shard>> open;
    private final Consumer<byte[], byte[]> consumer;
    private final Map<TopicPartition, Shard> followed = new HashMap<>();
    private final Semaphore changed = new Semaphore(0);
    private volatile boolean closed;
    final AtomicLong reloaded = new AtomicLong();
    final AtomicLong repaired = new AtomicLong();

    /* for tests, in which this thread sleeps for longer than changes are kept */
    volatile Runnable beforePoll = () -> {};

    Follower(Clients clients, Layout layout, Supplier<List<Shard>> open) {
        this.clients = clients;
        this.layout = layout;
        this.open = open;
        /* so long may a shard wait that was just opened */
        this.consumer = clients.consumer(Map.of("fetch.max.wait.ms", 100));
    }

    /** Looks which shards are open. */
    void look() {
        changed.release();
        consumer.wakeup();
    }

    void close() {
        closed = true;
        look();
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                updateAssignment();
                if (followed.isEmpty()) {
                    awaitChange();
                } else {
                    follow();
                }
            } catch (WakeupException woken) { // to look again
            } catch (RuntimeException failure) { // whatever it is: without this thread all shards stand still
                LOGGER.log(
                        Level.WARNING,
                        "changes of " + layout.changes() + " cannot be read now, and are tried again",
                        failure);
                awaitChange();
            }
        }
        consumer.close(CloseOptions.timeout(Duration.ZERO));
    }

    /* or a moment */
    private void awaitChange() {
        try {
            if (changed.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                changed.drainPermits();
            }
        } catch (InterruptedException interruption) { // this thread ends by being closed
        }
    }

    private void follow() {
        try {
            beforePoll.run();
            follow(consumer.poll(POLL));
        } catch (OffsetOutOfRangeException outside) {
            outside.offsetOutOfRangePartitions().keySet().forEach(log -> findPlace(log, outside));
        }
    }

    private void updateAssignment() {
        Map<TopicPartition, Shard> wanted = new HashMap<>();
        open.get().forEach(shard -> wanted.put(new TopicPartition(layout.changes(), shard.partition), shard));
        if (wanted.equals(followed)) {
            return;
        }
        consumer.assign(wanted.keySet());
        wanted.forEach((log, shard) -> {
            if (followed.get(log) != shard) {
                seek(log, shard.intake);
            }
        });
        followed.clear();
        followed.putAll(wanted);
    }

    private void seek(TopicPartition log, Intake intake) {
        int epoch = intake.epoch();
        Optional<Integer> known = epoch < 0 ? Optional.empty() : Optional.of(epoch);
        consumer.seek(log, new OffsetAndMetadata(intake.position(), known, ""));
    }

    private void follow(ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, OffsetAndMetadata> next = records.nextOffsets(); // also past aborted transactions
        boolean isTaken = false;
        try {
            next.forEach((log, place) -> {
                Intake intake = Objects.requireNonNull(followed.get(log)).intake;
                records.records(log).forEach(intake::take);
                intake.moveTo(Math.max(intake.position(), place.offset()));
            });
            isTaken = true;
        } finally {
            if (!isTaken) { // none may be passed over
                next.keySet().forEach(log -> seek(log, Objects.requireNonNull(followed.get(log)).intake));
            }
        }
        followed.values().forEach(this::retry);
    }

    private void retry(Shard shard) {
        if (shard.intake.late() == 0) {
            return;
        }
        shard.intake.retryIfDue();
        if (shard.intake.isStuck(STUCK_NANOS) && clients.reading(reader -> loadIfAhead(reader, shard))) {
            reloaded.incrementAndGet();
            shard.intake.retry();
        }
    }

    /* what a change waits for may be in the states alone */
    private boolean loadIfAhead(Consumer<byte[], byte[]> consumer, Shard shard) {
        LogReader reader = new LogReader(consumer, layout, shard.partition);
        boolean isAhead =
                !shard.replica.version().covers(reader.newestMarker().marker().version());
        if (isAhead) {
            reader.load(shard.intake);
        }
        return isAhead;
    }

    /* Retention has passed this process while it slept, or the log has lost its end. What was changed here is still in the replica. */
    private void findPlace(TopicPartition log, OffsetOutOfRangeException outside) {
        Shard shard = Objects.requireNonNull(followed.get(log));
        Marker marker = clients.reading(reader -> new LogReader(reader, layout, shard.partition).load(shard.intake));
        long place = LogReader.placeAfter(consumer, log, outside);
        if (place < 0) {
            shard.intake.begin(marker);
            reloaded.incrementAndGet();
        } else {
            LOGGER.log(
                    Level.WARNING,
                    "partition {0} has lost its end from {1} on: what this instance has of it is written again",
                    log,
                    Long.toString(place));
            shard.intake.goBack(place);
            shard.outlet().repair(marker.version());
            repaired.incrementAndGet();
        }
        seek(log, shard.intake);
    }
}
