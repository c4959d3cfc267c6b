// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.hooks.DeclaredChanges;
import org.crdt4j.hooks.Leasing;
import org.crdt4j.platform.Logger;
import org.jspecify.annotations.Nullable;

/** Implements {@link Mergeable}, and the loading of standalone CRDTs, with the states and joins of {@link Crdt}. */
@InternalApi
public final class StandaloneMerge {

    private static final int MANY_REPLICA_IDS = 1_000;

    /* The warning is given once for each class, since the usual cause creates a new object for each request. */
    private static final Set<String> WARNED = ConcurrentHashMap.newKeySet();

    private StandaloneMerge() {}

    static <T extends Crdt<?, ?>> T merge(Mergeable<T> target, T other) {
        String expected = target.crdtType().name();
        String found = other instanceof Mergeable<?> typed
                ? typed.crdtType().name()
                : other.getClass().getName();
        if (!expected.equals(found)) {
            throw new IncompatibleTypeException(
                    "an object of type " + found + " cannot be merged into one of type " + expected);
        }
        Ownership.checkStandalone(other);
        Delta<?> state = other.state();
        Clashes.checkMerge(Ownership.self(target), state, Clashes.namedReplicaIdOf(other));
        joinCopy(Ownership.self(target), other, state);
        return Ownership.self(target);
    }

    static <T extends Crdt<?, ?>> T fork(Mergeable<T> original, @Nullable ReplicaId replicaId) {
        Delta<?> state = Ownership.self(original).state();
        T copy = original.crdtType().create(StandaloneContext.forCopyOf(original, replicaId));
        joinCopy(copy, Ownership.self(original), state);
        return copy;
    }

    /* Histories and leases are no part of the state, so they are passed on here. */
    private static void joinCopy(Crdt<?, ?> target, Crdt<?, ?> source, Delta<?> state) {
        CausalParts.adopt(target, CausalParts.historiesOf(source));
        Leasing leasing = CausalParts.leasingOf(target);
        Leasing ofSource = CausalParts.leasingOf(source);
        if (leasing != null && ofSource != null) {
            CausalContext known = CausalParts.seenBy(target);
            join(target, state);
            leasing.continueLeases(ofSource, known);
        } else {
            join(target, state);
        }
    }

    /** Creates an empty object with the histories of a codec, and with a random replica ID if none is given. */
    @SuppressWarnings("exports") // only this library calls it
    public static <T extends Crdt<?, ?>> T create(
            CrdtType<T, ?, ?> type, @Nullable ReplicaId replicaId, DeclaredChanges changes) {
        StandaloneContext context = new StandaloneContext(replicaId);
        context.adopt(changes);
        return type.create(context);
    }

    /** Decodes bytes for an immediate {@link #mergeStored}. The result may lack what the target has seen, so it has no other use. */
    public static Delta<?> decodeFor(
            Crdt<?, ?> target, CrdtType<?, ?, ?> type, Function<WireFormat<? extends Delta<?>>, Delta<?>> decoder) {
        return UnseenEntries.decode(target, type, decoder);
    }

    /** Merges what a codec with some histories has decoded into an object of the application, and returns whether the state grew. */
    @SuppressWarnings("exports") // only this library calls it
    public static boolean mergeStored(Crdt<?, ?> target, Delta<?> stored, DeclaredChanges changes) {
        Clashes.checkMerge(target, stored, null);
        CausalParts.adopt(target, changes);
        return joinStored(target, stored);
    }

    /** Joins a state or delta of any age, and returns whether the state grew. */
    public static boolean joinStored(Crdt<?, ?> target, Delta<?> stored) {
        StandaloneContext context = StandaloneContext.of(target);
        Leasing leasing = CausalParts.leasingOf(target);
        if (context == null || leasing == null) {
            return join(target, stored);
        }
        CausalContext known = CausalParts.seenBy(target);
        boolean grew = join(target, stored);
        /* An object in use gets the renewals of its peers in this way, and they must count even if a peer's clock is behind. */
        long skew = known.isEmpty() ? 0 : HybridClock.DEFAULT_MAX_SKEW.toMillis();
        leasing.resumeLeases(((Causal<?>) stored).store(), known, context.wallMillis() - skew);
        return grew;
    }

    /** Joins a delta that is known to have the type of the object, and returns whether the state grew. */
    @SuppressWarnings("unchecked")
    public static <D extends Delta<D>> boolean join(Crdt<D, ?> object, Delta<?> delta) {
        boolean grew = object.join((D) delta);
        if (object instanceof Mergeable<?> copy) {
            warnOfManyReplicaIds(copy);
        }
        return grew;
    }

    private static void warnOfManyReplicaIds(Mergeable<?> object) {
        int count = object.replicaIdCount();
        if (count >= MANY_REPLICA_IDS && WARNED.add(object.getClass().getName())) {
            Logger.named(Mergeable.class.getName())
                    .log(
                            Logger.Level.WARNING,
                            "An object of type " + object.crdtType().name() + " has collected " + count
                                    + " replica IDs."
                                    + " Each loaded, forked or deserialized copy that makes a change adds one."
                                    + " Keep a stored object with codec.column(type, place), whose rows do not grow."
                                    + " In a job, add many records to one object, as aggregateByKey does,"
                                    + " instead of merging an object for each record."
                                    + " This is logged once for each class.");
        }
    }
}
