// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.BitSet;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/** The dots whose entries {@link UnseenEntries} skips. Each is the only dot of a key in the target, and is in the arriving context. */
final class SkippedDots implements DotCover {

    /* This bounds the memory for a long history. Entries whose events get no bit are built. */
    private static final long MAX_BITS_PER_ROW = 256;

    /* The events of a replica have consecutive bits, from its last event backwards. */
    private record Range(int firstBit, int length, long last, long contiguous) {}

    private final CausalContext common;
    private final Map<ReplicaId, Range> ranges = new HashMap<>();
    private final BitSet skippable = new BitSet();
    private final BitSet skipped = new BitSet();
    private final long maxBits;
    private int usedBits;
    private @Nullable ReplicaId recentOrigin;
    private Range recent = new Range(0, 0, 0, 0);

    /** Starts without dots, given the events that both sides have seen. */
    SkippedDots(CausalContext common, DotMap<?, ?> target) {
        this.common = common;
        maxBits = Math.min(Integer.MAX_VALUE, MAX_BITS_PER_ROW * target.size());
        int[] dots = {0};
        int[] onlyBit = {-1};
        DotConsumer note = (origin, counter) -> onlyBit[0] = ++dots[0] == 1 ? bitOf(origin, counter) : -1;
        for (int row = 0; row < target.size(); row++) {
            dots[0] = 0;
            target.forEachDot(row, note);
            if (onlyBit[0] >= 0) {
                skippable.set(onlyBit[0]);
            }
        }
    }

    /* Returns -1 for a dot that has no bit. */
    private int bitOf(ReplicaId origin, long counter) {
        if (origin != recentOrigin) {
            recentOrigin = origin;
            recent = ranges.computeIfAbsent(origin, this::newRange);
        }
        boolean hasBit = recent.last - counter < recent.length
                && (counter <= recent.contiguous || common.covers(origin, counter));
        return hasBit ? recent.firstBit + (int) (recent.last - counter) : -1;
    }

    private Range newRange(ReplicaId origin) {
        int length = (int) Math.min(common.max(origin), maxBits - usedBits);
        usedBits += length;
        return new Range(usedBits - length, length, common.max(origin), common.contiguous(origin));
    }

    /** Adds a dot if its entry may be skipped, and returns whether it may. */
    boolean add(ReplicaId origin, long counter) {
        int bit = bitOf(origin, counter);
        boolean isSkippable = bit >= 0 && skippable.get(bit);
        if (isSkippable) {
            skipped.set(bit);
        }
        return isSkippable;
    }

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        int bit = bitOf(origin, counter);
        return bit >= 0 && skipped.get(bit);
    }
}
