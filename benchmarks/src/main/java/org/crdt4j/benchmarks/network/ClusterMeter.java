// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.network;

import java.io.IOException;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntConsumer;
import org.HdrHistogram.Histogram;
import org.jspecify.annotations.Nullable;

/** Measures the traffic of an idle cluster, the time until a change has reached all nodes, and the bytes sent for it. */
final class ClusterMeter {

    private static final long BETWEEN_CHANGES_NANOS = TimeUnit.MILLISECONDS.toNanos(20);
    private static final long TIMEOUT_SECONDS = 30;

    /**
     * The extent of the measurement.
     *
     * @param warmUp the number of changes that are made first, without pauses, so that the JVM compiles the code
     * @param changes the number of measured changes, after a fifth as many at the same rate
     * @param quietSeconds the time until the cluster counts as idle
     * @param idleSeconds the time for which idle traffic is measured
     */
    record Extent(int warmUp, int changes, int quietSeconds, int idleSeconds) {}

    /** A change in transit, and the nodes that have received it. */
    private static final class Change {
        private final int writer;
        private final boolean[] heard;
        private final CountDownLatch missing;
        private long everywhereAt;

        Change(int nodes, int writer) {
            this.writer = writer;
            heard = new boolean[nodes];
            missing = new CountDownLatch(nodes - 1);
        }

        synchronized void heard(int node) {
            if (node != writer && !heard[node]) {
                heard[node] = true;
                everywhereAt = System.nanoTime();
                missing.countDown();
            }
        }

        /** Waits until all nodes have received it, and returns the time of the last arrival. */
        long awaitEverywhere() throws IOException {
            try {
                if (!missing.await(TIMEOUT_SECONDS, TimeUnit.SECONDS)) {
                    throw new IOException("a change has not reached all nodes after " + TIMEOUT_SECONDS + " s");
                }
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
                throw new IOException("interrupted", e);
            }
            synchronized (this) {
                return everywhereAt;
            }
        }
    }

    private final int nodes;
    private final Histogram times = new Histogram(TimeUnit.MINUTES.toNanos(1), 3);
    private final AtomicReference<@Nullable Change> current = new AtomicReference<>();
    private double idleBytes;
    private double changeBytes;

    /**
     * Measures a cluster, from its start to its end.
     *
     * @param nodes the number of nodes
     * @param extent the extent of the measurement
     */
    ClusterMeter(Cluster.Maker maker, int nodes, Extent extent) throws IOException {
        this.nodes = nodes;
        IntConsumer hear = node -> {
            Change change = current.get();
            if (change != null) {
                change.heard(node);
            }
        };
        try (Cluster cluster = maker.start(nodes, hear)) {
            change(cluster, extent.warmUp(), 0);
            change(cluster, extent.changes() / 5, BETWEEN_CHANGES_NANOS);
            times.reset();
            long before = cluster.bytesSent();
            long start = System.nanoTime();
            change(cluster, extent.changes(), BETWEEN_CHANGES_NANOS);
            double spent = cluster.bytesSent() - before;
            double seconds = (System.nanoTime() - start) / 1e9;
            Clock.awaitTime(System.nanoTime() + TimeUnit.SECONDS.toNanos(extent.quietSeconds()));
            before = cluster.bytesSent();
            Clock.awaitTime(System.nanoTime() + TimeUnit.SECONDS.toNanos(extent.idleSeconds()));
            double idleASecond = (double) (cluster.bytesSent() - before) / extent.idleSeconds();
            idleBytes = idleASecond / nodes;
            changeBytes = (spent - idleASecond * seconds) / extent.changes();
        }
    }

    /** Makes changes at a fixed rate, at each node in turn; a delay also counts for the changes after it. */
    private void change(Cluster cluster, int changes, long betweenNanos) throws IOException {
        long start = System.nanoTime();
        for (int i = 0; i < changes; i++) {
            long due = start + i * betweenNanos;
            Change change = new Change(nodes, i % nodes);
            Clock.awaitTime(due);
            current.set(change);
            cluster.put(change.writer, String.valueOf(i));
            times.recordValue(change.awaitEverywhere() - due);
        }
    }

    /** Returns the bytes per second that a node sends while nothing changes. */
    long idleBytes() {
        return Math.round(idleBytes);
    }

    /** Returns the bytes that all nodes send for a change, without idle traffic, per receiver. */
    long bytesAReceiver() {
        return Math.round(changeBytes / (nodes - 1));
    }

    /** Returns the time in nanoseconds within which the given percentage of changes reached all nodes. */
    long percentile(double percent) {
        return times.getValueAtPercentile(percent);
    }
}
