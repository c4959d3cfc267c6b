// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.LocalEvent;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cached;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.store.Store.Head;
import org.jspecify.annotations.Nullable;

/** A space in memory, under one lease and in one generation: its replica, how far that reflects the log, and what the log lacks. Thread-safe. */
final class Resident extends Cached {

    /**
     * A client is deleting the space from its device.
     *
     * @param isReported whether the application hears of a loss
     * @param hasLoss whether changes that the device has stored are lost
     * @param deleted runs before anybody can see the space empty; may be repeated
     */
    record Dropping(Reason reason, boolean isReported, boolean hasLoss, Runnable deleted) {}

    /* The monitor guards the head, the footprint and the tail. It is never held together with the lock of the replica. */

    final Engine engine;
    final String name;
    final Replica replica;
    final Unconfirmed unconfirmed;
    private final Footprint footprint = new Footprint();
    private final Tail tail = new Tail();
    private volatile boolean hasDoubled;

    /* Two readers at once would mix the pieces of a large change. */
    private final ReentrantLock applying = new ReentrantLock();

    /* null until it is loaded */
    private volatile @Nullable Tenure tenure;

    /* All entries up to here are applied. The tag is 0 while a later one is refused. */
    private volatile Head head = Head.NONE;
    private volatile long readAt;
    private volatile boolean isBehind;
    private volatile boolean isSucceeded;
    private volatile @Nullable LostChangesException lost;
    volatile @Nullable Dropping dropping;

    /** Whether the store is known to have the mark of a space with clients. */
    volatile boolean hasClients;

    Resident(Engine engine, String name) {
        super(engine.cache);
        this.engine = engine;
        this.name = name;
        replica = engine.replica(name).open();
        replica.listenerCalls().forPeersBy(engine.threads.listeners);
        unconfirmed = new Unconfirmed(replica, () -> engine.writer.request(this), engine.threads.receipts);
    }

