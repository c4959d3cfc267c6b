// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.journal.Journal;
import org.crdt4j.replica.journal.JournalStorage;
import org.crdt4j.replica.journal.Recovery;
import org.crdt4j.replica.objects.KnownTypes;
import org.crdt4j.replica.objects.Metric;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ObjectNames;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.protocol.Replies;
import org.crdt4j.replica.protocol.Synchronizer;
import org.crdt4j.replica.protocol.UnreadableObjects;

/**
 * A replica: named objects that can be changed here at any time, and that become equal to those of all other replicas when messages
 * get through. This is where to start; {@link ReplicaObjects} lists the kinds of objects.
 *
 * <pre>{@code
 * Replica replica = Replica.builder("eu").open();
 * ReplicatedSet<String> tags = replica.set("tags");
 * tags.add("new");
 * }</pre>
 *
 * <p>Replicas exchange messages over any transport: send the result of {@link #digest} to a peer at intervals, pass what a peer sends to
 * {@link #receive}, and send the replies back. Messages can be lost, duplicated, late and out of order. {@link #onPush} gives new changes
 * at once. The module crdt-net does all this over sockets.
 *
 * <p>Thread-safe. Changes are made one after another. The methods of handles that read do not wait for them, unless this very object is
 * being changed. While a large state of a peer is merged into a set or a map, they read it as it was before. Objects that were changed
 * together are seen together, and a thread sees its own writes.
 *
 * <p>Three kinds of reads wait for all changes: your own code in {@link ReplicatedObject#read}, which can look at several objects at one
 * moment; reads within {@link #update}; and reads of the whole replica, such as {@link #version}, {@link #names} and {@link #stats}.
 * Listeners and push sinks are called without a lock, in the order of the changes; {@link ListenerCalls} says by which thread.
 */
public final class Replica implements ReplicaObjects, ReplicaExchange, AutoCloseable {

    /* One lock guards state, counters and pending; only readers of single objects do without it, see Visibility. What has to be told to
     * others goes through the callback queue, after the lock is released. An event is stored before it is in the callback queue, and the storage is forced,
     * without the lock, before the callback queue or any message tells of the event. */

    private final String name;
    private final ReplicaLock replicaLock;
    private final Object lock;
    private final ReplicaCounters counters = new ReplicaCounters();
    private final KnownTypes types;
    private final ReplicaState state;
    private final Listeners listeners;
    private final Updates updates;
    private final RetirementCoordinator retirement;
    final LiveObjects objects;
    private final Replies replies;
    private final Synchronizer synchronizer;
    private final Reception reception;
    private final Reconciliation reconciliation;
    private final Waiters waiters;
    private final Journal journal;
    private final LateWrites lateWrites;
    private final InstantSource time;
    private final long retentionMillis;

    Replica(ReplicaBuilder builder) {
        name = builder.name;
        JournalStorage storage = new ApplicationStorage(builder.storage);
        journal = new Journal(storage);
        replicaLock = new ReplicaLock(name, journal, builder.listenerCalls(journal::isForced));
        lock = replicaLock.lock;
        time = builder.time;
        retentionMillis = builder.retention.toMillis();
        HybridClock clock = new HybridClock(builder.time, builder.maxSkew, HybridTimestamp.ZERO);
        types = new KnownTypes(builder.rules, BuiltinTypes::find, builder.types);
        ReplicaId id = Recovery.identity(storage, builder.codec, builder.id, builder.identities);
        state = new ReplicaState(
                id,
                builder.codec,
                clock,
                builder.ticker,
                builder.rules,
                builder.batchLimits,
                builder.clusterSecret,
                this::observe);
        waiters = new Waiters(state, replicaLock);
        listeners = new Listeners(state, lock, counters, replicaLock.calls);
        replies = new Replies(state, lock, replicaLock::checkReady, journal::force);
        updates = new Updates(state, replicaLock, replies, journal, counters, listeners);
        retirement = new RetirementCoordinator(
                state, replicaLock, waiters, updates, journal, counters, time, builder.identities);
        UnreadableObjects unreadable = new UnreadableObjects(name, state, types);
        RightsRequests rights = new RightsRequests(state, replicaLock, updates, time);
        objects = new LiveObjects(state, replicaLock, updates, listeners, unreadable, rights, this::checkpointIfDue);
        lateWrites = new LateWrites(name, state, updates, objects::begin);
        Sinks<Divergence> alarms = new Sinks<>(replicaLock.calls, listeners);
        reconciliation = new Reconciliation(state, counters, replies, updates, types::find, objects::begin, alarms);
        synchronizer = new Synchronizer(state, counters, replies, unreadable, reconciliation);
        reception =
                new Reception(state, synchronizer, retirement, rights, replies, journal, listeners, waiters, counters);
        ReplicaId before = new Recovery(state, synchronizer, unreadable).restore(storage, journal);
        boolean isGone = (storage.mayHaveForgotten() || storage.mayBeEarlier()) && !storage.isCopy();
        retirement.opened(isGone ? before : null);
    }

