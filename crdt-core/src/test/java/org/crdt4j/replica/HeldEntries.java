// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.BitSet;
import java.util.function.Supplier;
import org.crdt4j.codec.Codec;

/**
 * Counts the keys that a replica encodes or hashes while it holds its lock. Two holds count as one unless a key is used between them, or they belong
 * to different steps.
 */
final class HeldEntries {

    /** A key that reports its uses. */
    final class CountedKey {

        private final int number;

        CountedKey(int number) {
            this.number = number;
        }

        @Override
        public boolean equals(Object other) {
            return other instanceof CountedKey key && number == key.number;
        }

        @Override
        public int hashCode() {
            return use(this);
        }
    }

    final Codec codec = Codec.builder()
            .register(CountedKey.class, 100, (CountedKey key) -> use(key), (Integer number) -> new CountedKey(number))
            .build();

    /** Runs whenever a step uses a key while the lock is free. */
    Runnable outsideTheLock = () -> {};

    private final BitSet inThisHold = new BitSet();
    private Replica watched;
    private int keys;
    private int most;
    private int uses;

    CountedKey newKey() {
        return new CountedKey(keys++);
    }

    private int use(CountedKey key) {
        if (watched != null) {
            uses++;
            if (watched.parts().lock().isHeld()) {
                inThisHold.set(key.number);
            } else {
                endHold();
                outsideTheLock.run();
            }
        }
        return key.number;
    }

    private void endHold() {
        most = Math.max(most, inThisHold.cardinality());
        inThisHold.clear();
    }

    /** Counts during one call of a replica. */
    <R> R step(Replica replica, Supplier<R> call) {
        watched = replica;
        try {
            return call.get();
        } finally {
            watched = null;
            endHold();
        }
    }

    /** Returns the most keys of one hold since the previous call. */
    int takeMost() {
        int result = most;
        most = 0;
        return result;
    }

    /** Returns how often a step has used a key, with or without the lock. */
    int uses() {
        return uses;
    }
}
