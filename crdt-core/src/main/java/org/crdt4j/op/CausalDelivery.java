// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.CausalStability;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Tagged;
import org.crdt4j.error.DuplicateReplicaException;
import org.crdt4j.error.LimitExceededException;
import org.jspecify.annotations.Nullable;

/**
 * Delivers each operation exactly once and in causal order, even if the network loses, repeats or reorders operations. Lost ones have to be
 * sent again.
 *
 * <p>An operation is delivered when its predecessor of the same replica and all its dependencies were delivered. Until then it waits here.
 * The number and the total size of waiting operations are limited; a refused operation changes nothing and can be received again later.
 * Operations that can be delivered immediately are never refused for lack of room, so a full buffer empties as soon as the {@linkplain
 * #missing() missing} operations arrive.
 *
 * <p>Receiving and delivering an operation takes O(its dependencies), regardless of the number of waiting ones; if next operations of other
 * replicas wait for it, finding each of them takes O(log replicas). Memory: two numbers for each replica, and the waiting operations. Uses
 * no threads, and no time except that of the clock. Not thread-safe.
 *
 * <p>Each operation gets a dot (its author and a number), a time, and its dependencies: what its author had delivered of others since its
 * own last operation. If the size of operations is not under your control, pass their size to {@code receive} or a measure to the
 * constructor; otherwise only their tags count towards the limit.
 *
 * <p>Birman, Schiper, Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991; Baquero, Almeida, Shoker, "Pure Operation-Based
 * Replicated Data Types", 2017.
 *
 * @param <O> the operations
 */
public final class CausalDelivery<O> {

    /* This class tags operations. ArrivalCheck refuses invalid ones. Buffer holds the waiting ones and explains how they are found. */

    private static final int UNMEASURED = -1;

    private final Origin<O> self;
    private final OwnNumbers own;
    private final HybridClock clock;
    private final ToIntFunction<? super Tagged<O>> measure;
    final Origins<O> origins = new Origins<>();
    private final Frontier<O> frontier;
    private final Buffer<O> buffer = new Buffer<>(origins);
    private final ArrivalCheck<O> arrivalCheck;
    private @Nullable CausalStability stability;
    private HybridTimestamp latest;

    /**
     * Creates the delivery of a new replica, with the default limits.
     *
     * @param replica its replica ID
     * @param clock the clock for its operations
     */
    public CausalDelivery(ReplicaId replica, HybridClock clock) {
        this(Saved.of(replica), clock, Limits.DEFAULT);
    }

    /**
     * Restores the delivery of a replica. An operation received without its size counts as its tag alone: 32 bytes, plus 16 for each
     * dependency.
     *
     * @param saved the result of {@link #save}. It must include everything that this replica has done; otherwise the replica has to take
     * its {@linkplain ReplicaId#nextIncarnation() next incarnation} or {@link #replay} its later operations
     * @param clock the clock for its operations
     * @param limits the limits for waiting operations
     */
    public CausalDelivery(Saved<O> saved, HybridClock clock, Limits limits) {
        this(
                saved,
                clock,
                limits,
                operation -> 32 + 16 * operation.dependencies().size());
    }

    /**
     * Restores the delivery of a replica, with a custom measure for the size of operations.
     *
     * @param saved the result of {@link #save}
     * @param limits the limits for waiting operations
     * @param measure returns the size in bytes, 0 or more, of an operation that is received without its size; called once for each new
     * operation
     */
    public CausalDelivery(Saved<O> saved, HybridClock clock, Limits limits, ToIntFunction<? super Tagged<O>> measure) {
        this.clock = Objects.requireNonNull(clock, "clock");
        this.measure = Objects.requireNonNull(measure, "measure");
        this.latest = saved.time();
        this.self = origins.register(origins.get(saved.replica()));
        this.own = new OwnNumbers(self);
        own.noteUsed(saved.dependencies().get(self.id));
        this.frontier = new Frontier<>(self);
        this.arrivalCheck = new ArrivalCheck<>(self, own, origins, buffer, Objects.requireNonNull(limits, "limits"));
        saved.delivered().forEach((origin, counter) -> origins.register(origins.get(origin)).delivered = counter);
        saved.dependencies().forEach((origin, counter) -> frontier.add(origins.register(origins.get(origin))));
        for (Saved.Pending<O> each : saved.pending()) {
            restore(each);
        }
        saved.stability().ifPresent(snapshot -> stability = new CausalStability(saved.replica(), snapshot));
    }

