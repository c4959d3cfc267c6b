// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.endpoint;

import static org.crdt4j.threads.Shortage.isCauseOf;

import java.time.Duration;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Workers;

/**
 * A step of closing that a lack of heap must not leave half done. A connection that counts as closed drops what its browser sends, so that
 * browser has to learn of it. Create this beforehand; running it needs no heap beyond that of the step. Thread-safe.
 */
final class Cleanup implements Runnable {

    private final Runnable step;
    private final Retry onAnotherThread;

    /** Creates a cleanup whose step may be repeated after any part of it. */
    Cleanup(Runnable step) {
        this.step = step;
        onAnotherThread = new Retry(() -> Workers.shared().after("closing an editor", Duration.ZERO, step));
    }

    /** Takes the step now. If it lacks heap, another thread repeats it until it succeeds. */
    @Override
    public void run() {
        try {
            step.run();
        } catch (RuntimeException | Error failure) {
            if (!isCauseOf(failure)) {
                throw failure;
            }
            later();
        }
    }

    /** Leaves the step to another thread. */
    void later() {
        onAnotherThread.later();
    }
}
