// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.SmallCover;

/**
 * The format of causal contexts: the intervals of each replica, each as the gap before it and its length, both reduced by their minimum.
 */
final class ContextFormat implements WireFormat<CausalContext> {

    static final ContextFormat INSTANCE = new ContextFormat();

    private ContextFormat() {}

    @Override
    public void write(CausalContext context, WireOutput out) {
        out.writeSize(context.originCount());
        for (int index = 0; index < context.originCount(); index++) {
            long[] bounds = context.intervals(index);
            out.writeReplica(context.origin(index));
            out.writeSize(bounds.length / 2);
            /* Two intervals never touch, so the next one starts at least 2 after the end of the previous one, and the first at 1 or later. */
            long least = 1;
            for (int at = 0; at < bounds.length; at += 2) {
                out.writeCount(bounds[at] - least);
                out.writeCount(bounds[at + 1] - bounds[at]);
                least = bounds[at + 1] + 2;
            }
        }
    }

    @Override
    public CausalContext read(WireInput in) {
        int size = in.readSize();
        if (size == 0) {
            return CausalContext.empty();
        }
        ReplicaId origin = in.readReplica();
        int intervals = in.readSize();
        if (size == 1 && intervals == 1) {
            long low = readBound(1, in);
            return CausalContext.ofInterval(origin, low, readBound(low, in));
        }
        CausalContext.Builder context = new CausalContext.Builder(size);
        readIntervals(origin, intervals, in, context);
        for (int left = size - 1; left > 0; left--) {
            ReplicaId next = in.readReplica();
            if (origin.compareTo(next) >= 0) {
                throw WireInput.corrupt("replicas of a context that are not ascending");
            }
            origin = next;
            readIntervals(origin, in.readSize(), in, context);
        }
        return context.build();
    }

    private static void readIntervals(ReplicaId origin, int intervals, WireInput in, CausalContext.Builder context) {
        if (intervals == 0) {
            throw WireInput.corrupt("a replica of a context without a dot");
        }
        long least = 1;
        for (int left = intervals; left > 0; left--) {
            long low = readBound(least, in);
            long high = readBound(low, in);
            context.add(origin, low, high);
            least = high + 2;
        }
    }

    private static long readBound(long least, WireInput in) {
        long bound = least + in.readCount();
        /* least is negative after an interval that ends at Long.MAX_VALUE or one below */
        if (least < 1 || bound < least) {
            throw WireInput.corrupt("an interval of event numbers overflows");
        }
        return bound;
    }

    /** Writes a context of one or two dots without creating it. Returns false, and writes nothing, if the cover does not tell its dots. */
    static boolean writeIfFew(SmallCover cover, WireOutput out) {
        SmallCover.TwoDots two = cover.twoDots();
        if (two != null) {
            writeDots(two.origin(), two.earlier(), two.later(), out);
            return true;
        }
        Dot only = cover.onlyDot();
        if (only != null) {
            writeDots(only.replica(), only.counter(), only.counter(), out);
        }
        return only != null;
    }

    private static void writeDots(ReplicaId origin, long earlier, long later, WireOutput out) {
        boolean isOneInterval = later - earlier < 2;
        out.writeSize(1);
        out.writeReplica(origin);
        out.writeSize(isOneInterval ? 1 : 2);
        out.writeCount(earlier - 1);
        out.writeCount(isOneInterval ? later - earlier : 0);
        if (!isOneInterval) {
            out.writeCount(later - earlier - 2);
            out.writeCount(0);
        }
    }
}
