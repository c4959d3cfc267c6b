// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.objects;

import java.util.Iterator;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Decoded;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.internal.Article;
import org.crdt4j.op.OperationObject;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.message.Fingerprint;
import org.crdt4j.replica.message.Message;
import org.jspecify.annotations.Nullable;

/**
 * One named object of a replica: its type, its live state, and its clock, that is what is reflected on it. A causal type keeps its
 * causal context in this very clock.
 *
 * <p>Whoever uses the live object holds the replica's lock and has closed this entry, but for {@link #ask}.
 */
public abstract sealed class ObjectEntry<T extends Crdt<D, C>, D extends Delta<D>, C> extends ObjectLock
        permits DottedEntry, DotlessEntry, UnreadableEntry {

    private final String name;
    private final CrdtType<T, D, C> type;
    private T crdt;
    private final ReplicaContext context;
    private long countedHigh;
    private long countedLow;
    private int foundIn;
    private boolean isCounted = true;

    /* whether the replica holds this entry under its name; saves looking that up at each change */
    boolean isIndexed;

    ObjectEntry(String name, CrdtType<T, D, C> type, T crdt, ReplicaContext context) {
        this.name = name;
        this.type = type;
        this.crdt = crdt;
        this.context = context;
    }

    public static <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> of(
            String name, CrdtType<T, D, C> type, ReplicaContext context, BatchLimits batchLimits) {
        return type instanceof CausalType<?, ?, ?> causal
                ? causal(name, causal, context, batchLimits)
                : new DotlessEntry<>(name, type, context, batchLimits);
    }

    /* a causal type's live objects are causal, which the compiler cannot see here */
    @SuppressWarnings({"unchecked", "rawtypes"})
    private static <T extends Crdt<D, C>, D extends Delta<D>, C> ObjectEntry<T, D, C> causal(
            String name, CausalType<?, ?, ?> causal, ReplicaContext context, BatchLimits batchLimits) {
        return (ObjectEntry<T, D, C>) new DottedEntry(name, causal, context, batchLimits);
    }

    public final String name() {
        return name;
    }

    public final CrdtType<T, D, C> type() {
        return type;
    }

    /** The live object, for whoever has {@linkplain Visibility#close closed} this entry or is the only one to know it. */
    public final T crdt() {
        return crdt;
    }

    /**
     * Asks the object something, without the replica's lock: waits for nobody but who is at this very object, and not for long.
     */
    public final <R> R ask(Function<? super T, ? extends R> query, Visibility visibility) {
        while (!enter()) {
            ObjectEntry<T, D, C> before = visibility.before(this);
            if (before != null) {
                return before.ask(query, visibility);
            }
            awaitLeave();
        }
        try {
            return query.apply(crdt);
        } finally {
            leave();
        }
    }

    /** Does something with the object, for whoever holds the replica's lock, also while it is closed. */
    public final <R> R hold(Function<? super T, ? extends R> use) {
        boolean entered = close();
        try {
            return use.apply(crdt);
        } finally {
            if (entered) {
                leave();
            }
        }
    }

    void compact(VersionVector stable) {
        hold(live -> {
            live.compact(stable);
            return live;
        });
    }

    public final MutableCausalContext clock() {
        return context.context();
    }

    /** Up to where events are reflected here that neither the clock nor the version covers, see {@link ObjectContext}. */
    public final VersionVector floor() {
        return context instanceof ObjectContext surroundings ? surroundings.floor() : VersionVector.empty();
    }

    /** All that is reflected here, also what the clock does not say since the object was dropped meanwhile. */
    final VersionVector reflected() {
        return context instanceof ObjectContext surroundings ? surroundings.reflected() : clock().vector();
    }

    /** Notes that all events up to here are reflected on this object. */
    public final void raiseFloor(VersionVector reflected) {
        if (!reflected.isEmpty() && context instanceof ObjectContext surroundings) {
            surroundings.raiseFloor(reflected);
        }
    }

    /** This very object, if it is of that type. */
    @SuppressWarnings("unchecked")
    public <U extends Crdt<E, B>, E extends Delta<E>, B> ObjectEntry<U, E, B> as(CrdtType<U, E, B> wanted) {
        checkType(wanted);
        return (ObjectEntry<U, E, B>) this;
    }

    final void checkType(CrdtType<?, ?, ?> wanted) {
        if (!type.name().equals(wanted.name())) {
            throw new IllegalArgumentException("'" + name + "' is " + Article.with(type.name()) + ", not "
                    + Article.with(wanted.name()) + ": take another name");
        }
    }

    /** Lets this object go on in the surroundings of another identity, which have the same clock. */
    abstract void renew(ReplicaContext context);

    final void replaceBy(T renewed) {
        crdt.observe(null);
        crdt = renewed;
    }

    /** The same in other surroundings, whose clock says what is in it: it can be changed, and forgotten, without this one noticing. */
    public abstract ObjectEntry<T, D, C> copy(ReplicaContext context);

    /** Whether a copy shows the same value. */
    public abstract boolean canBeCopied();

    /** The object as a row for a peer that has seen so much. Its content is plain: the message around it is compressed as a whole. */
    public abstract Message.Row row(VersionVector peerSaw, Codec codec);

    /** The whole object as a row, as it is now; it is encoded when it is asked for, which needs no lock. */
    public Supplier<Message.Row> frozenRow(Codec codec) {
        Message.Row row = row(VersionVector.empty(), codec);
        return () -> row;
    }

    /** The same, but dots that are left out may be summarised, for a peer that can ask again if that does not do. */
    public Message.Row shortRow(VersionVector peerSaw, Codec codec) {
        return row(peerSaw, codec);
    }

    /**
     * The pieces of the row for a peer that has seen so much, as the object is now. They are made without the replica's lock.
     *
     * @param peerSaw what the peer has seen
     * @param codec for the content
     * @param lost told of entries that cannot be encoded, which are then left out; null if there must be none
     */
    public abstract Iterator<Message.Row> pieces(
            VersionVector peerSaw, Codec codec, @Nullable Consumer<RuntimeException> lost);

    /** Whether the object is certainly too large for one row to a peer that has seen so much. Looks at no more dots than a row may have. */
    public boolean isTooLarge(VersionVector peerSaw) {
        return false;
    }

    /** A row's content, checked; nothing is changed yet. */
    public abstract Decoded<D> decode(Message.Row row, Codec codec, HybridTimestamp notAfter);

    /** The content of a fresh event, checked; nothing is changed yet. */
    public Decoded<D> decodeDelta(Message.Row row, Codec codec, HybridTimestamp notAfter) {
        return codec.decode(type.format(), row.content(), notAfter);
    }

    /** The events of others that a delta says were seen, and of what it replaces; none if the type has no dots. */
    public abstract CausalContext contextOf(D delta);

    /** Notes what a fresh event has removed here, for rows to peers that have not seen it. */
    public void noteRemovals(D delta, ReplicaId maker, long event) {}

    /** Notes what a row has removed here, which was at a version before and came from a peer that had seen so much. */
    public void noteRemovals(Message.Row row, D content, VersionVector before, DotCover senderSaw) {}

    /** The live dots; none if the type has no dots. */
    public abstract void forEachDot(DotConsumer action);

    /** The dots of what is visible; none if the type has no dots. */
    public void forEachVisibleDot(DotConsumer action) {}

    /** Whether any event is reflected on this object; one that was only asked for has none. */
    public final boolean isUsed() {
        return !clock().snapshot().isEmpty();
    }

    /** Joins a row's content. */
    public abstract boolean join(Message.Row row, D content, DotCover senderSaw);

    /** What remains when a scan finds this object absent at a peer that has seen so much; false if nothing changes. */
    public abstract boolean joinAbsence(VersionVector senderSaw);

    /** Takes over what the same object holds at a peer that has seen the same and has something else. Returns the delta. */
    public abstract D unite(ObjectEntry<T, D, C> theirs);

    /** Whether nothing is left that anybody needs. */
    abstract boolean isEmpty();

    /** What a peer must have as well, if it is at the same version. */
    public abstract Fingerprint visibleFingerprint(long secret);

    /** What is visible and what is reflected: who has the same needs nothing of this object. */
    Fingerprint fingerprint(long secret) {
        return visibleFingerprint(secret).plus(clockFingerprint(secret));
    }

    /** What is reflected on this object. */
    final Fingerprint clockFingerprint(long secret) {
        long object = Fingerprint.hashName(name);
        Fingerprint[] sum = {Fingerprint.ZERO};
        clock().snapshot()
                .forEachInterval(
                        (origin, low, high) -> sum[0] = sum[0].plus(Fingerprint.of(secret, ~object, origin, low))
                                .plus(Fingerprint.of(secret, ~object, origin, -high)));
        return sum[0];
    }

    /** Joins the content of a fresh event. */
    public final boolean joinDelta(D content) {
        return crdt.join(content);
    }

    /** Removes what is seen here. */
    public abstract D delete();

    /** Takes back what own events from a number on have put here. Returns the delta that says what remains of the given one. */
    public abstract D withdraw(D delta, ReplicaId self, long first);

    /** How the visible fingerprint has changed since this was asked last. */
    final Fingerprint recount(long secret) {
        return count(visibleFingerprint(secret));
    }

    /** Takes a visible fingerprint that is known; returns how it has changed. */
    final Fingerprint count(Fingerprint now) {
        Fingerprint difference = new Fingerprint(now.high() - countedHigh, now.low() - countedLow);
        countedHigh = now.high();
        countedLow = now.low();
        isCounted = true;
        return difference;
    }

    /** Whether nothing has changed since the fingerprint was taken. */
    final boolean isCounted() {
        return isCounted;
    }

    /** Whether an application saw anything here when the fingerprint was asked last. */
    public final boolean isVisible() {
        return countedHigh != 0 || countedLow != 0;
    }

    /** Whether this is the first time that a search comes upon this object; searches have numbers of their own. */
    final boolean isFoundFirstIn(int search) {
        boolean isFirst = foundIn != search;
        foundIn = search;
        return isFirst;
    }

    /** The object itself, if it is operation-based. */
    public Optional<OperationObject<?, ?, ?, ?>> operations() {
        return Optional.empty();
    }

    /** Notes that the visible fingerprint has to be asked again; returns whether nobody had noted that before. */
    final boolean markChanged() {
        boolean isFirst = isCounted;
        isCounted = false;
        return isFirst;
    }
}
