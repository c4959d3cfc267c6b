// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;

/**
 * The format of causal contexts: the intervals of each replica, each as the gap before it and its length, both reduced by their minimum.
 */
final class ContextFormat implements WireFormat<CausalContext> {

    static final ContextFormat INSTANCE = new ContextFormat();

    private ContextFormat() {}

    @Override
    public void write(CausalContext context, WireOutput out) {
        out.writeSize(context.originCount());
        if (!context.isEmpty()) {
            context.forEachInterval(new Writer(context, out));
        }
    }

    /* Two intervals never touch, so the next one starts at least 2 after the end of the previous one, and the first at 1 or later. */
    private static final class Writer implements CausalContext.IntervalConsumer {
        private final CausalContext context;
        private final WireOutput out;
        private int left;
        private long least;

        Writer(CausalContext context, WireOutput out) {
            this.context = context;
            this.out = out;
        }

        @Override
        public void accept(ReplicaId origin, long low, long high) {
            if (left == 0) {
                left = context.intervalCount(origin);
                least = 1;
                out.writeReplica(origin);
                out.writeSize(left);
            }
            out.writeCount(low - least);
            out.writeCount(high - low);
            least = high + 2;
            left--;
        }
    }

    @Override
    public CausalContext read(WireInput in) {
        int size = in.readSize();
        if (size == 0) {
            return CausalContext.empty();
        }
        CausalContext.Builder context = new CausalContext.Builder();
        ReplicaId before = null;
        for (int origins = size; origins > 0; origins--) {
            ReplicaId origin = in.readReplica();
            if (before != null && before.compareTo(origin) >= 0) {
                throw WireInput.corrupt("replicas of a context that are not ascending");
            }
            before = origin;
            readIntervals(origin, in, context);
        }
        return context.build();
    }

    private static void readIntervals(ReplicaId origin, WireInput in, CausalContext.Builder context) {
        int intervals = in.readSize();
        if (intervals == 0) {
            throw WireInput.corrupt("a replica of a context without a dot");
        }
        long least = 1;
        for (int left = intervals; left > 0; left--) {
            long low = least + in.readCount();
            long high = low + in.readCount();
            /* least is negative after an interval that ends at Long.MAX_VALUE or one below */
            if (least < 1 || low < least || high < low) {
                throw WireInput.corrupt("an interval of event numbers overflows");
            }
            context.add(origin, low, high);
            least = high + 2;
        }
    }
}
