// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.DotSet;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;

/**
 * Groups keys into runs: each key of a run has one dot, and the dots are consecutive dots of one replica. Keys with no dot or several dots
 * are written separately.
 */
final class DotRuns implements DotMapFormat.Column<DotSet> {

    @Override
    public void write(EntryOrder<?, DotSet> entries, WireOutput out) {
        DotConsumer dots = out::writeDot;
        int place = 0;
        while (place < entries.size()) {
            int count = entries.dots(place);
            int end = count == 1 ? entries.endOfRun(place) : place + 1;
            out.writeCount(count == 1 ? (end - place) * 2L : count * 2L + 1);
            entries.forEachDot(place, dots);
            place = end;
        }
    }

    @Override
    public void writeOne(DotSet store, WireOutput out) {
        int count = store.size();
        out.writeCount(count == 1 ? 2 : count * 2L + 1);
        store.forEachDot(out::writeDot);
    }

    @Override
    @SuppressWarnings("NullAway") // nothing is skipped
    public List<DotSet> read(int size, WireInput in) {
        return read(size, in, null);
    }

    /** Reads the column, with null in the place of each skipped dot. */
    static List<@Nullable DotSet> read(int size, WireInput in, @Nullable SkippedDots skipped) {
        List<@Nullable DotSet> stores = new ArrayList<>(size);
        while (stores.size() < size) {
            long head = in.readCount();
            if ((head & 1) == 0) {
                readRun(head >>> 1, size, in, stores, skipped);
            } else {
                stores.add(readSet(head >>> 1, in));
            }
        }
        return stores;
    }

    @Override
    public DotSet readOne(WireInput in) {
        long head = in.readCount();
        if ((head & 1) == 1) {
            return readSet(head >>> 1, in);
        }
        if (head != 2) {
            throw badRun(head >>> 1);
        }
        return in.readDot((ReplicaId origin, long counter) -> DotSet.of(origin, counter));
    }

    private static CorruptDataException badRun(long length) {
        return WireInput.corrupt("a run of " + length + " dots");
    }

    private static void readRun(
            long length, int size, WireInput in, List<@Nullable DotSet> stores, @Nullable SkippedDots skipped) {
        if (length == 0 || length > size - stores.size()) {
            throw badRun(length);
        }
        in.readDot((origin, counter) -> {
            if (counter > Long.MAX_VALUE - length) {
                throw WireInput.corrupt("a run of dots overflows");
            }
            for (long offset = 0; offset < length; offset++) {
                boolean isSkipped = skipped != null && skipped.add(origin, counter + offset);
                stores.add(isSkipped ? null : DotSet.of(origin, counter + offset));
            }
            return stores;
        });
    }

    private static DotSet readSet(long size, WireInput in) {
        List<Dot> dots = new ArrayList<>();
        for (long left = size; left > 0; left--) {
            dots.add(in.readDot((ReplicaId origin, long counter) -> new Dot(origin, counter)));
        }
        return DotSet.of(dots.toArray(new Dot[0]));
    }
}