    /**
     * Prepares a replica.
     *
     * @param name a name for people, without control characters; it need not be unique
     * @return a builder
     */
    public static ReplicaBuilder builder(String name) {
        return new ReplicaBuilder(name);
    }

    /** {@return the name for people} */
    public String name() {
        return name;
    }

    /**
     * The identity, which no other replica has. A replica takes a new one and keeps all its data when it learns that it was {@linkplain
     * #retire retired}, or that another replica uses the same identity, unless it has made events since it was opened. {@link
     * ReplicaStats#identities} counts that.
     *
     * @return the identity
     */
    public ReplicaId id() {
        return state.id();
    }

    @Override
    public <T extends Crdt<D, C>, D extends Delta<D>, C> ReplicatedObject<T, D, C> object(
            String object, CrdtType<T, D, C> type) {
        ObjectNames.check(object);
        Objects.requireNonNull(type, "type");
        objects.know(type);
        return new ReplicatedObject<>(objects, object, type);
    }

    /**
     * The names of the objects that are not empty.
     *
     * @return the names, sorted
     */
    public Set<String> names() {
        synchronized (lock) {
            Set<String> names = new TreeSet<>();
            state.forEachVisible(entry -> names.add(entry.name()));
            return names;
        }
    }

    /**
     * Changes several objects as one event: here and at every replica it is seen whole or not at all.
     *
     * <pre>{@code
     * replica.update(tx -> {
     *     tx.counter("stock").decrement();
     *     tx.<String>set("orders").add("o-17");
     * });
     * }</pre>
     *
     * <p>The handles of {@code tx} read what was written before in the same update; other threads see it when it is complete. If the code
     * throws, or a value cannot be sent, nothing has changed. A peer takes the event whole, from a push or from an answer,
     * but for the exceptions in docs/sync-protocol.md. Objects that are changed are copied once, so this costs more than an update of one
     * object if they are large.
     *
     * @param changes changes objects that it gets from the transaction; the replica itself it may only read
     * @throws IllegalStateException within an update or a query, and if the replica is closed
     * @throws LimitExceededException if all changes together are larger than a message may be; nothing was done
     */
    public void update(Consumer<? super Transaction> changes) {
        objects.update(changes);
    }

    /**
     * As {@link #update}, with a result: what was read or decided within the update.
     *
     * <pre>{@code
     * long left = replica.updateAndGet(tx -> {
     *     tx.counter("stock").decrement();
     *     return tx.counter("stock").value();
     * });
     * }</pre>
     *
     * @param <R> the result
     * @param changes changes objects that it gets from the transaction, and returns the result, not an object of the transaction
     * @return the result
     */
    public <R> R updateAndGet(Function<? super Transaction, ? extends R> changes) {
        List<R> result = new ArrayList<>(1);
        objects.update(tx -> result.add(changes.apply(tx)));
        return result.get(0);
    }

    /**
     * The events that this replica has received or made, on all objects. After a change, send it as {@linkplain VersionVector#toText text}
     * to another service, which can {@link #await} the change there.
     *
     * @return the version
     */
    public VersionVector version() {
        synchronized (lock) {
            return state.shortVersion();
        }
    }

    @Override
    public boolean await(VersionVector version, Duration timeout) throws InterruptedException {
        Objects.requireNonNull(version, "version");
        return waiters.await(version, timeout);
    }

