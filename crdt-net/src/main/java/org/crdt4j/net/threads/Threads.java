// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import java.util.concurrent.ThreadFactory;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Creates the threads of a node. They are no virtual threads: those share their carriers with the application's, and are never preempted, so
 * one that computes can stop the gossip.
 */
public final class Threads {
    private Threads() {}

    /** Returns a factory for daemon threads. */
    public static ThreadFactory platform(String prefix) {
        AtomicLong number = new AtomicLong();
        return task -> {
            Thread thread = new Thread(task, prefix + number.getAndIncrement());
            thread.setDaemon(true);
            return thread;
        };
    }
}
