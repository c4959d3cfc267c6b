// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cached;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.store.Store.Head;
import org.jspecify.annotations.Nullable;

/** A space in memory, under one lease and in one generation: its replica, how far that reflects the log, and what the log lacks. Thread-safe. */
final class Resident extends Cached {

    /* The monitor guards the head and the footprint. It is never held together with the lock of the replica. */

    final Engine engine;
    final String name;
    final Replica replica;
    final Unconfirmed unconfirmed;
    private final Footprint footprint = new Footprint();

    /* null until it is loaded */
    private volatile @Nullable Tenure tenure;

    /* All entries up to here are applied. The tag is 0 while a later one is refused. */
    private volatile Head head = Head.NONE;
    private volatile boolean isBehind;
    private volatile @Nullable LostChangesException lost;

    Resident(Engine engine, String name) {
        super(engine.cache);
        this.engine = engine;
        this.name = name;
        replica = engine.settings.replica(name).open();
        replica.listenerCalls().forPeersBy(engine.threads.listeners);
        unconfirmed = new Unconfirmed(replica, this::changed, engine.threads.receipts);
    }

    /** Reads the space, and continues under the identity of the lease. */
    void load(@Nullable Resident before, Runnable admit) {
        Tenure mine = engine.leases.current(); // first, so that the read has all events of the identity
        Reading reading = new Reading(engine.store, name, 0);
        synchronized (this) {
            head = new Head(reading.head.generation(), 0, 0);
            footprint.add(reading);
            account();
        }
        admit.run();
        tenure = mine;
        replica.onLocalEvent(unconfirmed::take);
        boolean isWhole = apply(reading);
        if (before != null) {
            before.end(before.generation() == generation() ? Reason.FENCED : Reason.DELETED);
        }
        if (!isWhole) {
            return; // the refused entry may have events of the identity, so the replica keeps its random one
        }
        if (before != null && before.generation() == generation()) {
            recover(before);
        }
        ReplicaId identity = Tenure.identity(mine.lease.identity(), name, generation());
        unconfirmed.setStored(identity, replica.version().get(identity));
        replica.succession().resume(identity, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
    }

    /* A restored store may lack changes that it had confirmed. They are written again, unless they are mixed with unconfirmed ones. */
    private void recover(Resident before) {
        VersionVector stored = replica.version();
        if (stored.covers(before.replica.version()) || !before.isConfirmed()) {
            return;
        }
        List<byte[]> missing = new ArrayList<>();
        before.replica.messagesSince(stored).forEachRemaining(missing::add);
        if (before.isConfirmed()) { // a thread may have been in the middle of a change
            merge(missing);
        }
    }

    /** Applies and stores changes of other replicas. */
    void merge(List<byte[]> messages) {
        unconfirmed.add(messages);
        String unused = Replay.apply(replica, messages); // what is refused now is in the log for the next load
        countObjects();
    }

    /** Applies what the log has beyond the head. */
    void take(Reading reading) {
        synchronized (this) {
            if (!isBehind) { // otherwise it is counted already
                footprint.add(reading);
            }
        }
        apply(reading);
    }

    /* The head stops before an entry that is refused, so that entry is read again. */
    private boolean apply(Reading reading) {
        Reading.Refused refused = reading.applyTo(replica);
        replica.trim();
        if (refused != null && !isBehind) {
            engine.monitor.refused(name, refused.reason());
        }
        Head reached = refused == null ? reading.head : new Head(generation(), refused.after(), 0);
        synchronized (this) {
            if (reached.position() >= head.position()) {
                head = reached;
                isBehind = refused != null;
            }
        }
        countObjects();
        snapshotIfDue();
        return refused == null;
    }

    private void countObjects() {
        int objects = replica.stats().objects();
        synchronized (this) {
            footprint.setObjects(objects);
            account();
        }
    }

    private void changed() {
        account();
        engine.writer.request(this);
    }

    /** Records that a batch is the last entry of a log with this head. */
    void stored(Unconfirmed.Batch batch, long bytes, Head after) {
        boolean follows;
        synchronized (this) {
            follows = after.position() == head.position() + 1; // no other process wrote in between
            if (follows) {
                head = after;
                footprint.add(bytes, 1);
            } else if (after.position() > head.position()) {
                footprint.add(bytes, 0);
            }
        }
        unconfirmed.confirm(batch);
        account();
        snapshotIfDue();
        if (!follows) {
            engine.reader.request(name);
        }
    }

    private void snapshotIfDue() {
        boolean isDue;
        synchronized (this) {
            isDue = footprint.takeSnapshotDue();
        }
        if (isDue) {
            engine.snapshots.request(name);
        }
    }

    synchronized Footprint.Mark mark() {
        return footprint.mark();
    }

    /** Records the size of a snapshot that was begun at a mark. */
    void measured(Footprint.Mark begun, long bytes) {
        synchronized (this) {
            footprint.measured(begun, bytes);
        }
        countObjects();
        snapshotIfDue();
    }

    private synchronized void account() {
        resize(footprint.heap(unconfirmed.bytes()));
    }

    Head head() {
        return head;
    }

    int generation() {
        return head.generation();
    }

    /** Whether the log has an entry that the replica refuses. */
    boolean isBehind() {
        return isBehind;
    }

    Tenure tenure() {
        return Objects.requireNonNull(tenure);
    }

    /** Ends its writing for good, and fails the futures of unconfirmed changes. Only the first reason counts. */
    LostChangesException end(Reason reason) {
        LostChangesException first;
        synchronized (this) {
            first = lost == null ? new LostChangesException(name, reason, replica) : lost;
            lost = first;
        }
        unconfirmed.fail(first);
        return first;
    }

    @Override
    protected boolean isStale() {
        Tenure mine = tenure;
        return lost != null || (mine != null && mine.isOver());
    }

    @Override
    protected boolean isConfirmed() {
        return unconfirmed.isConfirmed();
    }

    @Override
    protected CompletableFuture<Void> confirmation() {
        return unconfirmed.confirmation();
    }

    @Override
    protected void close() {
        boolean hasLoss = (isStale() && !isConfirmed()) || !unconfirmed.isEmpty();
        replica.close();
        if (hasLoss) {
            engine.monitor.lost(end(Reason.FENCED));
        }
    }
}
