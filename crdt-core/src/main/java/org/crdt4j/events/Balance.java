// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The stock of an article after all events up to a time. That is the time of an event and never that of a clock, so a
 * node whose clock is far ahead cannot close the future.
 */
record Balance(Instant until, long units) implements Summary<Balance> {

    static final Balance NONE = new Balance(Instant.MIN, 0);
    static final Layout<Balance> LAYOUT =
            new Layout<>(5, stored -> new Balance((Instant) stored.get(1), (Long) stored.get(2)));

    static String key(String article) {
        return Keys.escaped(Keys.checked(article, "article"));
    }

    static Balance orNone(@Nullable Balance balance) {
        return balance == null ? NONE : balance;
    }

    boolean covers(Instant time) {
        return !time.isAfter(until);
    }

    @Override
    public Balance join(Balance other) {
        return (until.equals(other.until) ? units <= other.units : until.isAfter(other.until)) ? this : other;
    }

    @Override
    public List<?> stored() {
        return LAYOUT.of(until, units);
    }
}
