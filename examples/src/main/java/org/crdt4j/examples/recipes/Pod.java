// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.lang.System.Logger;
import java.time.Duration;
import java.util.Deque;
import java.util.concurrent.ConcurrentLinkedDeque;
import java.util.concurrent.TimeUnit;
import org.crdt4j.net.node.GossipNode;

/**
 * Gives a node timers, and ends the timers, the jobs, the node and the replica in order.
 *
 * <p>If {@link #close} prints that changes are not confirmed, the pod has reached no pod that keeps running. Without a
 * storage, those changes are lost. The last pod of a cluster always prints that.
 */
public final class Pod implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Pod.class.getName());

    private final GossipNode node;
    private final Deque<AutoCloseable> jobs = new ConcurrentLinkedDeque<>();
    private volatile boolean isClosed;

    /** Waits until the node has the data of its cluster, or else closes it and its replica. */
    public Pod(GossipNode node, Duration timeout) throws InterruptedException {
        this.node = node;
        boolean hasData = false;
        try {
            hasData = node.awaitData(timeout);
        } finally {
            if (!hasData) {
                close();
            }
        }
        if (!hasData) {
            throw new IllegalStateException("No peer has sent the data within " + timeout);
        }
    }

    /** Repeats a task on a thread of its own, also after it has thrown. */
    public void every(Duration interval, Runnable task) {
        long nanos = interval.toNanos();
        if (nanos <= 0) {
            throw new IllegalArgumentException("The interval is not positive: " + interval);
        }
        Thread timer = new Thread(() -> repeat(nanos, task), "pod-timer");
        timer.setDaemon(true);
        timer.start();
    }

    /** Returns the job, and closes it before the node ends, so that peers get its last change. */
    public <T extends AutoCloseable> T manage(T job) {
        jobs.push(job);
        return job;
    }

    /** Ends the pod. Call it in the shutdown hook, after the last request. */
    @Override
    public void close() {
        isClosed = true;
        for (AutoCloseable job = jobs.poll(); job != null; job = jobs.poll()) {
            try {
                job.close();
            } catch (Exception failure) {
                LOG.log(Logger.Level.WARNING, "A job could not be closed.", failure);
            }
        }
        node.leave(); // with a storage, call close() instead
        long unconfirmed = node.unconfirmedAtClose();
        if (unconfirmed > 0) { // the log may have ended before a shutdown hook does
            System.err.println("No other pod has confirmed " + unconfirmed + " changes of this one.");
        }
        node.replica().close();
    }

    // A scheduled executor needs heap to repeat a task, so an OutOfMemoryError can end it for good.
    private void repeat(long nanos, Runnable task) {
        while (!isClosed) {
            try {
                TimeUnit.NANOSECONDS.sleep(nanos);
                if (!isClosed) {
                    task.run();
                }
            } catch (Throwable failure) {
                try {
                    LOG.log(Logger.Level.WARNING, "A timer's task has failed, and will run again.", failure);
                } catch (Throwable ignored) {
                    // The log needs heap too.
                }
            }
        }
    }
}
