// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The partial map of a delta that puts one event under one key. The same object is the cover of the delta, which contains that event unless
 * a subclass adds more. Subclasses add the data of the event.
 */
abstract sealed class OneDotMap<K, S extends DotStore<S>> extends OneKeyMap<K, S> implements SmallCover
        permits OneAdd, OneWrite {

    private final K key;
    private final ReplicaId origin;
    private final long counter;

    /* Callers check the arguments, and compute them before they create the object. With a branch between the allocation and these
     * assignments, the compiler has to add a barrier of the garbage collector to each of them. */
    OneDotMap(K key, ReplicaId origin, long counter) {
        this.key = key;
        this.origin = origin;
        this.counter = counter;
    }

    /** Checks the arguments of a constructor. */
    static void check(Object key, ReplicaId origin, long counter) {
        Objects.requireNonNull(key, "key");
        Objects.requireNonNull(origin, "origin");
        if (counter < 1) {
            throw new IllegalArgumentException("a dot's counter starts at 1: " + counter);
        }
    }

    @Override
    final K key() {
        return key;
    }

    final ReplicaId origin() {
        return origin;
    }

    final long counter() {
        return counter;
    }

    /** Returns whether the cover has a second dot: that of the event which this one replaces. */
    boolean replacesDot() {
        return false;
    }

    @Override
    public boolean covers(ReplicaId replica, long number) {
        return number == counter && origin.equals(replica);
    }

    @Override
    public final SmallCover smallCover() {
        return this;
    }

    @Override
    public final @Nullable Dot onlyDot() {
        return replacesDot() ? null : new Dot(origin, counter);
    }

    @Override
    public CausalContext context() {
        return CausalContext.of(origin, counter);
    }

    @Override
    public boolean addTo(MutableCausalContext context) {
        return context.add(origin, counter);
    }

    @Override
    final boolean isEmpty(int row) {
        return false;
    }

    @Override
    public final void forEachDot(int row, DotConsumer action) {
        action.accept(origin, counter);
    }

    @Override
    final void joinInto(DotTable<K, S> target, JoinScope scope, @Nullable Observer<? super K, ? super S> observer) {
        target.joinDot(this, scope, observer);
    }
}
