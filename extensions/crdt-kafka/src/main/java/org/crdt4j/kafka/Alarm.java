// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Watches the topics for shards whose states are overdue. It shares no thread, group or transaction with the {@link Compactor}, and looks
 * at all shards, so it reports whatever has stopped their states. It also passes the newest markers to the open shards, for compaction.
 */
final class Alarm implements Runnable {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.kafka");
    private static final long LEAST_PAUSE_MILLIS = 200;
    private static final long RAISED_PAUSE_MILLIS = 10_000;
    private static final long PAUSE_MILLIS = 300_000;
    private static final Duration LONGEST_CHECK = Duration.ofMinutes(1);

    private final Clients clients;
    private final TopicLayout layout;
    private final Shards shards;
    private final Compactor.Rules rules;
    private final Duration limit;
    private final List<Integer> partitions;
    private final CountDownLatch closed = new CountDownLatch(1);

    /* for each shard, the offset up to which states are known to cover its changes */
    private final long[] covered;
    private volatile long checkedAt = System.nanoTime();
    private volatile Set<Integer> overdue = Set.of();

    Alarm(Clients clients, TopicLayout layout, Shards shards, Compactor.Rules rules) {
        this.clients = clients;
        this.layout = layout;
        this.shards = shards;
        this.rules = rules;
        this.limit = rules.retention().dividedBy(2);
        this.partitions = IntStream.range(0, layout.shards()).boxed().toList();
        this.covered = new long[layout.shards()];
    }

    /**
     * Returns the shards that have a change which no states cover, and which is older than half the retention. Any shard may have one if no check has
     * succeeded for that long, whatever has kept this thread from it.
     */
    Set<Integer> overdue() {
        Duration unchecked = Duration.ofNanos(System.nanoTime() - checkedAt).minus(LONGEST_CHECK);
        return closed.getCount() > 0 && unchecked.compareTo(limit) > 0 ? Set.copyOf(partitions) : overdue;
    }

    void close() {
        closed.countDown();
    }

    @Override
    public void run() {
        long pause = Math.max(LEAST_PAUSE_MILLIS, limit.toMillis() / 10);
        try {
            do {
                check();
            } while (!closed.await(
                    Math.min(pause, overdue.isEmpty() ? PAUSE_MILLIS : RAISED_PAUSE_MILLIS), TimeUnit.MILLISECONDS));
        } catch (InterruptedException interruption) { // by the engine, when it stops
        }
    }

    private void check() {
        try {
            Map<Integer, Long> young =
                    clients.reading(reader -> LogReader.firstYounger(reader, layout, partitions, limit));
            Set<Integer> found = new HashSet<>();
            young.forEach((partition, offset) -> {
                if (covered[partition] < offset && closed.getCount() > 0 && !isCovered(partition, offset)) {
                    found.add(partition);
                }
            });
            checkedAt = System.nanoTime();
            report(found);
            shards.forEachOpen(shard -> shard.upkeep.forgetAsDeclared());
        } catch (RuntimeException failure) {
            LOGGER.log(Level.DEBUG, "the states of " + layout.name() + " cannot be checked", failure);
            if (Duration.ofNanos(System.nanoTime() - checkedAt).compareTo(limit) > 0) {
                report(Set.copyOf(partitions));
            }
        }
    }

    private boolean isCovered(int partition, long offset) {
        try {
            covered[partition] = newest(partition).next();
        } catch (RuntimeException failure) { // states that cannot be read cover nothing
            LOGGER.log(Level.DEBUG, "the states of partition " + partition + " cannot be read", failure);
        }
        return covered[partition] >= offset;
    }

    private Marker newest(int partition) {
        return clients.reading(reader ->
                new LogReader(reader, layout, partition).newestMarker().marker());
    }

    private void report(Set<Integer> found) {
        if (!overdue.containsAll(found) && closed.getCount() > 0) {
            LOGGER.log(
                    Level.ERROR,
                    "the shards {0} of {1} have changes that no states cover after half the time that changes are kept."
                            + " Until an instance writes states, {2}. If that fails, its log says why",
                    new TreeSet<>(found),
                    layout.name(),
                    rules.deletes() ? "the topic grows" : "the brokers may delete these changes");
        }
        overdue = Set.copyOf(found);
    }
}
