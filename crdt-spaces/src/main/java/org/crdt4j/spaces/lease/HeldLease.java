// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import java.time.Duration;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.store.Store;

/** The time in which this process holds one lease. Thread-safe. */
public final class HeldLease {

    public final Store.Lease lease;

    /** Tells it from an earlier lease of the same identity, whose lost changes had the numbers that new ones get. */
    public final int lineage = ThreadLocalRandom.current().nextInt();

    private final Duration duration;
    private volatile boolean isOver;
    private volatile boolean wasNeverShared;
    private volatile Moment renewed;

    /* Both clocks are asked, since the first stops while the machine sleeps, and the second can be set back. */
    public record Moment(long nanos, long millis) {

        public static Moment now() {
            return new Moment(System.nanoTime(), System.currentTimeMillis());
        }

        boolean isWithin(Duration time) {
            return System.nanoTime() - nanos < time.toNanos() && System.currentTimeMillis() - millis < time.toMillis();
        }
    }

    /** Takes a lease. */
    HeldLease(Store store, Duration duration) {
        this.duration = duration;
        renewed = Moment.now();
        lease = store.lease(duration);
    }

    /** Records a commit that was begun at some moment. */
    public void renewed(Moment begun) {
        renewed = begun;
    }

    /**
     * Ends it because the store was restored or replaced. Nobody gets the identity afterwards, but if the lease has expired, somebody may have
     * got it before.
     */
    public void endByRestore() {
        wasNeverShared = renewed.isWithin(duration);
        isOver = true;
    }

    /** Whether it has ended, and no other process has had the identity since it began. */
    public boolean wasNeverShared() {
        return wasNeverShared;
    }

    /** Whether a commit has succeeded that was begun after a time of {@link System#nanoTime}. Until then, the store was not restored. */
    public boolean wasRenewedSince(long nanos) {
        return renewed.nanos - nanos >= 0;
    }

    public boolean isOver() {
        return isOver;
    }

    public void end() {
        isOver = true;
    }

    /** Returns the identity that the holder of a lease has in one generation of a space. All versions must compute it alike. */
    public static ReplicaId identity(long leased, String space, int generation) {
        long id = mix(leased + mix(generation));
        for (int index = 0; index < space.length(); index++) {
            id = mix(id + space.charAt(index));
        }
        return ReplicaId.of(id);
    }

    /* a bijection, so different leases have different identities */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 32)) * 0x9E37_79B9_7F4A_7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
