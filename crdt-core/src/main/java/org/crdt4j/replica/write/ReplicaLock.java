// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.write;

import java.util.List;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.LockSupport;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Supplier;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.listen.CallbackQueue;
import org.crdt4j.replica.listen.Callbacks;
import org.jspecify.annotations.Nullable;

/**
 * The lock for all changes of a replica: one at a time, only while the replica is open, and never from inside a query or an update.
 * Callbacks are delivered after the lock is released.
 */
public final class ReplicaLock {

    public final Object lock;
    public final Callbacks calls;
    private final String name;
    private final Journal journal;
    private final Lock closing = new ReentrantLock();

    /* The thread that holds the lock. Written under the lock; read without it, since a thread only checks whether it is itself. */
    private @Nullable Thread inside;

    private boolean busy;
    private boolean closed;

    /* Runs at the end of each change, still under the lock; null unless the replica has a log. */
    private @Nullable Runnable afterChange;

    public ReplicaLock(String name, Journal journal, Callbacks calls) {
        this.name = name;
        this.journal = journal;
        this.calls = calls;
        lock = journal.lock;
    }

    /** Records whether application code is running that may only read. */
    void setBusy(boolean isBusy) {
        busy = isBusy;
    }

    /** Whether a thread that does not already hold the lock can change the replica. */
    public boolean isOpen() {
        synchronized (lock) {
            return !closed && !journal.hasFailed() && !busy;
        }
    }

    /** Whether the calling thread is already inside a change or a query. Needs no lock. */
    public boolean isInside() {
        return inside == Thread.currentThread();
    }

    /** Makes a change of the application, then calls listeners and push sinks. */
    public <R> R changing(Supplier<R> action) {
        return changing(action, false);
    }

    /** Sets what runs at the end of each change, before the lock is released. Callers hold the lock. */
    void afterEachChange(Runnable action) {
        afterChange = action;
    }

    /* Inside an update or a query, the action is refused. Inside another change it is a part of that one, which makes the calls. */
    public <R> R changing(Supplier<R> action, boolean fromPeer) {
        if (isInside()) {
            checkReady();
            return action.get();
        }
        List<CallbackQueue> due = List.of();
        R result;
        boolean hasAppended;
        try {
            synchronized (lock) {
                checkReady();
                try {
                    long appended = journal.appended();
                    result = inside(action);
                    hasAppended = journal.appended() != appended;
                } finally {
                    try {
                        endChange();
                    } finally {
                        due = calls.withNewCalls();
                    }
                }
            }
        } finally {
            for (int index = 0; index < due.size(); index++) {
                due.get(index).deliver(fromPeer);
            }
        }
        journal.force();
        journal.snapshots.afterChange(hasAppended);
        return result;
    }

    private void endChange() {
        if (afterChange != null) {
            inside = Thread.currentThread();
            try {
                afterChange.run();
            } finally {
                inside = null;
            }
        }
    }

    /** Pauses between two portions of long work. A monitor is not fair, so a waiting update would otherwise not get the lock. */
    public static void giveWay() {
        LockSupport.parkNanos(1);
    }

    /** Runs an action that only queues calls, and then makes them. The replica may be closed. */
    public void calling(Runnable action) {
        List<CallbackQueue> due;
        synchronized (lock) {
            action.run();
            due = inside == null ? calls.withNewCalls() : List.of(); // otherwise the change in progress makes them
        }
        due.forEach(queue -> queue.deliver(false));
    }

    /** Runs application code that may only read. */
    public <R> R reading(Supplier<R> query) {
        synchronized (lock) {
            boolean within = busy;
            busy = true;
            try {
                return inside(query);
            } finally {
                busy = within;
            }
        }
    }

    private <R> R inside(Supplier<R> action) {
        Thread before = inside;
        inside = Thread.currentThread();
        try {
            return action.get();
        } finally {
            inside = before;
        }
    }

    /** Refuses further changes, runs an action under the lock, and closes the storage. Returns when that is closed, by any thread. */
    public void close(Runnable last) {
        synchronized (lock) {
            checkNotWithin();
        }
        closing.lock(); // not the monitor: a virtual thread that waits for the disk would pin its carrier
        try {
            synchronized (lock) {
                if (closed) {
                    return;
                }
                closed = true;
                last.run();
            }
            journal.close();
        } finally {
            closing.unlock();
        }
        calls.awaitLeftCalls();
    }

    public void checkReady() {
        if (closed) {
            throw new IllegalStateException("replica '" + name
                    + "' is closed: it can still be read, but to change it or to listen to it, open it again");
        }
        if (journal.hasFailed()) {
            throw journal.refusal("replica '" + name + "'");
        }
        checkNotWithin();
    }

    private void checkNotWithin() {
        if (busy) {
            throw new IllegalStateException("replica '" + name + "' is read-only inside read(...) and update(...):"
                    + " make the calls one after the other, or change several objects together with the handles of"
                    + " update(tx -> ...)");
        }
    }
}
