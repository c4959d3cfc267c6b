// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

import com.google.errorprone.annotations.concurrent.GuardedBy;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.CheckedUpload;
import org.crdt4j.replica.Reaction;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaLog;
import org.crdt4j.spaces.LostChangesException;
import org.crdt4j.spaces.LostChangesException.Reason;
import org.crdt4j.spaces.cache.Cache;
import org.crdt4j.spaces.cache.Cached;
import org.crdt4j.spaces.cache.Replay;
import org.crdt4j.spaces.cache.Unconfirmed;
import org.crdt4j.spaces.lease.HeldLease;
import org.crdt4j.spaces.lease.Takeovers;
import org.crdt4j.spaces.log.DeadlineMarks;
import org.crdt4j.spaces.log.Generation;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.log.LogTail;
import org.crdt4j.spaces.runtime.Diagnostics;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;
import org.crdt4j.spaces.store.Store.Head;
import org.crdt4j.spaces.threads.Waiters;
import org.jspecify.annotations.Nullable;

/**
 * A space in memory, under one lease and in one generation: its replica, how far that reflects the log, and what the log lacks. Thread-safe.
 *
 * <p>The replica has all entries up to the {@linkplain #head head}. The head moves only when a read has been applied, or when a commit has
 * stored changes that were applied before.
 */
public final class LoadedSpace extends Cached {

    /**
     * A client is deleting the space from its device.
     *
     * @param isReported whether the application hears of a loss
     * @param hasLoss whether changes that the device has stored are lost
     * @param deleted runs before the application can see the space empty; may be repeated
     * @param keeper gets the changes that the application makes meanwhile
     */
    public record Dropping(
            Reason reason, boolean isReported, boolean hasLoss, Runnable deleted, LastChanges.Keeper keeper) {}

    /**
     * The result of a query of the replica.
     *
     * @param head a head whose entries the replica had
     * @param isExact whether it had nothing else, so that the tag of the head stands for the result
     */
    public record AtHead<R>(R result, Head head, boolean isExact) {}

    /** The author of what has come from the server, in the log of a device. */
    private static final String SERVER = "server";

    /** Whether the store is known to have the mark of a space with clients. */
    public volatile boolean hasClients;

    /** Whether a bounded counter had rights of an identity that a restore has ended, when that was last checked. */
    public volatile boolean hasStrandedRights;

    /** Counts the uploads that a rule has accepted. It grows under the lock of the replica. */
    public final AtomicLong checkedUploads = new AtomicLong();

    final Unconfirmed unconfirmed;

    private final Settings settings;
    private final Executor callbacks;
    private final Cache<String, LoadedSpace> cache;
    private final Diagnostics diagnostics;
    private final Losses losses;
    private final Wiring wiring;
    private final Consumer<LoadedSpace> changed;
    private final String name;
    private final Replica replica;

    /* null at a server */
    private final @Nullable LastChanges lastChanges;

    /* null unless this process stores deadlines */
    private final @Nullable NextDeadline deadline;

    /* The monitor may be taken under the lock of the replica. No other lock is taken under it. */
    @GuardedBy("this")
    private final Footprint footprint = new Footprint();

    @GuardedBy("this")
    private final LogTail tail = new LogTail();

    /* The end of the last commit of this copy. It is beyond the head while entries of other processes before it are not read. */
    @GuardedBy("this")
    private long committedUpTo;

    /* the number of the last change that was reported as lost; -1 before the first report */
    @GuardedBy("this")
    private long reportedUpTo = -1;

    @GuardedBy("this")
    private boolean isClosed;

    /* These are written under the monitor. The tag of the head is 0 while a later entry is refused. */
    private volatile Head head = Head.NONE;
    private volatile boolean isBehind;
    private volatile boolean hasDoubled;
    private volatile @Nullable LostChangesException lost;

    /* Loading sets these. The events are null if the replica keeps a random identity. */
    private volatile @Nullable HeldLease held;
    private volatile @Nullable OwnEvents own;
    private volatile Generation generation = new Generation(0, 0);
    private volatile long readAt;

    /* the number of hints of other processes' commits, and how many of them had come when the last read began */
    private final AtomicInteger hints = new AtomicInteger();
    private volatile int hintsRead;

    /* whether the changes of the server that wait for their commit have declared more traces as forgotten */
    private volatile boolean hasForgottenMore;

