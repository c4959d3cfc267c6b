// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import java.time.Duration;

/** Lets a test take the place of the timer. */
public final class ScheduledTasks {

    private ScheduledTasks() {}

    /** Runs the tasks of a pool that are not due within a time, on the calling thread. */
    public static void runThoseDueAfter(Duration time, Workers pool) {
        for (Scheduled task : pool.scheduled()) {
            if (task.dueAt - System.nanoTime() > time.toNanos()) {
                Timer.SHARED.remove(task);
                task.runRound();
            }
        }
    }
}
