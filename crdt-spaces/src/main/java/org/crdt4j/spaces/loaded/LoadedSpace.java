// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.LocalEvent;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Cached;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.log.LogTail;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.threads.Threads;
import org.jspecify.annotations.Nullable;

/** A space in memory, under one lease and in one generation: its replica, how far that reflects the log, and what the log lacks. Thread-safe. */
public final class LoadedSpace extends Cached {

    /**
     * A client is deleting the space from its device.
     *
     * @param isReported whether the application hears of a loss
     * @param hasLoss whether changes that the device has stored are lost
     * @param deleted runs before anybody can see the space empty; may be repeated
     */
    public record Dropping(Reason reason, boolean isReported, boolean hasLoss, Runnable deleted) {}

    /** The author of what has come from the server, in the log of a device. */
    private static final String SERVER = "server";

    /* The monitor guards the head, the footprint and the tail. It is never held together with the lock of the replica. */

    private final Settings settings;
    private final Cache<String, LoadedSpace> cache;
    private final Diagnostics diagnostics;
    private final Wiring wiring;
    private final String name;
    private final Replica replica;
    public final Unconfirmed unconfirmed;
    private final Footprint footprint = new Footprint();
    private final LogTail tail = new LogTail();
    private volatile boolean hasDoubled;

    /* Two readers at once would mix the pieces of a large change. */
    private final ReentrantLock applying = new ReentrantLock();

    /* null until it is loaded */
    private volatile @Nullable HeldLease held;

    /* All entries up to here are applied. The tag is 0 while a later one is refused. */
    private volatile Head head = Head.NONE;
    private volatile long readAt;
    private volatile boolean isBehind;
    private volatile boolean isSucceeded;
    private volatile @Nullable LostChangesException lost;
    public volatile @Nullable Dropping dropping;

    /** Whether the store is known to have the mark of a space with clients. */
    public volatile boolean hasClients;

    /** Creates an empty space. {@code changed} is called whenever it has a new change for the store. */
    LoadedSpace(
            String name,
            Settings settings,
            Cache<String, LoadedSpace> cache,
            Threads threads,
            Diagnostics diagnostics,
            Wiring wiring,
            Consumer<LoadedSpace> changed) {
        super(cache);
        this.name = name;
        this.settings = settings;
        this.cache = cache;
        this.diagnostics = diagnostics;
        this.wiring = wiring;
        replica = wiring.replica(name).open();
        replica.listenerCalls().forPeersBy(threads.callbacks);
        unconfirmed = new Unconfirmed(replica, () -> changed.accept(this), threads.callbacks);
    }

    /** Whether the calling thread is inside an update or a query of the replica. */
    boolean isLockedHere() {
        return wiring.isLockedHere(replica);
    }

    /** Whether this is the space of a name in a cache. */
    boolean is(Cache<String, LoadedSpace> otherCache, String space) {
        return cache == otherCache && name.equals(space);
    }

    public String name() {
        return name;
    }

    public Replica replica() {
        return replica;
    }