    /* Whether a read of the log is being applied. The lock of the replica guards it. */
    private boolean isReading;

    private volatile boolean isSucceeded;
    private volatile boolean hasLostConfirmedChanges;
    private volatile @Nullable Dropping dropping;

    /** Creates an empty space. {@code changed} is called whenever it has a change for the store. */
    LoadedSpace(
            String name,
            Settings settings,
            Cache<String, LoadedSpace> cache,
            Executor callbacks,
            PendingCalls calls,
            Diagnostics diagnostics,
            Losses losses,
            Wiring wiring,
            @Nullable DeadlineMarks deadlines,
            Consumer<LoadedSpace> changed) {
        super(cache);
        this.name = name;
        this.settings = settings;
        this.callbacks = callbacks;
        this.cache = cache;
        this.diagnostics = diagnostics;
        this.losses = losses;
        this.wiring = wiring;
        this.changed = changed;
        replica = wiring.replica(name).open();
        replica.listenerCalls().forPeersBy(calls);
        unconfirmed = new Unconfirmed(replica, () -> changed.accept(this), this::edited, callbacks);
        lastChanges = settings.isClient() ? new LastChanges(name, replica, unconfirmed, diagnostics) : null;
        if (settings.isClient()) {
            unconfirmed.foldAbove(DeviceLog.UNSENT_BYTES);
        }
        deadline = deadlines == null ? null : new NextDeadline(deadlines, name, replica);
        if (deadline != null) {
            unconfirmed.beforeWriter(deadline::update);
        }
    }

    /**
     * Applies the first read, and continues under the identity of the lease.
     *
     * @param isProven whether the read is known to have all events of that identity
     * @param before the stale copy that this one replaces, if any
     * @param filling applies the read within the budget of the cache, and returns whether all of it was taken
     */
    void load(
            HeldLease lease,
            LogRead read,
            Generation present,
            boolean isProven,
            @Nullable LoadedSpace before,
            BooleanSupplier filling) {
        readAt = System.nanoTime();
        generation = present;
        synchronized (this) {
            head = new Head(present.number(), 0, 0);
            tail.add(read);
        }
        held = lease;
        int lineage = lease.lineage();
        ReplicaLog.of(replica).setLineage(lineage + present.number());
        unconfirmed.attach();
        boolean isWhole = filling.getAsBoolean();
        if (before != null) {
            succeed(before, isWhole);
        }
        if (isWhole) { // a refused entry may have events of the identity, so the replica then keeps its random one
            ReplicaId identity =
                    wiring.identity(name, HeldLease.identity(lease.lease.identity(), name, present.number()));
            long lastEvent = replica.version().get(identity);
            unconfirmed.setStored(identity, lastEvent);
            own = new OwnEvents(identity, lineage, lastEvent, read.head.position(), isProven);
            if (!replica.succession()
                    .resume(identity, ThreadLocalRandom.current().nextInt(Integer.MAX_VALUE))) {
                own = null;
            }
        }
        ReplicaLog.of(replica).loaded(read.changes == 0 ? Long.MAX_VALUE : read.lastMillis);
        expire();
        if (settings.isClient()) { // only now, since the events of loading are not those of the application
            unconfirmed.onMade(event -> made(CausalContext.ofInterval(event.origin(), event.first(), event.last())));
        }
    }

    /** Applies the first read when the cache has room for the estimate from its size. {@code admit} waits for that. */
    boolean fillAsEstimated(LogRead read, Runnable admit) {
        synchronized (this) {
            footprint.expect(read.snapshotBytes + read.changeBytes);
            account();
        }
        admit.run();
        boolean isWhole = apply(read);
        if (isMemoryShort() || !guess(read)) {
            measure();
        }
        admit.run();
        return isWhole;
    }

    /** Applies a first read whose size says nothing about its heap. */
    boolean fillInTurn(LogRead read) {
        cache.decodeInTurn(name, this, read.head, () -> {
            apply(read);
            measure();
        });
        return !isBehind;
    }

