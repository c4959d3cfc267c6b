// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.jobs;

import org.crdt4j.testing.Await;

/** A place in a job at which a test can hold the tasks, which run in its process. */
final class Pause {

    private volatile boolean isOn;
    private volatile boolean isReached;

    void begin() {
        isReached = false;
        isOn = true;
    }

    /** Is called by a task, and returns when no pause is on. */
    void pass() {
        if (isOn) {
            isReached = true;
            Await.until("the pause ends", () -> !isOn);
        }
    }

    void awaitATask() {
        Await.until("a task has reached the pause", () -> isReached);
    }

    void end() {
        isOn = false;
    }
}
