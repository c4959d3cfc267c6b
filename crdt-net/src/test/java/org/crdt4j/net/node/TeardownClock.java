// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.function.LongSupplier;

/**
 * The real time for the nodes of a test, which runs faster when the test is over. A node that is closed while it is cut off or has no data
 * searches five seconds for a peer, and the test need not wait for that.
 */
final class TeardownClock implements LongSupplier {
    private static final int GAIN = 20;

    private volatile long endOfTest;
    private volatile boolean isOver;

    void speedUp() {
        endOfTest = System.nanoTime();
        isOver = true;
    }

    @Override
    public long getAsLong() {
        return isOver ? endOfTest + GAIN * (System.nanoTime() - endOfTest) : System.nanoTime();
    }
}