    /* If the store has an earlier generation, it has lost a deletion. That is not repeated, since it could delete what was stored meanwhile. */
    private void succeed(LoadedSpace before, boolean isWhole) {
        boolean isSameGeneration = generation.isSameAs(before.generation);
        boolean isDeleted = !isSameGeneration && generation.number() >= before.generation.number();
        boolean takesAll = before.awaitsSuccessor();
        boolean hasAll = isSameGeneration && recover(before, takesAll, isWhole);
        before.hasLostConfirmedChanges = !hasAll && !isDeleted;
        before.isSucceeded = true;
        if (!takesAll || !hasAll || !before.unconfirmed.isEmpty()) {
            before.end(isDeleted ? Reason.DELETED : Reason.FENCED);
        }
    }

    /* A restored store may lack changes that it had confirmed, so they are written again. Unconfirmed ones go with them only if no other
     * process can have used their numbers. Returns whether this copy has all that the earlier one had. */
    private boolean recover(LoadedSpace before, boolean takesAll, boolean isWhole) {
        record Rest(Unconfirmed.@Nullable Batch open, List<byte[]> missing) {}
        VersionVector stored = replica.version();
        Optional<Rest> rest = ReplicaLog.of(before.replica).atomically(() -> {
            Unconfirmed.Batch open = before.unconfirmed.batch();
            boolean isCovered = stored.covers(before.replica.version());
            boolean mayTakeOpen = takesAll && before.makerOf(stored::get, true) == OwnEvents.Maker.THIS_COPY;
            if ((open != null && !mayTakeOpen) || (!isWhole && (open != null || !isCovered))) {
                return Optional.empty();
            }
            return Optional.of(new Rest(open, isCovered ? List.of() : before.replica.deltasSince(stored)));
        });
        if (rest.isEmpty()) {
            return false;
        }
        merge(rest.get().missing, ReplicaLog.of(replica)::replayOne);
        Unconfirmed.Batch open = rest.get().open;
        if (open != null) {
            before.unconfirmed.handOver(open, confirmation());
        }
        return true;
    }

    /**
     * Whether its lease has ended, but its unconfirmed changes can still be stored by the copy that replaces it. That is not so if it may have
     * been read after the restore: the changes may then have the numbers of lost events, which clients and other processes still have.
     */
    @Override
    protected boolean awaitsSuccessor() {
        return lost == null && !isSucceeded && lease().wasNeverShared() && lease().wasRenewedSince(readAt);
    }

    /** Whether the store may have lost confirmed changes of it, and no successor has checked that yet. */
    boolean needsRecovery() {
        return lease().mayHaveLostCommits() && !isSucceeded && !isDeleted();
    }

    /** Makes its report of a loss include the confirmed changes, if no successor has stored them again. */
    void giveUpRecovery() {
        if (needsRecovery()) {
            hasLostConfirmedChanges = true;
        }
    }

    /** Whether it has been replaced and has no change left. Its futures then wait for the commit of its successor. */
    boolean isHandedOver() {
        return isSucceeded && unconfirmed.isEmpty();
    }

    /** Removes what has expired or is to be forgotten. */
    public void expire() {
        if (hasAllChanges()) {
            replica.expire();
            forget();
        }
    }

    /** Records the age of traces and removes the old ones, if the application has chosen to forget. */
    public void forget() {
        if (hasAllChanges()) {
            ReplicaLog.of(replica).forget(true);
        }
    }

    /** Drops the objects that have been empty for the retention, except for those that clients may still have to hear of. */
    void dropEmptyObjects() {
        long heap = heapBytes();
        if (wiring.servesClients()) {
            ReplicaLog.of(replica).keepEmptyObjects(KeptDeletions.limit(heap));
        }
        byte[] unused = replica.digest();
    }

    /* Missing changes, as on a client, may have renewed an object. */
    private boolean hasAllChanges() {
        return !isBehind && !isStale() && !settings.isClient();
    }

    /** Applies and stores changes of other replicas. What is refused now is in the log for the next load. */
    public void merge(List<byte[]> messages, Function<byte[], Reaction> receiver) {
        long bytes = unconfirmed.receive(null, log -> {
            log.addAll(messages);
            messages.forEach(message -> Replay.apply(receiver, message));
        });
        if (bytes > 0) {
            measure();
        }
    }

    /** Applies and stores what the server of a client has sent. Returns why some of it was not applied, or null. */
    public @Nullable String receive(List<byte[]> messages) {
        return receive(messages, (log, reception) -> reception.run());
    }