    private void restore(Saved.Pending<O> saved) {
        Tagged<O> operation = saved.operation();
        Origin<O> origin = origins.get(operation.dot().replica());
        if (!arrivalCheck.isKnown(origin, operation)) {
            arrivalCheck.collectMissing(operation);
            accept(origin, operation, saved.encodedBytes());
        }
    }

    /** Returns the ID of the replica. */
    public ReplicaId replica() {
        return self.id;
    }

    /**
     * Tags an operation of this replica and counts it as delivered here. The caller has to apply it immediately and send it to all other
     * replicas.
     *
     * @param operation the operation, prepared after all delivered ones were applied
     * @return the operation with its dot, its time and its dependencies
     * @throws IllegalStateException if this replica has made operations that were not {@linkplain #replay replayed} yet, as its storage or a
     *     {@link DuplicateReplicaException} has shown
     */
    public Tagged<O> tag(O operation) {
        return tag(operation, clock::nextAfter);
    }

    /* takes the time from a function that returns a later one than its argument */
    Tagged<O> tag(O operation, UnaryOperator<HybridTimestamp> nextAfter) {
        return commit(draft(operation, nextAfter));
    }

    /* takes a time after a given one; if the check throws, the number of the operation stays unused */
    Tagged<O> tag(O operation, HybridTimestamp after, Consumer<Tagged<O>> check) {
        Tagged<O> tagged = draft(operation, known -> clock.nextAfter(known.max(after)));
        check.accept(tagged);
        return commit(tagged);
    }

    private Tagged<O> draft(O operation, UnaryOperator<HybridTimestamp> nextAfter) {
        Objects.requireNonNull(operation, "operation");
        return new Tagged<>(operation, own.next(), frontier.dependencies(), nextAfter.apply(latest));
    }

    private Tagged<O> commit(Tagged<O> tagged) {
        latest = tagged.time();
        frontier.clear();
        own.take(tagged);
        if (stability != null) {
            stability.delivered(tagged.dot(), tagged.dependencies());
        }
        return tagged;
    }

    /**
     * Receives an operation from the network, without its size; the {@linkplain #CausalDelivery(Saved, HybridClock, Limits, ToIntFunction)
     * measure} determines that. {@link #poll} then returns the operations that can be delivered.
     *
     * @param operation an operation of any replica, in any order and with any repetition
     * @return whether it was accepted; false if it had been accepted before
     * @throws LimitExceededException if there is no room for it to wait, if it is too far ahead of the delivered operations, or if its time
     * is too far in the future; it can be received again later
     * @throws DuplicateReplicaException if it shows that another replica uses this replica's ID, or that a replica ID was used twice. If
     *     the replica ID is that of this replica, {@link #tag} refuses operations from then on
     * @throws org.crdt4j.error.CorruptDataException if its dependencies are invalid
     */
    public boolean receive(Tagged<O> operation) {
        return take(operation, UNMEASURED, false);
    }

    /**
     * Receives an operation from the network. {@link #poll} then returns the operations that can be delivered.
     *
     * @param operation an operation of any replica, in any order and with any repetition
     * @param encodedBytes the number of bytes from which it was decoded, 0 or more; counted towards the limit while it waits
     * @return whether it was accepted; false if it had been accepted before
     * @throws org.crdt4j.error.CrdtException as {@link #receive(Tagged)} does
     */
    public boolean receive(Tagged<O> operation, int encodedBytes) {
        if (encodedBytes < 0) {
            throw new IllegalArgumentException("encodedBytes must not be negative: " + encodedBytes);
        }
        return take(operation, encodedBytes, false);
    }

    /**
     * Replays an operation from this replica's own storage, whether its own or that of another replica, in any order. Unlike {@link
     * #receive(Tagged)}, accepts unknown operations of this replica, since it had made them before a restart, and accepts every time.
     * {@link #poll} returns the operations again, including those of this replica.
     *
     * @param operation an operation that was delivered or accepted here before
     * @return whether it was accepted; false if it had been accepted before
     * @throws org.crdt4j.error.CrdtException like {@link #receive(Tagged)}, except for times and for operations of this replica
     */
    public boolean replay(Tagged<O> operation) {
        return take(operation, UNMEASURED, true);
    }

