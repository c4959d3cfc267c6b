// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.listen;

import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The calls of one sink. The thread that made a change makes them. It also makes those that other threads add meanwhile, since a switch of
 * threads would cost more than most pushes; after 100 ms it leaves them to an executor.
 */
final class SinkQueue extends CallbackQueue {

    private static final long HELP_NANOS = 100_000_000;

    private final LongSupplier ticker;
    private final Executor spare;
    private final BooleanSupplier hasNetwork;

    /** Creates a queue; the last argument says whether messages of peers arrive on a thread that must not wait for a sink. */
    SinkQueue(BooleanSupplier isDurable, LongSupplier ticker, Executor spare, BooleanSupplier hasNetwork) {
        super(isDurable);
        this.ticker = ticker;
        this.spare = spare;
        this.hasNetwork = hasNetwork;
    }

    @Override
    Executor executor() {
        return spare;
    }

    @Override
    public void deliver(boolean fromPeer) {
        long own = added();
        if (!beginIfDue(fromPeer)) {
            return;
        }
        if (fromPeer && hasNetwork.getAsBoolean()) {
            hand(spare);
            return;
        }
        boolean isHelping = false;
        long since = 0;
        while (callNext()) {
            if (taken() < own || size() == 0) {
                continue;
            }
            if (!isHelping) {
                isHelping = true;
                since = ticker.getAsLong();
            } else if (ticker.getAsLong() - since > HELP_NANOS) {
                hand(spare);
                return;
            }
        }
    }
}
