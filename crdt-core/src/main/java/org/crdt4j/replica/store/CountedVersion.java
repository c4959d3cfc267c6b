// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotStore;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CausalCrdt;
import org.crdt4j.internal.Thresholds;
import org.crdt4j.replica.message.Fingerprint;
import org.jspecify.annotations.Nullable;

/**
 * A version of a store with the fingerprint of its visible dots. A fingerprint is a sum, so that of the next version follows from the dots in
 * which the two differ.
 */
record CountedVersion<S extends DotStore<S>>(S store, long secret, Fingerprint fingerprint) {

    /* an object with up to this many dots is hashed whole */
    private static final int MAX_RECOUNTED = Thresholds.of(128);

    /** Returns the present version of an object, given an earlier one if there is any. */
    static <S extends DotStore<S>> CountedVersion<S> of(
            CausalCrdt<S, ?> crdt, String name, long secret, @Nullable CountedVersion<S> earlier) {
        S store = crdt.frozenStore();
        Sum added = new Sum(secret, Fingerprint.hashName(name));
        if (earlier == null || earlier.secret != secret) {
            crdt.forEachVisibleDot(added);
            return new CountedVersion<>(store, secret, new Fingerprint(added.high, added.low));
        }
        Sum gone = new Sum(secret, added.object);
        crdt.forEachChangedDot(earlier.store, store, gone, added);
        Fingerprint change = new Fingerprint(added.high - gone.high, added.low - gone.low);
        return new CountedVersion<>(store, secret, earlier.fingerprint.plus(change));
    }

    /** Whether the store is so large that comparing is cheaper than hashing it. Invisible dots count, since they have to be passed too. */
    boolean isWorthKeeping() {
        return DotLimit.isExceeded(MAX_RECOUNTED, store::forEachDot);
    }

    private static final class Sum implements DotConsumer {

        private final long secret;
        private final long object;
        private long high;
        private long low;

        Sum(long secret, long object) {
            this.secret = secret;
            this.object = object;
        }

        @Override
        public void accept(ReplicaId origin, long counter) {
            Fingerprint one = Fingerprint.of(secret, object, origin, counter);
            high += one.high();
            low += one.low();
        }
    }
}