    private boolean take(Tagged<O> operation, int encodedBytes, boolean fromStorage) {
        Dot dot = operation.dot();
        Origin<O> origin = origins.get(dot.replica());
        if (arrivalCheck.isKnown(origin, operation)) {
            if (origin == self && !fromStorage) {
                own.checkRepetition(operation);
            }
            return false;
        }
        arrivalCheck.check(origin, operation, fromStorage);
        int bytes = encodedBytes == UNMEASURED ? measure.applyAsInt(operation) : encodedBytes;
        arrivalCheck.checkRoom(origin, dot, bytes);
        if (fromStorage) {
            clock.resumeAfter(operation.time());
        } else {
            clock.observe(operation.time());
        }
        accept(origin, operation, bytes);
        return true;
    }

    private void accept(Origin<O> origin, Tagged<O> operation, int bytes) {
        noteTime(operation.time());
        noteNamed(origin, operation.dot().counter());
        arrivalCheck.missing.forEach(this::noteNamed);
        buffer.add(origin, operation, bytes, arrivalCheck.missing);
    }

    private void noteTime(HybridTimestamp time) {
        latest = latest.max(time);
    }

    private void noteNamed(Origin<O> origin, long counter) {
        if (origins.register(origin) == self) {
            own.noteUsed(counter);
        }
    }

    /**
     * Delivers the next operation. The caller has to apply it before it calls any other method of this object.
     *
     * @return the operation, null if none can be delivered now
     */
    public @Nullable Tagged<O> poll() {
        Origin<O> origin = buffer.poll();
        if (origin == null) {
            return null;
        }
        Tagged<O> operation = buffer.deliver(origin);
        frontier.add(origin);
        if (origin == self) {
            frontier.drop(operation.dependencies());
        }
        if (stability != null) {
            stability.delivered(operation.dot(), operation.dependencies());
        }
        return operation;
    }

    /**
     * Records that the object has joined a state that contains all operations up to a version, or that numbers up to that version were
     * never used and will not arrive. All of them count as delivered from now on. Pending operations among them are dropped, since they are
     * already applied, and operations that waited for them continue; {@link #poll} returns those that can be delivered.
     *
     * <p>After joining a state, prefer {@link #advance(VersionVector, HybridTimestamp)}. Without the time, a replica with a slow clock may give
     * its next operation an earlier time than those in the state.
     *
     * @param joined the last applied operation of each replica; causally closed, like the {@link #delivered} version of the replica that
     * sent the state
     * @return whether anything is new; takes O(replicas + pending operations of the replicas whose number has grown)
     * @throws DuplicateReplicaException if the version includes operations of this replica that it does not know; nothing has changed,
     *     except that {@link #tag} refuses operations from then on
     */
    public boolean advance(VersionVector joined) {
        return advance(joined, HybridTimestamp.ZERO);
    }

    /**
     * Records that the object has joined the state of a peer, like {@link #advance(VersionVector)}. Later operations of this replica get a
     * later time than all in that state, also if its clock is slow.
     *
     * @param joined the version of the peer
     * @param time the {@linkplain Saved#time latest time} of the peer
     * @return whether anything is new
     * @throws LimitExceededException if the time is too far in the future; nothing has changed
     * @throws DuplicateReplicaException if the version includes operations of this replica that it does not know
     */
    public boolean advance(VersionVector joined, HybridTimestamp time) {
        own.checkKnown(joined.get(self.id));
        clock.check(time);
        return replay(joined, time);
    }

    /* continues from what a peer has saved, including the operations that wait there */
    boolean advance(Saved<O> peer) {
        for (Saved.Pending<O> each : peer.pending()) {
            Tagged<O> operation = each.operation();
            Origin<O> origin = origins.get(operation.dot().replica());
            if (!arrivalCheck.isKnown(origin, operation)) {
                own.checkKnown(
                        origin == self
                                ? operation.dot().counter()
                                : operation.dependencies().get(self.id));
            }
        }
        boolean isNew = advance(peer.delivered(), peer.time());
        int before = pending();
        peer.pending().forEach(this::restore);
        return isNew || pending() > before;
    }

    /* continues from what this replica has saved, under the same replica ID or another one */
    void replay(Saved<O> saved) {
        replay(saved.delivered(), saved.time());
        own.noteUsed(saved.dependencies().get(self.id));
        saved.pending().forEach(this::restore);
    }

    /**
     * Records that the object has joined a state from this replica's own storage. Unlike {@link #advance}, accepts unknown operations of
     * this replica.
     *
     * @param joined the last applied operation of each replica
     * @param time a time that is not before those of these operations
     * @return whether anything is new
     */
    public boolean replay(VersionVector joined, HybridTimestamp time) {
        clock.resumeAfter(time);
        noteTime(time);
        return raise(joined);
    }

