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
        return task -> daemon(task, prefix + number.getAndIncrement());
    }

    /** Returns a factory for daemon threads that all have one name. */
    public static ThreadFactory named(String name) {
        return task -> daemon(task, name);
    }

    private static Thread daemon(Runnable task, String name) {
        Thread thread = new Thread(task, name);
        thread.setDaemon(true);
        return thread;
    }
}