    @Override
    public CompletableFuture<Boolean> awaitAsync(VersionVector version, Duration timeout) {
        Objects.requireNonNull(version, "version");
        return waiters.awaitAsync(version, timeout);
    }

    /**
     * A message that says what this replica has. Send it to a peer at intervals: that alone brings every change to every replica. Drops
     * objects that have been empty for longer than the retention.
     *
     * @return the message
     */
    public byte[] digest() {
        return replicaLock.changing(
                () -> {
                    lateWrites.look();
                    counters.add(Metric.COLLECTED, state.collect(time.millis(), retentionMillis));
                    retirement.followUp();
                    return replies.opening();
                },
                true);
    }

    /**
     * Takes any message of a peer.
     *
     * @param message the bytes
     * @return the replies for that peer, and whether to pass the message on
     * @throws CrdtException if the message is refused; nothing was changed
     */
    public Reaction receive(byte[] message) {
        Incoming opened = Incoming.of(message, state, replicaLock);
        return replicaLock.changing(() -> reception.receive(opened), true);
    }

    @Override
    public List<Reaction> receiveAll(List<byte[]> messages) {
        List<Incoming> opened = Incoming.all(messages, state, replicaLock);
        return replicaLock.changing(() -> reception.receiveAll(opened), true);
    }

    @Override
    public List<byte[]> deltasSince(VersionVector seen) {
        List<byte[]> messages = new ArrayList<>();
        return replicaLock.changing(() -> {
            whole(seen).forEachRemaining(messages::add);
            return messages;
        });
    }

    @Override
    public Iterator<byte[]> messagesSince(VersionVector seen) {
        return replicaLock.changing(() -> whole(seen));
    }

    private Iterator<byte[]> whole(VersionVector seen) {
        Objects.requireNonNull(seen, "seen");
        lateWrites.look();
        return replies.whole(state.retirements().complete(seen));
    }

    @Override
    public Subscription onPush(Consumer<byte[]> sink) {
        Objects.requireNonNull(sink, "sink");
        return onLocalEvent(event -> sink.accept(event.message()));
    }

    @Override
    public Subscription onLocalEvent(Consumer<? super LocalEvent> sink) {
        Objects.requireNonNull(sink, "sink");
        synchronized (lock) {
            replicaLock.checkReady();
            return updates.addSink(sink);
        }
    }

    /**
     * Calls a listener with each change of the objects whose names begin with a prefix, local or from a peer, exactly once and in order.
     * This includes objects that are created later, of any type.
     *
     * <pre>{@code
     * replica.onChange("cart/", change -> System.out.println(change.name() + " " + change.change()));
     * }</pre>
     *
     * <p>Beginning and ending it takes time for each such object that is there.
     *
     * @param prefix how the names begin; empty for all objects
     * @param listener takes the changes; called outside of any lock; if it throws, that is counted and nothing else happens
     * @return ends it
     */
    public Subscription onChange(String prefix, Consumer<? super ObjectChange<?>> listener) {
        return replicaLock.changing(() -> listeners.add(prefix, null, listener));
    }

    /**
     * The same, and first reports the present values, without a gap before the changes.
     *
     * @param prefix how the names begin; empty for all objects
     * @param first takes the present values by name, sorted, without empty objects
     * @param listener takes the changes after them; both are called outside of any lock
     * @return ends it
     */
    public Subscription onChange(
            String prefix, Consumer<? super Map<String, Object>> first, Consumer<? super ObjectChange<?>> listener) {
        Objects.requireNonNull(first, "first");
        return replicaLock.changing(() -> listeners.add(prefix, first, listener));
    }

    @Override
    public Subscription onDivergence(Consumer<? super Divergence> listener) {
        return reconciliation.onDivergence(Objects.requireNonNull(listener, "listener"));
    }

    /**
     * Stores the whole state as a snapshot, which replaces the records of single events. The replica does this by itself when they have
     * grown; each update then writes a portion. This method writes all of it at once; other threads can change the replica between two
     * portions.
     *
     * @throws org.crdt4j.error.LimitExceededException if the storage takes snapshots only whole, and it would be larger than 2 GiB;
     *     the records stay
     */
    public void checkpoint() {
        boolean complete = false;
        while (!complete) {
            complete = advanceCheckpoint();
            journal.force(); // lets a storage write what it has taken, while no other thread waits for this one
        }
        journal.settle();
    }

