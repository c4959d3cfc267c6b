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
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.OffsetAndMetadata;
import org.apache.kafka.clients.consumer.OffsetOutOfRangeException;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;

/** Polls the partitions of all open shards and passes each record to its {@link Inbox}. Runs in its own thread. */
final class Follower implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final long OUTAGE_SECONDS = 10;
    private static final long STUCK_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final Clients clients;
    private final TopicLayout layout;
    private final Supplier<List<Shard>> open;
    private final Contact contact;
    private final Warnings warnings;
    private final Runnable renewClients;
    private final RenewedClient<Consumer<byte[], byte[]>> consumers;
    private final RepeatedRequests writes;
    private final Map<TopicPartition, Shard> followed = new HashMap<>();
    private final Semaphore changed = new Semaphore(0);
    private Consumer<byte[], byte[]> consumer;
    private RepeatedRequests fetches;
    private volatile long roundEndedAt = System.nanoTime();
    private volatile boolean closed;
    final AtomicLong reloaded = new AtomicLong();
    final AtomicLong repaired = new AtomicLong();

    /* tests shorten it */
    volatile long stallNanos = TimeUnit.SECONDS.toNanos(OUTAGE_SECONDS);

    /* for tests, in which this thread sleeps for longer than changes are kept */
    volatile Runnable beforePoll = () -> {};

    Follower(
            Clients clients,
            TopicLayout layout,
            Supplier<List<Shard>> open,
            Contact contact,
            RepeatedRequests writes,
            Runnable renewClients,
            Warnings warnings) {
        this.renewClients = renewClients;
        this.writes = writes;
        this.warnings = warnings;
        this.contact = contact;
        this.clients = clients;
        this.layout = layout;
        this.open = open;
        /* Bounds how long a newly opened shard waits for the current fetch. */
        this.consumers = new RenewedClient<>(
                () -> clients.consumer(Map.of("fetch.max.wait.ms", 100)),
                any -> false, // a consumer without a group has no thread
                broken -> Clients.close(broken, Duration.ZERO));
        this.consumer = consumers.get();
        this.fetches = clients.watchFetches(consumer, layout.changes());
    }

    /** Makes the thread update its assignment to the open shards. */
    void refreshAssignment() {
        changed.release();
        consumers.get().wakeup();
    }

    void close() {
        closed = true;
        refreshAssignment();
    }

    /** Returns for how long this thread has not completed a round, whatever keeps it from that. It is zero while rounds take their usual time. */
    Duration stalledFor() {
        long nanos = System.nanoTime() - roundEndedAt;
        return closed || nanos < stallNanos ? Duration.ZERO : Duration.ofNanos(nanos);
    }

    /** After an error, the next call goes on with a new consumer, since the old one may have passed records that were not applied. */
    @Override
    public void run() {
        try {
            while (!closed) {
                runRound();
            }
        } finally {
            consumers.interrupted(consumer);
        }
        consumers.close();
    }

    private void runRound() {
        try {
            useNewestConsumer();
            updateAssignment();
            checkContact();
            if (followed.isEmpty()) {
                awaitChange();
            } else {
                follow();
            }
            roundEndedAt = System.nanoTime();
        } catch (WakeupException woken) { // to update the assignment
            roundEndedAt = System.nanoTime();
        } catch (RuntimeException failure) { // this thread must survive, or all shards stall
            ClientWatch.throwErrorIn(failure);
            warnings.warn(
                    "following",
                    "changes of " + layout.changes() + " cannot be read now, and are tried again",
                    failure);
            awaitChange();
        }
    }

    private void useNewestConsumer() {
        consumers.renewIfBroken();
        Consumer<byte[], byte[]> newest = consumers.get();
        if (!newest.equals(consumer)) {
            followed.clear(); // so each shard is read from the position of its inbox
            fetches = clients.watchFetches(newest, layout.changes());
            consumer = newest;
        }
    }

    /* Kafka's clients repeat their requests without end, so nothing else would report an outage, or a link that is too slow. */
    private void checkContact() {
        try {
            renewClients.run();
        } catch (KafkaException failure) { // reading needs neither of these clients
            ClientWatch.throwErrorIn(failure);
            warnings.warn("renewal", "a broken Kafka client cannot be replaced now; it is tried again", failure);
        }
        fetches.check();
        writes.check();
        contact.probe(followed.keySet());
        long silence = contact.unreachableFor().toSeconds();
        if (silence >= OUTAGE_SECONDS) {
            warnings.warn(
                    "outage",
                    "'" + layout.name() + "' has had no answer from a broker for " + silence + " s, so changes may stay"
                            + " unconfirmed and shards may be out of date: check that the brokers run",
                    null);
        }
    }

    /* Waits at most one poll interval. */
    private void awaitChange() {
        try {
            if (changed.tryAcquire(POLL.toMillis(), TimeUnit.MILLISECONDS)) {
                changed.drainPermits();
            }
        } catch (InterruptedException interruption) { // only close() ends this thread
        }
    }

    private void follow() {
        try {
            beforePoll.run();
            follow(consumer.poll(POLL));
        } catch (OffsetOutOfRangeException outside) {
            outside.offsetOutOfRangePartitions().keySet().forEach(log -> recoverPosition(log, outside));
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
                seek(log, shard.inbox);
            }
        });
        followed.clear();
        followed.putAll(wanted);
    }

    private void seek(TopicPartition log, Inbox inbox) {
        int leaderEpoch = inbox.leaderEpoch();
        Optional<Integer> known = leaderEpoch < 0 ? Optional.empty() : Optional.of(leaderEpoch);
        consumer.seek(log, new OffsetAndMetadata(inbox.position(), known, ""));
    }

    private void follow(ConsumerRecords<byte[], byte[]> records) {
        Map<TopicPartition, OffsetAndMetadata> next = Clients.nextOffsets(records); // also past aborted transactions
        try {
            next.forEach((log, target) -> {
                Inbox inbox = Objects.requireNonNull(followed.get(log)).inbox;
                records.records(log).forEach(inbox::take);
                inbox.advanceTo(target);
            });
        } catch (RuntimeException failure) { // so that no record is skipped
            next.keySet().forEach(log -> seek(log, Objects.requireNonNull(followed.get(log)).inbox));
            throw failure;
        }
        followed.values().forEach(this::retry);
    }

    private void retry(Shard shard) {
        if (shard.inbox.late() == 0) {
            return;
        }
        shard.inbox.retryIfDue();
        if (shard.inbox.isStuck(STUCK_NANOS) && clients.reading(reader -> loadIfAhead(reader, shard))) {
            reloaded.incrementAndGet();
            shard.inbox.retry();
        }
    }

    /* The missing dependency of a change may exist only in the states. */
    private boolean loadIfAhead(Consumer<byte[], byte[]> consumer, Shard shard) {
        LogReader reader = new LogReader(consumer, layout, shard.partition);
        boolean isAhead =
                !shard.replica.version().covers(reader.newestMarker().marker().version());
        if (isAhead) {
            reader.load(shard.inbox);
        }
        return isAhead;
    }

    /* Retention has deleted unread records, or the log was truncated. Local changes are still in the replica. */
    private void recoverPosition(TopicPartition log, OffsetOutOfRangeException outside) {
        Shard shard = Objects.requireNonNull(followed.get(log));
        long target = LogReader.truncationOffset(consumer, log, outside); // before the log grows further
        Marker marker = clients.reading(reader -> new LogReader(reader, layout, shard.partition).load(shard.inbox));
        if (target < 0) {
            shard.inbox.begin(marker);
            reloaded.incrementAndGet();
        } else {
            LOGGER.log(
                    Level.WARNING,
                    "partition {0} has lost its end from {1} on: what this instance has of it is written again",
                    log,
                    Long.toString(target));
            shard.inbox.rewind(target);
            shard.outbox().repair(marker.version());
            repaired.incrementAndGet();
        }
        seek(log, shard.inbox);
    }
}
