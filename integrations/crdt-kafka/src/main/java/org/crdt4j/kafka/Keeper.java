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
 * Has the states of shards written when enough has changed, and deletes old changes that they reflect. The instances divide the shards among them as members of a group; that only spares work, and
 * who writes what counts is decided by {@link StateWriter}. Has a thread of its own.
 */
final class Keeper implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final Duration POLL = Duration.ofMillis(500);
    private static final Duration LEAVING = Duration.ofSeconds(1);
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /**
     * When to write states.
     *
     * @param changes after so many records
     * @param interval after so long, if there are any
     * @param retention for how long changes are kept
     * @param deletes whether the instances delete older changes, as the brokers do not
     */
    record Rules(long changes, Duration interval, Duration retention, boolean deletes) {

        Rules {
            Duration quarter = retention.dividedBy(4); // in good time before the alarm
            interval = interval.compareTo(quarter) < 0 ? interval : quarter;
        }
    }

    private final Clients clients;
    private final Layout layout;
    private final StateWriter writer;
    private final Rules rules;
    private final Set<Integer> owned = ConcurrentHashMap.newKeySet();
    private final Map<Integer, Mark> marks = new ConcurrentHashMap<>();
    private final Consumer<byte[], byte[]> member;
    private final Set<Integer> alarmed = new HashSet<>();
    private volatile boolean closed;
    final AtomicLong failures = new AtomicLong();

    /**
     * What is known of the states of a partition.
     *
     * @param next up to where they reflect the changes
     * @param at when they were found or written
     * @param notBefore when to try again what has failed
     * @param isLate whether the first change that they lack is older than the interval
     * @param isOld whether it is older than half the retention
     */
    private record Mark(long next, long at, long notBefore, boolean isLate, boolean isOld) {}

    Keeper(Clients clients, Layout layout, StateWriter writer, Rules rules, String protocol) {
        this.clients = clients;
        this.layout = layout;
        this.writer = writer;
        this.rules = rules;
        this.member = clients.consumer(Map.of(
                "group.id", layout.name() + ".keepers", "group.protocol", protocol, "auto.offset.reset", "latest"));
    }

    /** The partitions whose states have stood still for half the time that changes are kept: the one thing to be alarmed by. */
    Set<Integer> overdue() {
        Set<Integer> overdue = new HashSet<>();
        marks.forEach((partition, mark) -> {
            if (mark.isOld && owned.contains(partition)) {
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
                    marks.remove(each.partition());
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
                    keep();
                }
            } catch (WakeupException woken) { // to end
            } catch (RuntimeException failure) { // the next round tries it again
                note("the states of " + layout.name() + " cannot be written now", failure);
            }
        }
        member.close(CloseOptions.timeout(LEAVING));
    }

    private void keep() {
        Set<TopicPartition> logs = new HashSet<>();
        owned.forEach(each -> logs.add(new TopicPartition(layout.changes(), each)));
        Map<TopicPartition, Long> ends = member.endOffsets(logs);
        for (Map.Entry<TopicPartition, Long> end : ends.entrySet()) {
            int partition = end.getKey().partition();
            if (!closed && owned.contains(partition)) {
                Mark mark = marks.computeIfAbsent(partition, this::find);
                if (isDue(mark, end.getValue() - mark.next)) {
                    write(partition, mark);
                    member.poll(Duration.ZERO); // the group takes a member for dead that does not ask
                }
            }
        }
    }

    private boolean isDue(Mark mark, long news) {
        long now = System.nanoTime();
        return news != 0
                && now - mark.notBefore >= 0
                && (news >= rules.changes()
                        || news < 0 // the log has lost its end
                        || mark.isLate
                        || now - mark.at > TimeUnit.NANOSECONDS.convert(rules.interval()));
    }

    /* By the age of the changes, not of this process: it may never run for a whole interval. */
    private Mark find(int partition) {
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
            note("the states of partition " + partition + " cannot be written", damaged);
            return new Mark(0, now, now + RETRY_NANOS, true, true);
        }
        return new Mark(next, now, now, next < firstYounger(partition, rules.interval()), isOld(partition, next));
    }

    private void write(int partition, Mark before) {
        long next = before.next;
        try {
            next = writer.write(partition).next();
            if (rules.deletes()) {
                long expired = Math.min(next, firstYounger(partition, rules.retention()));
                writer.deleteBefore(new TopicPartition(layout.changes(), partition), expired);
            }
        } catch (InterruptedException interruption) { // this thread ends by being closed
        } catch (Exception failure) {
            note("the states of partition " + partition + " cannot be written now", failure);
        }
        boolean isOld = isOld(partition, next);
        if (isOld && alarmed.add(partition)) {
            LOGGER.log(
                    Level.ERROR,
                    "the states of partition {0} of {1} have stood still for half the time that changes are kept: {2}."
                            + " The log says why they cannot be written",
                    partition,
                    layout.name(),
                    rules.deletes() ? "the topic grows until they move" : "older changes will be lost");
        }
        if (!isOld) {
            alarmed.remove(partition);
        }
        long now = System.nanoTime();
        boolean hasMoved = next != before.next;
        marks.put(partition, new Mark(next, now, hasMoved ? now : now + RETRY_NANOS, !hasMoved, isOld));
    }

    private boolean isOld(int partition, long next) {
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

    private void note(String problem, Exception failure) {
        if (Long.bitCount(failures.incrementAndGet()) == 1 && !closed) {
            LOGGER.log(Level.WARNING, problem + " (" + failures + " times so far)", failure);
        }
    }
}
