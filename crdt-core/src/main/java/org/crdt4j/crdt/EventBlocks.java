// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.concurrent.atomic.AtomicLong;

/** Gives one object its event numbers, from a sequence that it shares with the other objects of a {@link SharedContext}. */
final class EventBlocks {

    /* Each gap between the numbers of an object stays in its state. So an object that another one has interrupted reserves as many further
     * numbers as it has used, and n events leave at most log2(n) + 1 gaps. An object that writes alone reserves nothing. */

    private final AtomicLong lastShared;
    private long lastUsed;
    private long endOfBlock;
    private long usedCount;

    EventBlocks(AtomicLong lastShared) {
        this.lastShared = lastShared;
    }

    /** Returns the source of numbers for another object. */
    EventBlocks sibling() {
        return new EventBlocks(lastShared);
    }

    /**
     * Takes consecutive numbers and returns the first.
     *
     * @param highestSeen the highest number of its replica ID that the object has seen
     */
    long take(long highestSeen, int count) {
        if (highestSeen != lastUsed) { // the object has merged a copy with the same replica ID
            endOfBlock = 0;
            usedCount = 0;
        }
        long before = Math.addExact(highestSeen, count) <= endOfBlock ? highestSeen : reserve(highestSeen, count);
        lastUsed = before + count;
        usedCount += count;
        return before + 1;
    }

    private long reserve(long highestSeen, int count) {
        while (true) {
            long shared = lastShared.get();
            boolean isInterrupted = shared > Math.max(highestSeen, endOfBlock);
            long before = isInterrupted ? shared : highestSeen;
            long end = Math.addExact(before, isInterrupted ? usedCount + count : count);
            if (lastShared.compareAndSet(shared, end)) {
                endOfBlock = end;
                return before;
            }
        }
    }
}
