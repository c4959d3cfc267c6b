// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** One lease of this process, with the time of its last renewal and the spaces that were last written under it. Thread-safe. */
public final class HeldLease {

    private static final int REMEMBERED_SPACES = 4_096;

    public final Store.Lease lease;

    private volatile int lineage = newLineage();

    /* in the order of their use */
    @GuardedBy("this")
    private final Map<String, Store.Head> written = new LinkedHashMap<>(16, 0.75f, true);

    private final Duration duration;
    private final long holderNumber = ThreadLocalRandom.current().nextLong();
    private volatile boolean isAnnounced;
    private volatile boolean isOver;
    private volatile boolean wasNeverShared;
    private volatile boolean mayHaveLostCommits;
    private volatile Moment renewed;

    /** A time by two clocks, because {@code nanoTime} stops while the machine sleeps and the wall clock can be set back. */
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
        try {
            Holder.removePredecessor(store, lease);
        } catch (RuntimeException failure) {
            Leases.release(lease);
            throw failure;
        }
    }

    /** Returns the name by which other processes can ask whether this lease can still commit. The first call stores it. */
    public Holder announce(Store store) {
        Holder holder = new Holder(lease.identity(), holderNumber);
        if (!isAnnounced) {
            holder.announce(store, lease);
            isAnnounced = true;
        }
        return holder;
    }

    /**
     * Returns a positive number that tells this holder from the other holders of the same identity. Their lost events had the numbers that
     * new ones get.
     */
    public int lineage() {
        return lineage;
    }

    /** Returns a lineage for a new holder. */
    public static int newLineage() {
        return ThreadLocalRandom.current().nextInt(1, Integer.MAX_VALUE);
    }

    /** Records the head of a log after a commit with events of this lease. */
    public synchronized void wrote(String space, Store.Head head) {
        written.put(space, head);
        if (written.size() > REMEMBERED_SPACES) {
            written.remove(written.keySet().iterator().next());
        }
    }

    /** Returns the head after the last events of this lease in a space, or null if it is unknown. A read that has it has all of them. */
    public synchronized Store.@Nullable Head lastWritten(String space) {
        return written.get(space);
    }

    /** Records that events of a space were dropped while the lease goes on, so that their numbers will be used again. */
    public synchronized void droppedEvents(String space) {
        written.remove(space);
        lineage = newLineage();
    }

    /** Whether the lease cannot have expired, so that no other process can have taken the identity. */
    public boolean isUnexpired() {
        return renewed.isWithin(duration);
    }

    /** Records a commit that was begun at some moment. */
    public void renewed(Moment begun) {
        renewed = begun;
    }

    /**
     * Ends it because the store was restored or replaced. No process gets the identity afterwards, but if the lease has expired, another process
     * may have taken it before.
     */
    public void endByRestore() {
        wasNeverShared = isUnexpired();
        endByLostCommits();
    }

    /** Ends it because the store may lack commits that it had confirmed. */
    public void endByLostCommits() {
        mayHaveLostCommits = true;
        isOver = true;
    }

    public boolean mayHaveLostCommits() {
        return mayHaveLostCommits;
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
