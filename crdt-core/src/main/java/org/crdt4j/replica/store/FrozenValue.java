// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Supplier;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.crdt.CausalInternals;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.replica.types.TypeRow;
import org.crdt4j.replica.types.TypeRows;
import org.jspecify.annotations.Nullable;

/**
 * The value of a readable object at one moment. Reading it needs no lock.
 *
 * @param value returns the value, or throws what the object throws
 * @param visibleDots passes on the dots of the visible content; none for an expiring map
 * @param knownValue the value if the snapshot had to compute it, and otherwise null
 */
public record FrozenValue(
        Supplier<Object> value,
        Consumer<DotConsumer> visibleDots,
        @Nullable Object knownValue) {

    /** Takes a snapshot. The caller holds the replica's lock. If a copy can share the state, the value is computed later from that copy. */
    public static FrozenValue of(ObjectEntry<?, ?, ?> entry, ReplicaState state) {
        return of(entry, state, live -> live.value());
    }

    /** Like {@link #of(ObjectEntry, ReplicaState)}, for the value that an audit compares. */
    public static FrozenValue forAudit(ObjectEntry<?, ?, ?> entry, ReplicaState state) {
        return of(
                entry,
                state,
                live -> live instanceof CausalCrdt<?, ?> causal ? CausalInternals.auditedValue(causal) : live.value());
    }

    private static FrozenValue of(ObjectEntry<?, ?, ?> entry, ReplicaState state, Function<Crdt<?, ?>, Object> read) {
        boolean isShared = entry instanceof DotlessEntry
                ? TypeRows.of(entry.crdt()).copying() == TypeRow.Copying.SHARED
                : entry.canBeCopied();
        if (!isShared) {
            return presentValue(entry, read);
        }
        Object content = entry.content();
        CausalContext clock = entry.clock().snapshot();
        Supplier<ObjectEntry<?, ?, ?>> copy =
                () -> entry.with(content, new ObjectContext(state, new MutableCausalContext(clock)));
        return new FrozenValue(
                () -> read.apply(copy.get().crdt()), action -> copy.get().forEachVisibleDot(action), null);
    }

    private static FrozenValue presentValue(ObjectEntry<?, ?, ?> entry, Function<Crdt<?, ?>, Object> read) {
        try {
            Object value = entry.hold(live -> read.apply(live));
            return new FrozenValue(() -> value, action -> {}, value);
        } catch (RuntimeException noValue) {
            Supplier<Object> refusal = () -> {
                throw noValue;
            };
            return new FrozenValue(refusal, action -> {}, null);
        }
    }
}