    /** Reads the space, and continues under the identity of the lease. */
    void load(@Nullable Resident before, Runnable admit) {
        Tenure mine = engine.leases.current(); // first, so that the read has all events of the identity
        Reading reading = new Reading(engine.store, name, 0);
        readAt = System.nanoTime();
        synchronized (this) {
            head = new Head(reading.head.generation(), 0, 0);
            tail.add(reading);
            footprint.expect(reading.snapshotBytes + reading.changeBytes);
            account();
        }
        admit.run();
        tenure = mine;
        ReplicaLog.of(replica).setLineage(mine.lineage + generation());
        replica.onLocalEvent(this::take);
        boolean isWhole = apply(reading);
        if (isMemoryShort() || !guess(reading)) {
            measure();
        }
        admit.run();
        if (before != null) {
            succeed(before, isWhole);
        }
        if (isWhole) { // a refused entry may have events of the identity, so the replica then keeps its random one
            ReplicaId identity = engine.identity(mine, name, generation());
            unconfirmed.setStored(identity, replica.version().get(identity));
            replica.succession().resume(identity, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
        }
        expire();
    }

    /** Removes what has expired, and records the age of the last changes. Not while changes may be missing, as on a client: they may have renewed it. */
    void expire() {
        if (!isBehind && !isStale() && engine.remote == null) {
            replica.expire();
        }
    }

    private void succeed(Resident before, boolean isWhole) {
        boolean isSameSpace = before.generation() == generation();
        boolean takesAll = before.awaitsSuccessor();
        if (isSameSpace && isWhole && (takesAll || before.isConfirmed())) {
            recover(before, takesAll);
        }
        before.isSucceeded = true;
        if (!takesAll || !before.unconfirmed.isEmpty()) {
            before.end(generation() > before.generation() ? Reason.DELETED : Reason.FENCED);
        }
    }

    /* A restored store may lack changes that it had confirmed, so they are written again. Unconfirmed ones go with them only if no other
     * process can have used their numbers. */
    private void recover(Resident before, boolean takesAll) {
        Unconfirmed.Batch open = before.unconfirmed.batch();
        VersionVector stored = replica.version();
        if (!stored.covers(before.replica.version())) {
            List<byte[]> missing = before.replica.deltasSince(stored);
            if (!takesAll && !before.isConfirmed()) {
                return; // a thread was in the middle of a change
            }
            merge(missing, ReplicaLog.of(replica)::replayOne);
        }
        if (takesAll && open != null) {
            before.unconfirmed.handOver(open, confirmation());
        }
    }

    /**
     * Whether its lease has ended, but its unconfirmed changes can still be stored by the resident that replaces it. Not if it may have been
     * read after the restore: they may then have the numbers of lost events, which clients and other processes still have.
     */
    @Override
    protected boolean awaitsSuccessor() {
        return lost == null && !isSucceeded && tenure().wasNeverShared() && tenure().wasRenewedSince(readAt);
    }

    /** Whether it has been replaced and has no change left. Its futures then wait for the commit of its successor. */
    boolean isHandedOver() {
        return isSucceeded && unconfirmed.isEmpty();
    }

    /** Applies and stores changes of other replicas. */
    void merge(List<byte[]> messages, Function<byte[], Reaction> receiver) {
        unconfirmed.add(null, messages);
        for (byte[] message : messages) {
            String unused = Replay.apply(receiver, message); // what is refused now is in the log for the next load
        }
        measure();
    }

    /** Applies and stores what the server of a client has sent. Returns why some of it was not applied, or null. */
    @Nullable
    String receive(String author, List<byte[]> messages) {
        unconfirmed.add(author, messages);
        grow(Replay.size(messages));
        return Replay.apply(replica, messages);
    }

    /** Applies and stores the upload of a client, or throws and changes nothing. */
    void accept(String author, byte[] upload, Predicate<ReplicaId> mayWrite) {
        grow(Replay.size(ReplicaLog.of(replica)
                .receiveWhole(List.of(upload), mayWrite, accepted -> unconfirmed.add(author, accepted))));
    }

    /** Applies what the log has beyond the head. */
    void take(Reading reading) {
        synchronized (this) {
            if (!isBehind) { // otherwise it is counted already
                tail.add(reading);
            }
            grow(reading.snapshotBytes + reading.changeBytes);
        }
        applying.lock();
        try {
            apply(reading);
        } finally {
            applying.unlock();
        }
    }

    /* The head stops before an entry that is refused, so that entry is read again. */
    private boolean apply(Reading reading) {
        Reading.Refused refused = reading.applyTo(replica);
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
        replica.trim();
        snapshotIfDue();
        return refused == null;
    }

    private void take(LocalEvent event) {
        unconfirmed.take(event);
        /* a change that is too large for a message has been folded */
        grow(event.isWhole() ? Replay.size(List.of(event.message())) : unconfirmed.bytes());
        if (engine.remote != null) {
            engine.remote.client.edited(name);
        }
    }

    private synchronized void grow(long messageBytes) {
        footprint.add(messageBytes);
        hasDoubled = footprint.hasDoubled();
        account();
    }

    /** Must follow each use, outside the lock of the replica. */
    void settle() {
        unconfirmed.catchUp();
        if (hasDoubled && (isMemoryShort() || isLoose())) {
            measure();
        }
    }

    private boolean isMemoryShort() {
        return engine.cache.bytes() > engine.settings.memory() / 2;
    }

    /* the upkeep measures it later */
    private synchronized boolean guess(Reading reading) {
        boolean isSmall = footprint.guess(reading.snapshotBytes + reading.changeBytes);
        grow(0);
        return isSmall;
    }

    private synchronized boolean isLoose() {
        return footprint.isLoose();
    }

    /** Tightens the bound of the heap if that is worth the time. */
    void measureIfGrown() {
        if (hasDoubled) {
            measure();
        }
    }

    private void measure() {
        long growth;
        synchronized (this) {
            growth = footprint.growth();
            hasDoubled = false;
        }
        long bytes = ReplicaLog.of(replica).heap();
        synchronized (this) {
            footprint.measured(bytes, growth);
            hasDoubled = footprint.hasDoubled();
            account();
        }
    }

    /** Records that a batch is the end of a log with this head. */
    void stored(Unconfirmed.Batch batch, long bytes, Head after) {
        boolean follows;
        synchronized (this) {
            follows = after.position() == head.position() + batch.runs().size(); // no other process wrote in between
            if (follows) {
                head = after;
                tail.addRows(batch.runs().size(), bytes);
            }
        }
        snapshotIfDue(); // first, since closing waits only for the snapshots that are due by the last confirmation
        unconfirmed.confirm(batch);
        account();
        if (!follows) {
            engine.reader.request(name);
        }
    }

    private void snapshotIfDue() {
        boolean isDue;
        synchronized (this) {
            isDue = tail.takeDue();
        }
        if (isDue) {
            engine.snapshots.request(name);
        }
    }

    synchronized long tail() {
        return tail.weight();
    }

    /** Records a snapshot that was begun when the tail of the log had some weight. */
    void snapshotMade(long tailBefore, long bytes) {
        synchronized (this) {
            tail.replaced(tailBefore, bytes);
        }
        snapshotIfDue();
    }

    private synchronized void account() {
        resize(heap());
    }

    /** Returns an upper bound for its heap. */
    synchronized long heap() {
        return footprint.heap(unconfirmed.bytes());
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

    boolean isDeleted() {
        LostChangesException loss = lost;
        return loss != null && loss.reason() == Reason.DELETED;
    }

    Tenure tenure() {
        return Objects.requireNonNull(tenure);
    }

    /** Ends its writing for good, and fails the futures of unconfirmed changes. Only the first reason counts. */
    LostChangesException end(Reason reason) {
        Dropping drop = dropping;
        if (drop != null && reason == Reason.DELETED) {
            drop.deleted.run(); // a reader or the writer may notice it before the client's call of the store returns
        }
        LostChangesException first;
        synchronized (this) {
            first = lost == null ? new LostChangesException(name, drop == null ? reason : drop.reason, replica) : lost;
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
    protected void beforeUnloading() {
        expire();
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
        Dropping drop = dropping;
        if (drop == null ? hasLoss : drop.isReported && (hasLoss || drop.hasLoss)) {
            engine.monitor.lost(end(Reason.FENCED));
        }
    }
}
