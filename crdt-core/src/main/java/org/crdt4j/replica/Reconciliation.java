// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.objects.ObjectEntry;
import org.crdt4j.replica.objects.ReplicaCounters;
import org.crdt4j.replica.objects.ReplicaState;
import org.crdt4j.replica.protocol.Comparison;
import org.crdt4j.replica.protocol.Replies;
import org.crdt4j.replica.protocol.Response;

/**
 * Compares objects with those of a peer that has seen the same events and has something else, raises the alarm, and unites both sides.
 * Guarded by the replica's lock.
 */
final class Reconciliation implements Comparison {

    /* A normal answer would make it worse: what the peer has seen and has not got counts as removed, on both sides. So here everything is
     * compared by content, and what only one has gets new events, which spread like any others. One of the two makes them, or a counter
     * would count twice. Both hear the alarm: who compares first sends its own objects back before anything changes (round 2), and if
     * the other one is not to make the events, that one sends its own once more (round 3). Whatever happens meanwhile makes the versions
     * unequal; then all of this is over, and begins anew if there is still a difference when they are equal again. */

    private static final int LAST_ROUND = 3;

    private final ReplicaState state;
    private final ReplicaCounters counters;
    private final Replies replies;
    private final Updates updates;
    private final Function<String, CrdtType<?, ?, ?>> types;
    private final Supplier<Transaction> transactions;
    private final Sinks<Divergence> alarmed;
    private Fingerprint lastMine = Fingerprint.ZERO;
    private Fingerprint lastTheirs = Fingerprint.ZERO;
    private long repetitions;

    Reconciliation(
            ReplicaState state,
            ReplicaCounters counters,
            Replies replies,
            Updates updates,
            Function<String, CrdtType<?, ?, ?>> types,
            Supplier<Transaction> transactions,
            Sinks<Divergence> alarmed) {
        this.state = state;
        this.counters = counters;
        this.replies = replies;
        this.updates = updates;
        this.types = types;
        this.transactions = transactions;
        this.alarmed = alarmed;
    }

    Subscription onDivergence(Consumer<? super Divergence> listener) {
        return alarmed.add(listener);
    }

    /**
     * Whether a difference is to be looked into: comparing reads everything that both hold, so a difference that stays is looked into
     * the first, the second, the fourth time, and so on.
     */
    @Override
    public boolean isDue(Fingerprint mine, Fingerprint theirs) {
        if (!mine.equals(lastMine) || !theirs.equals(lastTheirs)) {
            repetitions = 0;
            lastMine = mine;
            lastTheirs = theirs;
        }
        repetitions++;
        return Long.bitCount(repetitions) == 1;
    }

    /* a counter marks its resets by numbers below 1, which are no events */
    private static CausalContext visibleDots(ObjectEntry<?, ?, ?> entry) {
        MutableCausalContext dots = new MutableCausalContext();
        entry.forEachVisibleDot((origin, counter) -> {
            if (counter > 0) {
                dots.add(origin, counter);
            }
        });
        return dots.snapshot();
    }

    /* an object that knows what the peer has seen of it, and nothing that was received here */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> prepareTheirs(
            String name, CrdtType<T, D, C> type) {
        ReplicaContext surroundings = ReplicaContext.of(state.id(), state.clock(), () -> 0L);
        return ObjectEntry.of(name, type, surroundings, state.batchLimits());
    }

    private boolean isStillTheSame(VersionVector peerSaw) {
        return peerSaw.equals(state.version()) && state.isSettled();
    }

    /** The peer says what it has in a range of names. */
    @Override
    public Response receive(Message.RangeDigest digest) {
        Message.Range range = digest.range();
        boolean differs = isStillTheSame(range.header())
                && !state.contentFingerprint(range.low(), range.high()).equals(digest.fingerprint());
        return differs ? Response.replying(List.of(replies.rangePull(range))) : Response.NOTHING;
    }