    /**
     * Like the other form, with further changes that are stored in the same commit.
     *
     * @param around runs the reception, and adds the messages that it applies itself to the list
     */
    public @Nullable String receive(List<byte[]> messages, BiConsumer<List<byte[]>, Runnable> around) {
        AtomicReference<@Nullable String> problem = new AtomicReference<>();
        grow(unconfirmed.receive(
                SERVER,
                log -> around.accept(log, () -> {
                    log.addAll(messages);
                    VersionVector forgotten = ReplicaLog.of(replica).forgottenEvents();
                    problem.set(Replay.apply(replica, messages));
                    hasForgottenMore = !forgotten.covers(ReplicaLog.of(replica).forgottenEvents());
                })));
        return problem.get();
    }

    /** Runs code that applies messages in the name of this process, and stores those that it adds to the list. Returns whether there are any. */
    public boolean addMessages(Consumer<List<byte[]>> changes) {
        long bytes = unconfirmed.receive(null, changes);
        grow(bytes);
        return bytes > 0;
    }

    /** Applies and stores the upload of a client, or throws and changes nothing. */
    public void accept(String author, CheckedUpload upload) {
        grow(unconfirmed.receive(author, log -> log.addAll(upload.apply())));
    }

    /** Names the author of the event that the calling thread is making, within an update of the replica. */
    public void setAuthor(String author) {
        unconfirmed.setAuthor(author);
    }

    /** Reports events that the calling thread has made for the application. It must hold the lock of the replica. */
    public void made(CausalContext events) {
        if (!isReading) {
            wiring.made(name, replica, events);
        }
    }

    private void edited(long messageBytes) {
        grow(messageBytes);
        wiring.edited(name);
    }

    /** Runs a query of the replica while nothing changes, and says which head the result belongs to. */
    public <R> AtHead<R> atHead(Function<Replica, R> query) {
        return ReplicaLog.of(replica).atomically(() -> {
            R result = query.apply(replica);
            boolean isStored = unconfirmed.isEmpty(); // first, since a commit moves the head before it confirms
            synchronized (this) {
                return new AtHead<>(
                        result, head, isStored && !isBehind && !isStale() && head.position() >= committedUpTo);
            }
        });
    }

    /** Whether a commit of this copy has ended at a head or after it. */
    public synchronized boolean hasCommittedUpTo(Head reached) {
        return committedUpTo >= reached.position();
    }

    /** Returns a token of all that the replica has. */
    public ReadToken readToken() {
        OwnEvents events = own;
        long lastStored = events == null ? 0 : unconfirmed.lastStored(events.identity);
        ReadToken token = replica.readToken();
        return events == null ? token : Takeovers.withLineage(token, events.identity, lastStored, events.lineage);
    }

    /** Records that another process has committed, before the space is read again. */
    void hinted() {
        hints.incrementAndGet();
    }

    int hints() {
        return hints.get();
    }

    /** Whether the head has a tag, and no later commit is known. Hints may come in any order, so the tag of the last one does not prove that. */
    public synchronized boolean isAt(long tag) {
        return head.tag() == tag && head.position() >= committedUpTo && hintsRead == hints.get();
    }

    /** Whether it has to be read again even if the store has no further commit. */
    synchronized boolean lacksKnownCommits() {
        return isStale() || isBehind || !isAt(head.tag());
    }

    /**
     * Applies what the log has beyond the head, unless it has events of this copy's identity that another may have made.
     *
     * @param hintsBefore the number of hints when the read began
     */
    void take(LogRead read, int hintsBefore, Store store) {
        OwnEvents.Maker maker = makerOf(identity -> read.lastEventOf(identity, replica), lease().isUnexpired());
        if (maker == OwnEvents.Maker.ANOTHER) {
            lease().droppedEvents(name);
            end(Reason.FENCED);
        } else if (maker == OwnEvents.Maker.THIS_COPY) {
            synchronized (this) {
                if (!isBehind) { // otherwise it is counted already
                    tail.add(read);
                }
                grow(read.snapshotBytes + read.changeBytes);
            }
            apply(read);
            hintsRead = hintsBefore;
            OwnEvents events = own;
            if (events != null && events.readUpTo(read.head.position())) {
                changed.accept(this);
            }
            if (deadline != null && hasReadOwnCommits()) {
                deadline.afterRead(store, generation.number());
            }
            measureIfDue();
        }
    }

    private synchronized boolean hasReadOwnCommits() {
        return head.position() >= committedUpTo;
    }

