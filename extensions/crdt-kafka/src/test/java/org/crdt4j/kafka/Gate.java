// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;

/** A place in the code where a thread stays until a test lets it go on. */
final class Gate implements Runnable {

    /** A thread for each task, since tasks wait at gates. */
    static final Executor THREADS = task -> new Thread(task).start();

    private final CountDownLatch reached = new CountDownLatch(1);
    private final CountDownLatch open = new CountDownLatch(1);

    @Override
    public void run() {
        reached.countDown();
        await(open);
    }

    void awaitArrival() {
        await(reached);
    }

    void open() {
        open.countDown();
    }

    private static void await(CountDownLatch latch) {
        try {
            latch.await();
        } catch (InterruptedException interruption) {
            throw new AssertionError(interruption);
        }
    }
}
