// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.apache.kafka.clients.consumer.CloseOptions;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.clients.consumer.ConsumerRebalanceListener;
import org.apache.kafka.clients.consumer.OffsetAndTimestamp;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.WakeupException;
import org.crdt4j.kafka.KafkaObjectsException.Reason;

/**
 * Decides when the states of a shard are written, and deletes old changes that they cover. The instances divide the shards
 * through a consumer group. That only avoids duplicate work; correctness rests on the fencing in {@link StateWriter}. Runs in
 * its own thread.
 */
final class Compactor implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * When to write states.
     *
     * @param changes after this many records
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
    private final Set<Integer> owned = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Progress> progressByPartition = new ConcurrentHashMap<>();
    private final Consumer<byte[], byte[]> member;
    private final Set<Integer> alarmed = new HashSet<>();
    private volatile boolean closed;
    final AtomicLong failures = new AtomicLong();

    /**
     * The progress of a partition's states.
     *
     * @param next the offset up to which they cover the changes
     * @param at when they were found or written
     * @param notBefore the earliest retry after a failure
     * @param isLate whether the first uncovered change is older than the interval
     * @param isOverdue whether it is older than half the retention
     */
    private record Progress(long next, long at, long notBefore, boolean isLate, boolean isOverdue) {}

    Compactor(Clients clients, TopicLayout layout, StateWriter writer, Rules rules, String protocol) {
        this.clients = clients;
        this.layout = layout;
        this.writer = writer;
        this.rules = rules;
        this.member = clients.consumer(Map.of(
                "group.id", layout.name() + ".keepers", "group.protocol", protocol, "auto.offset.reset", "latest"));
    }

    /** Returns the partitions whose states have not advanced for half the retention. */
    Set<Integer> overdue() {
        Set<Integer> overdue = new HashSet<>();
        progressByPartition.forEach((partition, progress) -> {
            if (progress.isOverdue && owned.contains(partition)) {
                overdue.add(partition);
            }
        });
        return overdue;
    }

    void close() {
        closed = true;
        member.wakeup();
    }

    @Override
    public void run() {
        member.subscribe(List.of(layout.changes()), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                for (TopicPartition each : partitions) {
                    owned.remove(each.partition());
                    progressByPartition.remove(each.partition());
                }
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                member.pause(partitions);
                partitions.stream()
                        .map(TopicPartition::partition)
                        .filter(partition -> partition < layout.shards())
                        .forEach(owned::add);
            }
        });
        while (!closed) {
            try {
                member.poll(POLL);
                if (!owned.isEmpty()) {
                    compact();
                }
            } catch (WakeupException woken) { // to end
            } catch (RuntimeException failure) { // the next round tries it again
                logFailure("the states of " + layout.name() + " cannot be written now", failure);
            }
        }
        member.close(CloseOptions.timeout(CLOSE_TIMEOUT));
    }

    private void compact() {
        Set<TopicPartition> logs = new HashSet<>();
        owned.forEach(each -> logs.add(new TopicPartition(layout.changes(), each)));
        Map<TopicPartition, Long> ends = member.endOffsets(logs);
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            int partition = end.getKey().partition();
            if (!closed && owned.contains(partition)) {
                Progress progress = progressByPartition.computeIfAbsent(partition, this::find);
                if (isDue(progress, end.getValue() - progress.next)) {
                    write(partition, progress);
                    member.poll(Duration.ZERO); // the group evicts a member that does not poll
                }
            }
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
        long next;
        try {
            next = clients.reading(reader -> new LogReader(reader, layout, partition)
                    .newestMarker()
                    .marker()
                    .next());
        } catch (KafkaObjectsException damaged) { // it must not hold up the other partitions
            if (damaged.reason() != Reason.DATA_MISSING) {
                throw damaged;
            }
            logFailure("the states of partition " + partition + " cannot be written", damaged);
            return new Progress(0, now, now + RETRY_NANOS, true, true);
        }
        return new Progress(
                next, now, now, next < firstYounger(partition, rules.interval()), isOverdue(partition, next));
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
        } catch (Exception failure) {
            logFailure("the states of partition " + partition + " cannot be written now", failure);
        }
        boolean isOverdue = isOverdue(partition, next);
        if (isOverdue && alarmed.add(partition)) {
            LOGGER.log(
                    Level.ERROR,
                    "the states of partition {0} of {1} have stood still for half the time that changes are kept: {2}."
                            + " The log says why they cannot be written",
                    partition,
                    layout.name(),
                    rules.deletes() ? "the topic grows until they move" : "older changes will be lost");
        }
        if (!isOverdue) {
            alarmed.remove(partition);
        }
        long now = System.nanoTime();
        boolean hasMoved = next != before.next;
        progressByPartition.put(
                partition, new Progress(next, now, hasMoved ? now : now + RETRY_NANOS, !hasMoved, isOverdue));
    }

    private boolean isOverdue(int partition, long next) {
        return next < firstYounger(partition, rules.retention().dividedBy(2));
    }

    /* the offset of the first change that is younger than an age, or the end of the log */
    private long firstYounger(int partition, Duration age) {
        TopicPartition log = new TopicPartition(layout.changes(), partition);
        long time = Math.max(0, System.currentTimeMillis() - TimeUnit.MILLISECONDS.convert(age));
        return clients.reading(reader -> {
            long end = LogReader.end(reader, log);
            OffsetAndTimestamp younger =
                    reader.offsetsForTimes(Map.of(log, time)).get(log);
            return younger == null ? end : younger.offset();
        });
    }

    private void logFailure(String problem, Exception failure) {
        if (Long.bitCount(failures.incrementAndGet()) == 1 && !closed) {
            LOGGER.log(Level.WARNING, problem + " (" + failures + " times so far)", failure);
        }
    }
}