    private OwnEvents.Maker makerOf(ToLongFunction<ReplicaId> lastEventInStore, boolean isLeaseUnexpired) {
        OwnEvents events = own;
        return events == null
                ? OwnEvents.Maker.THIS_COPY
                : events.makerOf(lastEventInStore.applyAsLong(events.identity), unconfirmed, isLeaseUnexpired);
    }

    /* The head stops before an entry that is refused, so that entry is read again. */
    private boolean apply(LogRead read) {
        boolean wasBehind = isBehind;
        Optional<LogRead.Refused> refused = ReplicaLog.of(replica).atomically(() -> {
            VersionVector before = settings.isClient() ? replica.version() : null;
            LogRead.Refused first = applyToReplica(read);
            if (before != null) {
                wiring.read(name, before, replica.version());
            }
            Head reached = first == null ? read.head : new Head(generation.number(), first.after(), 0);
            synchronized (this) {
                if (reached.position() >= head.position()) {
                    head = reached;
                    isBehind = first != null;
                }
            }
            return Optional.ofNullable(first);
        });
        if (refused.isPresent() && !wasBehind) {
            diagnostics.refused(name, refused.get().reason());
        }
        replica.trim();
        snapshotIfDue();
        return refused.isEmpty();
    }

    private LogRead.@Nullable Refused applyToReplica(LogRead read) {
        isReading = true;
        try {
            return read.applyTo(replica);
        } finally {
            isReading = false;
        }
    }

    /** Whether the writer has to ask for the head of the log before it stores a batch. */
    boolean needsHeadFor(Unconfirmed.Batch batch) {
        OwnEvents events = own;
        return batch.hasLocalEvents() && events != null && events.needsHead();
    }

    /** Records the head that an empty commit has seen. Returns false if the log has to be read before events are stored. */
    boolean headIs(Head inStore) {
        return Objects.requireNonNull(own).headIs(inStore);
    }

    /** Whether its events cannot be stored until the log has been read. */
    boolean waitsForRead() {
        OwnEvents events = own;
        return events != null && events.waitsForRead();
    }

    boolean mayStore(Unconfirmed.Batch batch) {
        OwnEvents events = own;
        return !batch.hasLocalEvents() || events == null || events.mayBeStored();
    }

    /** Records that the commit of a batch begins, and returns the marks that go with it. */
    Map<String, byte[]> beginCommit(Unconfirmed.Batch batch) {
        Map<String, byte[]> marks = new HashMap<>(wiring.marks(name, generation.number()));
        OwnEvents events = own;
        if (events != null && batch.hasLocalEvents()) {
            marks.putAll(events.beginCommit());
        }
        if (head.position() == 0) {
            marks.putAll(generation.marks());
        }
        if (deadline != null) {
            deadline.beginCommit(marks);
        }
        return marks;
    }

    /** Records that a batch is the end of a log with this head. Returns false if other processes wrote entries before it that are not applied. */
    boolean endCommit(Unconfirmed.Batch batch, long bytes, Head after) {
        boolean follows;
        synchronized (this) {
            committedUpTo = after.position();
            follows = after.position() == head.position() + batch.runs().size();
            if (follows) {
                head = after;
                tail.addRows(batch.runs().size(), bytes);
            }
        }
        if (deadline != null) {
            deadline.endCommit(follows);
        }
        OwnEvents watched = own;
        if (follows && watched != null) { // it knows these entries, so its first event need not wait for a read of them
            boolean unused = watched.readUpTo(after.position());
        }
        OwnEvents events = batch.hasLocalEvents() ? watched : null;
        if (events != null) {
            lease().wrote(name, after); // before the space can be unloaded
        }
        unconfirmed.remove(batch);
        if (events != null) {
            events.endCommit();
        }
        snapshotIfDue(); // before the confirmation, since closing waits only for the snapshots that are due by then
        if (hasForgottenMore && batch.runs().stream().anyMatch(run -> SERVER.equals(run.author()))) {
            hasForgottenMore = false;
            wiring.snapshotIsNeeded(name);
        }
        unconfirmed.confirm(batch);
        account();
        return follows;
    }

    /** Asks for a snapshot that was put off because the space had unsent changes. */
    public void allSent() {
        synchronized (this) {
            tail.askAgain();
        }
        snapshotIfDue();
    }