    /** Reads the space, and continues under the identity of the lease. */
    void load(HeldLease mine, LogRead reading, @Nullable LoadedSpace before, Runnable admit) {
        readAt = System.nanoTime();
        synchronized (this) {
            head = new Head(reading.head.generation(), 0, 0);
            tail.add(reading);
            footprint.expect(reading.snapshotBytes + reading.changeBytes);
            account();
        }
        admit.run();
        held = mine;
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
            ReplicaId identity = wiring.identity(name, HeldLease.identity(mine.lease.identity(), name, generation()));
            unconfirmed.setStored(identity, replica.version().get(identity));
            replica.succession().resume(identity, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE));
        }
        expire();
    }

    /** Removes what has expired, and records the age of the last changes. Not while changes may be missing, as on a client: they may have renewed it. */
    public void expire() {
        if (!isBehind && !isStale() && !settings.isClient()) {
            replica.expire();
        }
    }

    private void succeed(LoadedSpace before, boolean isWhole) {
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
    private void recover(LoadedSpace before, boolean takesAll) {
        Unconfirmed.Batch open = before.unconfirmed.batch();
        VersionVector stored = replica.version();
        if (!stored.covers(before.replica().version())) {
            List<byte[]> missing = before.replica().deltasSince(stored);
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
     * Whether its lease has ended, but its unconfirmed changes can still be stored by the loaded that replaces it. Not if it may have been
     * read after the restore: they may then have the numbers of lost events, which clients and other processes still have.
     */
    @Override
    protected boolean awaitsSuccessor() {
        return lost == null && !isSucceeded && lease().wasNeverShared() && lease().wasRenewedSince(readAt);
    }

    /** Whether it has been replaced and has no change left. Its futures then wait for the commit of its successor. */
    boolean isHandedOver() {
        return isSucceeded && unconfirmed.isEmpty();
    }

    /** Applies and stores changes of other replicas. */
    public void merge(List<byte[]> messages, Function<byte[], Reaction> receiver) {
        unconfirmed.add(null, messages);
        for (byte[] message : messages) {
            String unused = Replay.apply(receiver, message); // what is refused now is in the log for the next load
        }
        measure();
    }

    /** Applies and stores what the server of a client has sent. Returns why some of it was not applied, or null. */
    public @Nullable String receive(List<byte[]> messages) {
        unconfirmed.add(SERVER, messages);
        grow(Replay.size(messages));
        return Replay.apply(replica, messages);
    }

    /** Applies and stores the upload of a client, or throws and changes nothing. */
    public void accept(String author, byte[] upload, Predicate<ReplicaId> mayWrite) {
        grow(Replay.size(ReplicaLog.of(replica)
                .receiveWhole(List.of(upload), mayWrite, accepted -> unconfirmed.add(author, accepted))));
    }

    /** Applies what the log has beyond the head. */
    void take(LogRead reading) {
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
    private boolean apply(LogRead reading) {
        LogRead.Refused refused = reading.applyTo(replica);
        if (refused != null && !isBehind) {
            diagnostics.refused(name, refused.reason());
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
        wiring.edited(name);
    }

    private synchronized void grow(long messageBytes) {
        footprint.add(messageBytes);
        hasDoubled = footprint.hasDoubled();
        account();
    }

    /** Must follow each use, outside the lock of the replica. */
    public void settle() {
        unconfirmed.catchUp();
        if (hasDoubled && (isMemoryShort() || isLoose())) {
            measure();
        }
    }

    private boolean isMemoryShort() {
        return cache.bytes() > settings.memory() / 2;
    }

    /* the upkeep measures it later */
    private synchronized boolean guess(LogRead reading) {
        boolean isSmall = footprint.guess(reading.snapshotBytes + reading.changeBytes);
        grow(0);
        return isSmall;
    }

    private synchronized boolean isLoose() {
        return footprint.isLoose();
    }

    /** Tightens the bound of the heap if that is worth the time. */
    public void measureIfGrown() {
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

    /** Records that a batch is the end of a log with this head. Returns false if other processes wrote entries before it that are not applied. */
    boolean stored(Unconfirmed.Batch batch, long bytes, Head after) {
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
        return follows;
    }

    private void snapshotIfDue() {
        boolean isDue;
        synchronized (this) {
            isDue = tail.takeDue();
        }
        if (isDue) {
            wiring.snapshotIsDue(name);
        }
    }

    public synchronized long tail() {
        return tail.weight();
    }

    /** Records a snapshot that was begun when the tail of the log had some weight. */
    public void snapshotMade(long tailBefore, long bytes) {
        synchronized (this) {
            tail.replaced(tailBefore, bytes);
        }
        snapshotIfDue();
    }

    private synchronized void account() {
        resize(heap());
    }

    /** Returns an upper bound for its heap, which is measured first if it has grown much. */
    public long heapBytes() {
        measureIfGrown();
        return heap();
    }

    /** Returns the size of the changes that the store lacks. */
    public long unconfirmedBytes() {
        return unconfirmed.bytes();
    }

    /** Returns an upper bound for its heap. */
    public synchronized long heap() {
        return footprint.heap(unconfirmed.bytes());
    }

    public Head head() {
        return head;
    }

    public int generation() {
        return head.generation();
    }

    /** Whether the log has an entry that the replica refuses. */
    public boolean isBehind() {
        return isBehind;
    }

    public boolean isDeleted() {
        LostChangesException loss = lost;
        return loss != null && loss.reason() == Reason.DELETED;
    }

    HeldLease lease() {
        return Objects.requireNonNull(held);
    }

    /** Ends its writing for good, and fails the futures of unconfirmed changes. Only the first reason counts. */
    public LostChangesException end(Reason reason) {
        Dropping drop = dropping;
        if (drop != null && reason == Reason.DELETED) {
            drop.deleted.run(); // a reader or the writer may notice it before the client's call of the store returns
        }
        LostChangesException first;
        synchronized (this) {
            first = lost == null ? wiring.loss(name, drop == null ? reason : drop.reason, replica) : lost;
            lost = first;
        }
        unconfirmed.fail(first);
        return first;
    }

    @Override
    public boolean isStale() {
        HeldLease mine = held;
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
    public CompletableFuture<Void> confirmation() {
        return unconfirmed.confirmation();
    }

    @Override
    protected void close() {
        boolean hasLoss = (isStale() && !isConfirmed()) || !unconfirmed.isEmpty();
        replica.close();
        Dropping drop = dropping;
        if (drop == null ? hasLoss : drop.isReported && (hasLoss || drop.hasLoss)) {
            diagnostics.lost(end(Reason.FENCED));
        }
    }
}
