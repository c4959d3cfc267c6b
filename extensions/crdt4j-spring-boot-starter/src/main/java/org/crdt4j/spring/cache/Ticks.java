// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spring.cache;

import java.util.concurrent.atomic.AtomicLong;

/** The time by which loads, transactions and invalidations are ordered: one counter for the process, which each invalidation advances. */
final class Ticks {

    private static final AtomicLong COUNTER = new AtomicLong();

    private Ticks() {}

    static long now() {
        return COUNTER.get();
    }

    static long next() {
        return COUNTER.incrementAndGet();
    }
}