    /** Returns the messages of a run as they are stored. A device keeps its changes apart, so that it can withdraw single ones. */
    List<byte[]> toStore(List<byte[]> run) {
        return settings.isClient() ? run : ReplicaLog.of(replica).join(run);
    }

    /** Takes out the events that another program has withdrawn from the store of this device. */
    void followWithdrawals(LogRead read, Store store) {
        if (settings.isClient() && read.hasReplacements() && !isStale()) {
            ReplicaLog.of(replica).atomically(() -> {
                new DeviceLog(store, this, settings).follow(read.replacements());
                return true;
            });
        }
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

    /** Returns the weight of the entries after the last snapshot. */
    public synchronized long tail() {
        return tail.weight();
    }

    /** Returns about the size of the log, with its snapshot. */
    public synchronized long logBytes() {
        return tail.logBytes();
    }

    /** Records a snapshot that was begun when the tail of the log had some weight. */
    public void snapshotMade(long tailBefore, long bytes) {
        synchronized (this) {
            tail.replaced(tailBefore, bytes);
        }
        snapshotIfDue();
    }

    private synchronized void grow(long messageBytes) {
        footprint.add(messageBytes);
        hasDoubled = footprint.hasDoubled();
        account();
    }

    /** Measures the heap if the estimate has become too rough. Must follow each use, outside the lock of the replica. */
    public void measureIfDue() {
        if (hasDoubled && (isMemoryShort() || isLoose())) {
            measure();
        }
    }

    private boolean isMemoryShort() {
        return cache.bytes() > settings.memory() / 2;
    }

    /* A small space gets an estimate at first, and the upkeep measures it later. */
    private synchronized boolean guess(LogRead read) {
        boolean isSmall = footprint.guess(read.snapshotBytes + read.changeBytes);
        grow(0);
        return isSmall;
    }

    private synchronized boolean isLoose() {
        return footprint.isLoose();
    }

    /** Returns an upper bound for its heap, which is measured first if the estimate has doubled. */
    public long heapBytes() {
        if (hasDoubled) {
            measure();
        }
        synchronized (this) {
            return footprint.heap(unconfirmed.bytes());
        }
    }

    /** Whether its data takes more of the heap than a limit. It is measured first, unless the estimate already decides that. */
    public boolean isLargerThan(long bytes) {
        synchronized (this) {
            if (footprint.dataBytes() <= bytes || footprint.growth() == 0) {
                return footprint.dataBytes() > bytes;
            }
        }
        return measure() > bytes;
    }

    private long measure() {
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
        return bytes;
    }

    private synchronized void account() {
        resize(footprint.heap(unconfirmed.bytes()));
    }

    public String name() {
        return name;
    }

    public Replica replica() {
        return replica;
    }

    /** Returns a head of the log whose entries the replica has. */
    public Head head() {
        return head;
    }

    public Generation generation() {
        return generation;
    }

    /** Returns the size of the changes that the store lacks. */
    public long unconfirmedBytes() {
        return unconfirmed.bytes();
    }

    /** Whether the log has an entry that the replica refuses. */
    public boolean isBehind() {
        return isBehind;
    }

    public boolean isDeleted() {
        LostChangesException loss = lost;
        return loss != null && (loss.reason() == Reason.DELETED || loss.reason() == Reason.REVOKED);
    }

    public HeldLease lease() {
        return Objects.requireNonNull(held);
    }

    /** Returns the lineage of its own events, or 0 if it does not write under the identity of the lease. */
    public int lineage() {
        OwnEvents events = own;
        return events == null ? 0 : events.lineage;
    }

    /** Whether the calling thread is inside an update or a query of the replica. */
    boolean isLockedHere() {
        return wiring.isLockedHere(replica);
    }

    /** Whether this is the space of a name in a cache. */
    boolean is(Cache<String, LoadedSpace> otherCache, String space) {
        return cache == otherCache && name.equals(space);
    }

    public void setDropping(@Nullable Dropping newDropping) {
        dropping = newDropping;
    }

    /** Ends its writing for good, and fails the futures of unconfirmed changes. Only the first reason counts. */
    public LostChangesException end(Reason reason) {
        Dropping drop = dropping;
        if (drop != null && reason == Reason.DELETED) {
            drop.deleted.run(); // a reader or the writer may notice it before the client's call of the store returns
        }
        Reason cause = drop == null ? causeOf(reason) : drop.reason;
        LostChangesException first;
        synchronized (this) {
            first = lost == null ? lossOf(cause, drop) : lost;
            lost = first;
            if (!isClosed) {
                losses.ended(this);
            }
        }
        unconfirmed.fail(first);
        return first;
    }

    /* A client that deletes a space from its device has not lost its identity. It gives that reason only for a restore of the server. */
    private LostChangesException lossOf(Reason cause, @Nullable Dropping drop) {
        return drop != null && cause == Reason.FENCED
                ? wiring.lossByRestore(name, replica)
                : wiring.loss(name, cause, replica);
    }

    /* Another program that deletes a space from the device notes in the store whether it was revoked. */
    private Reason causeOf(Reason reason) {
        boolean isRevoked = reason == Reason.DELETED && lost == null && wiring.wasRevoked(name, generation.number());
        return isRevoked ? Reason.REVOKED : reason;
    }

    /** Returns what becomes of the changes that this copy of a client gets while its space leaves the device. */
    public LastChanges lastChanges() {
        return Objects.requireNonNull(lastChanges);
    }

    private LastChanges.Keeper keeper() {
        Dropping drop = dropping;
        if (drop != null) {
            return drop.keeper;
        }
        return (copy, passedOn) -> isDeleted() && !unconfirmed.isEmpty()
                ? wiring.deletedByAnother(
                        name, generation.number(), copy, storedVersion().join(passedOn))
                : CompletableFuture.completedFuture(isDeleted());
    }

    /** Returns the version of the replica without the events of its own that the store has not confirmed. */
    public VersionVector storedVersion() {
        Map<ReplicaId, Long> stored = new HashMap<>();
        replica.version().forEach(stored::put);
        stored.put(replica.id(), unconfirmed.lastStored(replica.id()));
        stored.values().removeIf(event -> event == 0);
        return VersionVector.copyOf(stored);
    }

    /** Tells the application if this copy has changes that the store will not get, unless it has been told of them. */
    void reportLoss() {
        Dropping drop = dropping;
        boolean hasLoss = !unconfirmed.isEmpty() || hasLostConfirmedChanges;
        if (drop == null ? !hasLoss : !drop.isReported || !(hasLoss || drop.hasLoss)) {
            return;
        }
        LostChangesException loss = end(Reason.FENCED);
        long last = unconfirmed.lastNumber();
        Runnable call;
        synchronized (this) {
            call = last > reportedUpTo ? losses.add(loss) : () -> {};
            reportedUpTo = Math.max(reportedUpTo, last);
        }
        call.run();
    }

    @Override
    public boolean isStale() {
        HeldLease lease = held;
        return lost != null || (lease != null && lease.isOver());
    }

    @Override
    protected void beforeUnloading() {
        expire();
    }

    @Override
    protected boolean isConfirmed() {
        return unconfirmed.isEmpty();
    }

    @Override
    public CompletableFuture<Void> confirmation() {
        return unconfirmed.confirmation();
    }

    /** Like {@link #confirmation}, but it also succeeds if a client stores the changes as revoked work, which it sends when the access returns. */
    CompletableFuture<Void> confirmationInLogOrAside() {
        long number = unconfirmed.lastNumber();
        CompletableFuture<Void> inLog = confirmation();
        if (lastChanges == null || (inLog.isDone() && !inLog.isCompletedExceptionally())) {
            return inLog;
        }
        CompletableFuture<Void> result = new CompletableFuture<>();
        var unused = inLog.whenComplete((done, failure) -> {
            if (failure == null) {
                result.complete(null);
            } else if (failure instanceof LostChangesException loss && isDeleted()) {
                wiring.afterDeletion(name, () -> completeIfKept(result, number, loss));
            } else {
                result.completeExceptionally(failure);
            }
        });
        Waiters.passCancellation(result, inLog);
        return result;
    }

    private void completeIfKept(CompletableFuture<Void> result, long number, LostChangesException loss) {
        var unused = lastChanges()
                .keep(number, keeper())
                .thenApplyAsync(
                        isKept -> isKept ? result.complete(null) : result.completeExceptionally(loss), callbacks);
    }

    @Override
    protected void close() {
        unconfirmed.detach();
        if (lastChanges != null) {
            lastChanges.close(keeper());
        }
        replica.close();
        reportLoss();
        synchronized (this) {
            isClosed = true;
        }
        losses.closed(this);
    }
}