    /** The peer sends all of its objects in a range of names. */
    @Override
    public Response receive(Message.RangeRows message) {
        Message.Range range = message.range();
        if (!isStillTheSame(message.seen())) {
            return Response.NOTHING;
        }
        ReplicaId peer = range.answer().sender();
        List<Divergence.Difference> differences = new ArrayList<>();
        boolean[] isMine = new boolean[1];
        updates.update(transactions.get(), transaction -> {
            compare(message, transaction, differences);
            isMine[0] = range.round() > 1 && isToUnite(peer, differences);
            if (!isMine[0]) {
                transaction.forget();
            }
        });
        if (differences.isEmpty()) {
            return Response.NOTHING;
        }
        if (range.round() < LAST_ROUND) {
            alarmed.tell(() -> new Divergence(peer, message.seen(), differences));
        }
        return isMine[0] || range.round() == LAST_ROUND
                ? Response.NOTHING
                : new Response(false, replies.comparison(range.low(), range.high(), range.round() + 1));
    }

    private void compare(Message.RangeRows message, Transaction transaction, List<Divergence.Difference> differences) {
        Set<String> listed = new HashSet<>();
        for (Message.Row row : message.rows()) {
            listed.add(row.name());
            compare(row, transaction, differences);
        }
        List<ObjectEntry<?, ?, ?>> unlisted = new ArrayList<>(
                state.objects().between(message.range().low(), message.range().high()));
        for (ObjectEntry<?, ?, ?> entry : unlisted) {
            if (entry.isUsed() && !listed.contains(entry.name())) {
                compare(entry, prepareTheirs(entry.name(), entry.type()), transaction, differences);
            }
        }
    }

    private void compare(Message.Row row, Transaction transaction, List<Divergence.Difference> differences) {
        try {
            ObjectEntry<?, ?, ?> mine = state.find(row.name()).orElse(null);
            if (mine == null) {
                mine = state.prepare(row.name(), types.apply(row.type()));
            }
            byte[] content = mine.row(VersionVector.empty(), state.codec()).content();
            if (!mine.isUsed() || !Arrays.equals(content, row.content())) {
                compare(mine, theirs(row, mine.type()), transaction, differences);
            }
        } catch (CrdtException refusal) {
            counters.refused(refusal);
        }
    }

    /* the object as the peer has it */
    private <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> theirs(
            Message.Row row, CrdtType<T, D, C> type) {
        if (!type.name().equals(row.type())) {
            throw row.incompatible(type);
        }
        ObjectEntry<T, D, C> theirs = prepareTheirs(row.name(), type);
        Decoded<D> decoded = theirs.decode(row, state.codec(), state.clock().latestAcceptable());
        state.clock().resumeAfter(decoded.latestTimestamp());
        theirs.join(row, decoded.value(), row.clock());
        return theirs;
    }

    private void compare(
            ObjectEntry<?, ?, ?> mine,
            ObjectEntry<?, ?, ?> theirs,
            Transaction transaction,
            List<Divergence.Difference> differences) {
        CausalContext here = visibleDots(mine);
        CausalContext there = visibleDots(theirs);
        Divergence.Difference difference =
                new Divergence.Difference(mine.name(), side(mine, here.minus(there)), side(theirs, there.minus(here)));
        if (transaction.unite(theirs)) {
            differences.add(difference);
        }
    }

    private Divergence.Side side(ObjectEntry<?, ?, ?> entry, CausalContext alone) {
        return new Divergence.Side(
                Explanation.of(entry, state),
                entry.visibleFingerprint(state.secret()).toString(),
                alone);
    }

    /* Whoever made the events in question, for it can be only one; if neither or both did, the lesser one. */
    private boolean isToUnite(ReplicaId peer, List<Divergence.Difference> differences) {
        MutableCausalContext disputed = new MutableCausalContext();
        differences.forEach(difference -> {
            disputed.addAll(difference.here().dots());
            disputed.addAll(difference.there().dots());
        });
        List<ReplicaId> origins = disputed.snapshot().origins();
        boolean isMine = origins.contains(state.id());
        return isMine == origins.contains(peer) ? state.id().compareTo(peer) < 0 : isMine;
    }
}
