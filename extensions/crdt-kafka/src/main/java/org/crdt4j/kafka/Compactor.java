// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.errors.WakeupException;
import org.jspecify.annotations.Nullable;

/**
 * Decides when the states of a shard are written, and deletes old changes that they cover. The instances divide the shards
 * through a consumer group. That only avoids duplicate work; correctness rests on the fencing in {@link StateWriter}. So an instance
 * that cannot use the group takes care of all shards, and keeps trying to join. Runs in its own thread.
 */
final class Compactor implements Runnable {

    private static final String CLASSIC = "classic";
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /* In a burst, states would be due all the time. They then get a twentieth of it, so that they do not slow down the changes. */
    private static final int PAUSE_FACTOR = 20;
    private static final long LONGEST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(30);

    /**
     * When to write states.
     *
     * @param changes after this many changes, or fewer large ones
     * @param interval after this time, if there are any records
     * @param retention how long changes are kept
     * @param deletes whether the instances delete older changes, because the brokers do not
     */
    record Rules(long changes, Duration interval, Duration retention, boolean deletes) {

        Rules {
            Duration quarter = retention.dividedBy(4); // well before the alarm
            interval = interval.compareTo(quarter) < 0 ? interval : quarter;
        }
    }

    private final Clients clients;
    private final TopicLayout layout;
    private final StateWriter writer;
    private final Rules rules;
    private final Warnings warnings;
    private final Set<Integer> owned = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Progress> progressByPartition = new ConcurrentHashMap<>();
    private final Semaphore stop = new Semaphore(0);
    private final Tails tails;
    private long countAt = System.nanoTime();
    private String protocol;
    private volatile @Nullable GroupMember member;
    private volatile boolean closed;
    final AtomicLong failures = new AtomicLong();

    /**
     * The progress of a partition's states.
     *
     * @param next the offset up to which they cover the changes
     * @param at when they were found or written
     * @param notBefore the earliest retry after a failure
     * @param isLate whether the first uncovered change is older than the interval
     */
    private record Progress(long next, long at, long notBefore, boolean isLate) {}

    Compactor(
            Clients clients, TopicLayout layout, StateWriter writer, Rules rules, String protocol, Warnings warnings) {
        this.warnings = warnings;
        this.clients = clients;
        this.layout = layout;
        this.writer = writer;
        this.rules = rules;
        this.tails = new Tails(clients, layout.changes(), rules.changes());
        this.protocol = protocol;
    }

    void close() {
        closed = true;
        stop.release();
        GroupMember present = member;
        if (present != null) {
            present.consumer.wakeup();
        }
    }

    @Override
    public void run() {
        while (!closed) {
            try {
                workInGroup();
            } catch (WakeupException woken) { // to end
            } catch (RuntimeException failure) {
                ClientWatch.throwErrorIn(failure);
                leave();
                if (lacksProtocol(failure) && !protocol.equals(CLASSIC)) {
                    protocol = CLASSIC;
                } else {
                    logFailure(
                            "joining the group",
                            "the group " + group()
                                    + " cannot be used, so this instance writes the states of all shards",
                            failure);
                    workAlone();
                }
            }
        }
        leave();
        tails.close();
    }

    /** Whether the group is known to have other instances. */
    boolean hasOtherMembers() {
        int own = owned.size();
        return member != null && own > 0 && own < layout.shards();
    }

    private String group() {
        return layout.name() + ".keepers";
    }

    private static boolean lacksProtocol(Throwable failure) {
        Throwable cause = failure.getCause();
        return failure instanceof UnsupportedVersionException || (cause != null && lacksProtocol(cause));
    }

    /* A consumer does not join again after a fatal error, so each attempt has a new one. */
    private void workInGroup() {
        Map<String, String> settings =
                Map.of("group.id", group(), "group.protocol", protocol, "auto.offset.reset", "latest");
        GroupMember joined = new GroupMember(group(), protocol, () -> clients.consumer(settings));
        try {
            leave(); // only now, since a lack of heap may have ended the last attempt, and closing needs heap too
        } finally {
            member = joined;
        }
        joined.consumer.subscribe(List.of(layout.changes()), new Assignment(joined));
        while (!closed && !joined.hasLostItsThread()) {
            joined.consumer.poll(POLL);
            compact(() -> joined.consumer.poll(Duration.ZERO)); // the group evicts a member that does not poll
        }
    }

    private void leave() {
        GroupMember present = member;
        member = null;
        try {
            if (present != null) {
                Clients.close(present.consumer, CLOSE_TIMEOUT);
            }
        } catch (KafkaException notLeft) { // the group notices by itself
        } finally {
            owned.clear();
            progressByPartition.clear();
        }
    }

    private final class Assignment implements ConsumerRebalanceListener {

        private final GroupMember joined;

