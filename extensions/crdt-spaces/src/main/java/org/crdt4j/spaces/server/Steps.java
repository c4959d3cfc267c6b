// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.Deque;
import java.util.LinkedList;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.threads.Retry;
import org.crdt4j.threads.Shortage;
import org.crdt4j.threads.Workers;
import org.jspecify.annotations.Nullable;

/**
 * Runs the steps of the requests of one session, one at a time, so that a connection takes one worker. The application can keep the lock of a
 * space for any time. A step that seems to wait for that is left behind with its thread, and the next one begins. Thread-safe.
 */
final class Steps {

    private record Step(String space, Runnable task) {}

    private record Running(String space, long since, Runnable exemption) {}

    private final Hub hub;
    private final Retry askForWorker;

    @GuardedBy("this")
    @SuppressWarnings("JdkObsolete") // an ArrayDeque that lacks the heap to grow loses its elements
    private final Deque<Step> waiting = new LinkedList<>();

    /* whether a step is running, or a worker has been asked for */
    @GuardedBy("this")
    private boolean isActive;

    private final AtomicReference<@Nullable Running> running = new AtomicReference<>();

    Steps(Hub hub) {
        this.hub = hub;
        askForWorker = new Retry(() -> hub.spaces.threads().connections.execute(this::runNext));
    }

    void add(String space, Runnable task) {
        synchronized (this) {
            waiting.add(new Step(space, task));
            if (isActive) {
                return;
            }
            isActive = true;
        }
        askForWorker.run();
    }

    private void runNext() {
        Step step;
        Running own;
        try {
            synchronized (this) {
                own = new Running(waiting.element().space, hub.now(), Workers.exemptionOfCurrentTask());
                step = waiting.remove();
            }
        } catch (Error failure) {
            Shortage.rethrowOthers(failure);
            askForWorker.later();
            return;
        }
        running.set(own);
        try {
            step.task.run();
        } finally {
            goOnAfter(own);
        }
    }

    private void goOnAfter(Running step) {
        if (!running.compareAndSet(step, null)) {
            return;
        }
        synchronized (this) {
            isActive = !waiting.isEmpty();
            if (!isActive) {
                return;
            }
        }
        askForWorker.run();
    }

    /** Leaves the running step behind if it has taken a whole tick, and another thread is using its space. */
    void tick(long now) {
        Running step = running.get();
        if (step != null && now > step.since + 1) {
            LoadedSpace loaded = hub.spaces.peek(step.space);
            if (loaded != null && loaded.isUsedByOthers()) {
                step.exemption.run();
                goOnAfter(step);
            }
        }
    }
}
