// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.counter;

import java.math.BigInteger;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.Reissue;
import org.crdt4j.causality.Revival;
import org.crdt4j.counter.CountStore.Entry;
import org.jspecify.annotations.Nullable;

/** Counts again what an expiry has reset, see {@link CountStore#revived}. A reset cannot be undone, so it goes into this replica's entry. */
final class CountRevival {

    private CountRevival() {}

    static CountStore of(CountStore present, CountStore earlier, Revival revival, Reissue events) {
        if (revival.takesBack()) {
            Revival.Count count = revival.next();
            Entry own = present.entryOf(revival.author());
            boolean stillCounts = own != null && own.birth() <= count.event() && own.resetEvent() < count.event();
            return stillCounts ? adding(own, BigInteger.valueOf(count.amount()).negate(), events) : present.bottom();
        }
        BigInteger lost = earlier.entries().stream()
                .map(entry -> lost(entry, present.entryOf(entry.origin()), revival.expired()))
                .reduce(BigInteger.ZERO, BigInteger::add);
        CountStore delta = adding(present.entryOf(revival.author()), lost, events);
        revival.add(
                delta.isEmpty()
                        ? new Revival.Count(0, 0)
                        : new Revival.Count(delta.entry(0).event(), lost.longValue()));
        return delta;
    }

    /* A reset beyond the expired events is one of the application, and stays. */
    private static BigInteger lost(Entry before, @Nullable Entry now, DotCover expired) {
        Entry reset = now == null || now.birth() != before.birth() ? before.reset() : now;
        return expired.covers(reset.origin(), reset.resetEvent())
                ? BigInteger.valueOf(reset.resetTotal()).subtract(BigInteger.valueOf(before.resetTotal()))
                : BigInteger.ZERO;
    }

    /* adds nothing if the running total would not fit */
    private static CountStore adding(@Nullable Entry own, BigInteger amount, Reissue events) {
        BigInteger total = amount.add(BigInteger.valueOf(own == null ? 0 : own.total()));
        if (amount.signum() == 0 || Math.max(amount.bitLength(), total.bitLength()) >= Long.SIZE) {
            return CountStore.empty();
        }
        Dot dot = events.next();
        CountStore delta = CountStore.of(
                own == null
                        ? new Entry(dot.replica(), dot.counter(), dot.counter(), total.longValue(), 0, 0)
                        : new Entry(
                                own.origin(),
                                own.birth(),
                                dot.counter(),
                                total.longValue(),
                                own.resetEvent(),
                                own.resetTotal()));
        events.replace(delta); // the context also needs the dot with which the entry began
        return delta;
    }
}
