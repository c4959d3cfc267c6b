// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.crdt4j.threads.ThreadFailure;

/**
 * Has the shards loaded again in which an error has interrupted a merge, as soon as that loses no change. Until then they stay in use, but no
 * states are written of them. Not thread-safe.
 */
final class Reloads {

    /* The users of a shard wait during an attempt, so attempts that fail are rare. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);
    private static final long DRAIN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /* A busy shard has no user only for moments. */
    private static final int LOOKS = 100;
    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final int ATTEMPTS_BEFORE_REPORT = 12;

    private final Shards shards;
    private final Contact contact;
    private final ThreadFailure failure;
    private long attemptAt = System.nanoTime();

    Reloads(Shards shards, Contact contact, ThreadFailure failure) {
        this.shards = shards;
        this.contact = contact;
        this.failure = failure;
    }

    /** Makes such shards stale. It does nothing in an outage, in which they could not be loaded. */
    void run() {
        if (System.nanoTime() - attemptAt < 0 || contact.isUnreachable()) {
            return;
        }
        for (Shard shard : shards.all()) {
            Error interruption = shard.inbox.interruption();
            if (interruption != null && !shard.isStale() && !retire(shard)) {
                attemptAt = System.nanoTime() + PAUSE_NANOS;
                if (++shard.failedRetirements == ATTEMPTS_BEFORE_REPORT) {
                    failure.report(
                            "a merge in shard " + shard.partition + ", which is too busy to be loaded again,",
                            interruption);
                }
            }
        }
    }

    private static boolean retire(Shard shard) {
        for (int look = 0; look < LOOKS; look++) {
            if (shard.retireIfUnused(DRAIN_NANOS)) {
                return shard.isStale();
            }
            LockSupport.parkNanos(LOOK_NANOS);
        }
        return false;
    }
}