    private boolean raise(VersionVector joined) {
        List<Origin<O>> raised = new ArrayList<>();
        joined.forEach((id, counter) -> {
            Origin<O> origin = origins.register(origins.get(id));
            if (origin.delivered < counter) {
                origin.delivered = counter;
                frontier.add(origin);
                raised.add(origin);
            }
        });
        if (stability != null) {
            stability.observe(self.id, joined);
        }
        buffer.dropDelivered(raised);
        return !raised.isEmpty();
    }

    /**
     * Returns the version of the delivered operations, including those of this replica. A peer with a greater version can send the missing
     * ones.
     *
     * @return the version; takes O(replicas)
     */
    public VersionVector delivered() {
        return origins.delivered();
    }

    /** Returns the number of operations that were accepted and not delivered yet. */
    public int pending() {
        return buffer.pending();
    }

    /**
     * Returns the total size of these operations.
     *
     * @return the sum of their sizes in bytes
     */
    public long pendingBytes() {
        return buffer.pendingBytes();
    }

    /**
     * Returns the operations that others wait for and that have not arrived. A replica that has them should send them again. Does not
     * include a lost operation that nothing here depends on, nor the dependencies of refused operations; to find those, compare {@link
     * #delivered} with a peer's version. If a peer sends operations in the order in which it delivered them, they are never refused for
     * lack of room.
     *
     * @return exactly those dots; takes O(n log n) for n pending operations with their dependencies
     */
    public CausalContext missing() {
        return Gaps.among(origins);
    }

    /**
     * Starts to track which operations are causally stable; without this call, there is no such cost. Call it at the beginning: what
     * replicas delivered earlier is only known when they {@linkplain CausalStability#observe report} it. A restored delivery continues to
     * track what was saved.
     *
     * @param members all replicas that create operations or have to receive them; this one is always a member
     * @return the tracker, used to add and retire members and to see which one is behind
     * @throws IllegalStateException if stability is already tracked
     */
    public CausalStability trackStability(Collection<ReplicaId> members) {
        if (stability != null) {
            throw new IllegalStateException("stability is tracked already, of " + stability.members());
        }
        CausalStability tracked = new CausalStability(self.id, members);
        tracked.observe(self.id, delivered());
        stability = tracked;
        return tracked;
    }

    /**
     * Returns the tracker of causal stability.
     *
     * @return the tracker, empty if stability is not tracked
     */
    public Optional<CausalStability> stability() {
        return Optional.ofNullable(stability);
    }

    /**
     * Returns the data to store across a restart, together with the state of the object.
     *
     * @return an immutable copy
     */
    public Saved<O> save() {
        List<Saved.Pending<O>> operations = new ArrayList<>();
        for (Origin<O> origin : origins.sorted()) {
            origin.forEach(arrived -> operations.add(new Saved.Pending<>(arrived.operation, arrived.bytes)));
        }
        return new Saved<>(
                self.id,
                delivered(),
                own.addedTo(frontier.dependencies()),
                latest,
                operations,
                stability().map(CausalStability::snapshot));
    }

    /* returns the latest time that was created or accepted */
    HybridTimestamp latest() {
        return latest;
    }

    /* a test compares this with the number of operations */
    long lookups() {
        return buffer.lookups();
    }

    /**
     * Checks the invariants of the representation.
     *
     * @throws IllegalStateException if one is violated, which is a bug in this library
     */
    public void checkInvariants() {
        buffer.check();
    }

    @Override
    public String toString() {
        return "CausalDelivery[delivered " + delivered() + ", pending " + pending() + "]";
    }

    /**
     * The limits for waiting operations. In addition to its own size, a waiting operation takes some heap, and more for each dependency.
     *
     * @param maxWaiting the maximum number of operations that wait for others, from 0
     * @param maxWaitingBytes the maximum total size of these operations, from 0
     * @param maxAhead how many operations of one replica may lie between the last delivered one and a received operation or dependency,
     * from 1
     */
    public record Limits(int maxWaiting, long maxWaitingBytes, long maxAhead) {

        /** 100,000 waiting operations of 64 MiB in total, a million ahead. */
        public static final Limits DEFAULT = new Limits(100_000, 64L << 20, 1_000_000);

        /** Refuses numbers that are out of range. */
        public Limits {
            if (maxWaiting < 0 || maxWaitingBytes < 0 || maxAhead < 1) {
                throw new IllegalArgumentException(
                        "maxWaiting and maxWaitingBytes must be 0 or more, maxAhead 1 or more: " + maxWaiting + ", "
                                + maxWaitingBytes + ", " + maxAhead);
            }
        }
    }
}
