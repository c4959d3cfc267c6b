// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.cache;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

/** A value of a {@link Cache}. Thread-safe. */
public abstract class Cached {

    private final Cache<?, ?> cache;

    /* The users, and one for the cache itself. At 0 no user is admitted. */
    final AtomicInteger holders = new AtomicInteger(1);

    volatile long usedAt = System.nanoTime();

    /* whether it was used again since the cache last looked for something to unload */
    volatile boolean isWanted;

    @GuardedBy("this")
    private long bytes;

    @GuardedBy("this")
    private boolean isGone;

    /** Creates a value that counts towards the budget of a cache. */
    protected Cached(Cache<?, ?> cache) {
        this.cache = cache;
    }

    /** Whether it must be replaced before the next use. Must be quick, and stay true. */
    protected abstract boolean isStale();

    /** Whether it is stale, but must stay until it is replaced, since the replacement takes over what the log lacks. */
    protected boolean awaitsSuccessor() {
        return false;
    }

    /** Whether it stays although it is idle, until its room is needed. Only called while the value has no user. */
    protected boolean staysWhenIdle() {
        return false;
    }

    /** Called while it has no user, before it is asked whether it is confirmed. May make last changes. */
    protected void beforeUnloading() {}

    /** Whether the log has all its changes. Must not block. Only called while the value has no user. */
    protected abstract boolean isConfirmed();

    /** Returns a future that completes when the log has all its changes. */
    protected abstract Future<?> confirmation();

    /** Called once, after it has left the cache and its last user has released it. Must not run code of the application. */
    protected abstract void close();

    /** Whether the caller is not its only user. Another may be code of the application, which can keep its lock for any time. */
    public final boolean isUsedByOthers() {
        return holders.get() > 2;
    }

    /** Whether any thread is using it now. */
    public final boolean isUsed() {
        return holders.get() > 1;
    }

    /** Sets how much of the budget it takes. */
    public final synchronized void resize(long newBytes) {
        if (!isGone) {
            cache.bytes.addAndGet(newBytes - bytes);
            bytes = newBytes;
        }
    }

    final synchronized long counted() {
        return bytes;
    }

    /** Takes it out of the budget for good. */
    final synchronized void uncount() {
        resize(0);
        isGone = true;
    }

    final boolean tryHold() {
        for (int before = holders.get(); before > 0; before = holders.get()) {
            if (holders.compareAndSet(before, before + 1)) {
                return true;
            }
        }
        return false;
    }

    final void drop() {
        if (holders.decrementAndGet() == 0) {
            close();
        }
    }
}