    /** Makes a portion of a snapshot; returns whether it is complete. */
    boolean advanceCheckpoint() {
        journal.workAll();
        synchronized (lock) {
            replicaLock.checkReady();
            return journal.advance(state);
        }
    }

    private void observe(ObjectEntry<?, ?, ?> entry) {
        listeners.observe(entry);
    }

    /* whether it was due */
    private boolean checkpointIfDue() {
        lateWrites.correct();
        return journal.advanceIfDue(state, counters, true);
    }

    /**
     * Makes all objects smaller by dropping data that no replica needs any more, such as the tombstones of removed map keys.
     *
     * @param versions the {@link #version} of <em>every</em> replica there is, none left out
     * @return whether it was done: not before this replica has seen all that those versions cover
     */
    public boolean compact(Collection<VersionVector> versions) {
        versions.forEach(version -> Objects.requireNonNull(version, "version"));
        synchronized (lock) {
            replicaLock.checkReady();
            return Compaction.run(state, versions);
        }
    }

    /**
     * Retires a replica that is gone for good, and its incarnations before: it leaves the versions. No other replica has to agree or to be
     * reachable. Nothing that it has made is lost or counts twice, even if it comes late.
     *
     * <p>If it is back after all, nothing is lost either. It is refused under its old identity ({@link
     * org.crdt4j.error.StaleReplicaException}), takes a new one with the next answer, and goes on with all its data.
     *
     * @param gone the replica; nothing happens if there is nothing of it in the version
     * @throws IllegalArgumentException if it is this replica
     */
    public void retire(ReplicaId gone) {
        Objects.requireNonNull(gone, "gone");
        replicaLock.changing(() -> {
            retirement.retire(gone);
            return checkpointIfDue();
        });
    }

    /** {@return how its identity goes on in another replica when this one ends, if it has no storage} */
    public Succession succession() {
        return retirement.succession();
    }

    /** {@return what this replica has counted until now} */
    public ReplicaStats stats() {
        synchronized (lock) {
            return ReplicaStats.of(counters, state, waiters.count(), journal.hasFailed());
        }
    }

    /** {@return the objects that cannot be read here until a class or type is registered, with what is missing; they are kept and passed on} */
    public List<Refusal> unreadable() {
        synchronized (lock) {
            return state.unreadable().values().stream()
                    .map(entry -> new Refusal(entry.name(), entry.refusal()))
                    .toList();
        }
    }

    /** {@return which threads call the listeners, and whether they keep up} */
    public ListenerCalls listenerCalls() {
        return replicaLock.calls;
    }

    /**
     * Why the storage has failed, if it has. The replica can still be read, but changes nothing, takes no message and makes none until it is opened
     * again.
     *
     * @return the reason; empty as long as all is well
     */
    public Optional<String> storageFailure() {
        return journal.failure();
    }

    /**
     * The progress of this replica while it receives many objects from a peer, because it is new or was away for long.
     *
     * @return how many objects have come of how many; empty if no more than a thousand are on their way
     */
    public Optional<CatchUp> catchUp() {
        synchronized (lock) {
            return synchronizer.catchUp().map(progress -> new CatchUp(progress.received(), progress.expected()));
        }
    }

    /**
     * Explains the state of an object: its size, whose events it reflects, what it waits for. Meant for debugging: takes as long as
     * encoding the whole object.
     *
     * @param name the object
     * @return the explanation; empty if this replica has no event on such an object, or has dropped it since it was empty for long
     */
    public Optional<Explanation> explain(String name) {
        ObjectNames.check(name);
        return replicaLock.reading(
                () -> state.find(name).filter(ObjectEntry::isUsed).map(entry -> Explanation.of(entry, state)));
    }

    /** Closes the storage. Handles can still be read. Closing twice does no harm. */
    @Override
    public void close() {
        replicaLock.close(() -> {
            waiters.wakeAll();
            journal.close();
        });
    }

    /** What is here; for tests. */
    ReplicaState state() {
        return state;
    }

    /** Checks what must hold of the representation; for tests. */
    void checkInvariants() {
        synchronized (lock) {
            Invariants.check(state);
        }
    }
}