        Assignment(GroupMember joined) {
            this.joined = joined;
        }

        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            for (TopicPartition each : partitions) {
                owned.remove(each.partition());
                progressByPartition.remove(each.partition());
                writer.producers.discard(each.partition());
            }
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            joined.joined();
            joined.consumer.pause(partitions);
            partitions.stream()
                    .map(TopicPartition::partition)
                    .filter(partition -> partition < layout.shards())
                    .forEach(owned::add);
        }
    }

    private void workAlone() {
        IntStream.range(0, layout.shards()).forEach(owned::add);
        compact(() -> {});
        owned.clear();
        progressByPartition.clear();
        try {
            long pause = Math.min(RETRY_NANOS, TimeUnit.NANOSECONDS.convert(rules.interval()));
            boolean _ = stop.tryAcquire(Math.max(POLL.toNanos(), pause), TimeUnit.NANOSECONDS);
        } catch (InterruptedException interruption) { // only close() ends this thread
        }
    }

    /* Throws only what runs between two shards. */
    private void compact(Runnable afterWrite) {
        List<TopicPartition> logs = new ArrayList<>();
        owned.forEach(each -> logs.add(new TopicPartition(layout.changes(), each)));
        Collections.shuffle(logs); // instances without a group would fence each other shard after shard
        Map<TopicPartition, Long> ends = new HashMap<>();
        if (logs.isEmpty() || !readEnds(logs, ends)) {
            return;
        }
        for (TopicPartition log : logs) {
            int partition = log.partition();
            if (!closed && owned.contains(partition)) {
                Progress progress = progressByPartition.computeIfAbsent(partition, this::find);
                /* a marker that was written after the end was read looks like a truncation, so ask again */
                if (ends.getOrDefault(log, progress.next) < progress.next && !readEnds(List.of(log), ends)) {
                    return;
                }
                if (isDue(progress, ends.getOrDefault(log, progress.next) - progress.next)) {
                    write(partition, progress);
                    afterWrite.run();
                }
            }
        }
        if (!closed && System.nanoTime() - countAt >= 0) {
            compactLong(logs, ends, afterWrite);
        }
    }

    /* Writes the states of the shards that have few records, but many changes or bytes in them. */
    private void compactLong(List<TopicPartition> logs, Map<TopicPartition, Long> ends, Runnable afterWrite) {
        Set<TopicPartition> due = findLong(ends);
        long start = System.nanoTime();
        for (TopicPartition log : logs) {
            Progress progress = progressByPartition.get(log.partition());
            if (!closed && due.contains(log) && progress != null && start - progress.notBefore >= 0) {
                write(log.partition(), progress);
                afterWrite.run();
            }
        }
        long now = System.nanoTime();
        countAt = now + Math.min(LONGEST_PAUSE_NANOS, PAUSE_FACTOR * (now - start));
    }

    private Set<TopicPartition> findLong(Map<TopicPartition, Long> ends) {
        Map<TopicPartition, Long> markers = new HashMap<>();
        progressByPartition.forEach(
                (partition, progress) -> markers.put(new TopicPartition(layout.changes(), partition), progress.next));
        try {
            return tails.findLong(markers, ends);
        } catch (RuntimeException failure) {
            logFailure("counting changes", "the changes of " + layout.name() + " cannot be counted now", failure);
            return Set.of();
        }
    }

    private boolean readEnds(List<TopicPartition> logs, Map<TopicPartition, Long> ends) {
        try {
            ends.putAll(clients.reading(reader -> reader.endOffsets(logs)));
            return true;
        } catch (RuntimeException failure) {
            logFailure(
                    "reading ends",
                    "the states of " + layout.name() + " cannot be written now: the topic cannot be read",
                    failure);
            return false;
        }
    }

    private boolean isDue(Progress progress, long uncovered) {
        long now = System.nanoTime();
        return uncovered != 0
                && now - progress.notBefore >= 0
                && (uncovered >= rules.changes()
                        || uncovered < 0 // the log was truncated
                        || progress.isLate
                        || now - progress.at > TimeUnit.NANOSECONDS.convert(rules.interval()));
    }

    /* Uses the age of the changes, not the uptime: a process may never run for a whole interval. */
    private Progress find(int partition) {
        long now = System.nanoTime();
        try {
            long young = firstYounger(partition, rules.interval()); // first, since newer states let changes be deleted
            Marker marker = clients.reading(reader ->
                    new LogReader(reader, layout, partition).newestMarker().marker());
            boolean isLate = marker.isCopy() || marker.next() < young;
            return new Progress(marker.next(), now, now, isLate);
        } catch (RuntimeException failure) { // it must not hold up the other partitions
            logFailure("reading states", "the states of partition " + partition + " cannot be read", failure);
            return new Progress(0, now, now + RETRY_NANOS, true);
        }
    }

    private void write(int partition, Progress before) {
        long next = before.next;
        try {
            next = writer.write(partition).next();
            if (rules.deletes()) {
                long expired = Math.min(next, firstYounger(partition, rules.retention()));
                writer.deleteBefore(new TopicPartition(layout.changes(), partition), expired);
            }
        } catch (InterruptedException interruption) { // only close() ends this thread
        } catch (Exception | OutOfMemoryError failure) {
            logFailure("writing states", "the states of partition " + partition + " cannot be written now", failure);
        }
        long now = System.nanoTime();
        boolean hasMoved = next != before.next;
        progressByPartition.put(partition, new Progress(next, now, hasMoved ? now : now + RETRY_NANOS, !hasMoved));
    }

    private long firstYounger(int partition, Duration age) {
        return clients.reading(reader -> LogReader.firstYounger(reader, layout, List.of(partition), age))
                .getOrDefault(partition, 0L);
    }

    private void logFailure(String kind, String problem, Throwable failure) {
        failures.incrementAndGet();
        if (!closed) {
            warnings.warn(kind, problem, failure);
        }
    }
}
