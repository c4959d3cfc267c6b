// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.jspecify.annotations.Nullable;

/** The delta of a write that replaces another one. It contains the dot of the replaced write, so it needs no separate context. */
final class Overwrite<K, V> extends OneWrite<K, V> {

    private final ReplicaId replacedOrigin;
    private final long replacedCounter;

    Overwrite(
            K key,
            ReplicaId origin,
            long counter,
            long time,
            @Nullable V value,
            ReplicaId replacedOrigin,
            long replacedCounter) {
        super(key, origin, counter, time, value);
        this.replacedOrigin = replacedOrigin;
        this.replacedCounter = replacedCounter;
    }

    @Override
    boolean replacesDot() {
        return true;
    }

    @Override
    public boolean covers(ReplicaId replica, long number) {
        return super.covers(replica, number) || (number == replacedCounter && replacedOrigin.equals(replica));
    }

    @Override
    public @Nullable Dot supersededDot() {
        boolean isOwn = super.covers(replacedOrigin, replacedCounter);
        return isOwn ? null : new Dot(replacedOrigin, replacedCounter);
    }

    @Override
    public CausalContext context() {
        return CausalContext.of(replacedOrigin, replacedCounter, origin(), counter());
    }

    @Override
    public @Nullable TwoDots twoDots() {
        return replacedOrigin.equals(origin()) && replacedCounter < counter()
                ? new TwoDots(replacedOrigin, replacedCounter, counter())
                : null;
    }

    @Override
    public boolean addTo(MutableCausalContext context) {
        boolean lacked = context.add(replacedOrigin, replacedCounter);
        return super.addTo(context) || lacked;
    }
}
