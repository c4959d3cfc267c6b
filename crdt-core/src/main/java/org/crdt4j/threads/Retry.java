// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.threads;

import org.jspecify.annotations.Nullable;

/**
 * A short step that must not get lost, such as handing a task to a pool. If it lacks heap or a thread, the {@link Timer} repeats it until it
 * succeeds. Create it beforehand: running it needs no heap beyond that of the step. The step must not block. Thread-safe.
 */
public final class Retry implements Runnable {

    static {
        Timer.prepare();
    }

    private final Runnable step;

    /* The timer links the waiting retries through these fields, under its monitor. */
    @Nullable
    Retry next;

    boolean isWaiting;

    /** Creates a retry. Several threads may be within the step at once, and several failed runs may lead to one repetition. */
    public Retry(Runnable step) {
        this.step = step;
    }

    /** Takes the step now, and throws only what no shortage has caused. */
    @Override
    public void run() {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            Shortage.rethrowOthers(failure);
            later();
        }
    }

    /** Leaves the step to the timer, which takes it within a moment. */
    public void later() {
        Timer.SHARED.retry(this);
    }
}
