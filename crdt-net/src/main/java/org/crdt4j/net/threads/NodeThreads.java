// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.threads;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.function.Consumer;

/** Starts threads of the factory of a node for its pools, and keeps them so that closing can wait for them. Thread-safe. */
public final class NodeThreads implements Consumer<Runnable> {
    private final ThreadFactory factory;
    private final List<Thread> threads = new ArrayList<>();

    public NodeThreads(ThreadFactory factory) {
        this.factory = factory;
    }

    /** Runs a task on a new thread, or throws. */
    @Override
    public void accept(Runnable task) {
        Thread thread = factory.newThread(task);
        synchronized (threads) {
            threads.removeIf(earlier -> !earlier.isAlive());
            threads.add(thread);
            thread.start();
        }
    }

    /** Returns the threads, some of which may have ended. */
    public List<Thread> all() {
        synchronized (threads) {
            return List.copyOf(threads);
        }
    }
}
