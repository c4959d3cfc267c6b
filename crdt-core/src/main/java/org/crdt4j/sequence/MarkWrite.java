// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;
import org.jspecify.annotations.Nullable;

/**
 * One write of a mark. Of two writes, the greater wins.
 *
 * @param key its key in the store
 * @param dot its event
 * @param time its time
 * @param mark the mark
 */
record MarkWrite(String key, Dot dot, HybridTimestamp time, Mark mark) implements Comparable<MarkWrite> {

    /** Returns the writes under a key, which is one unless several replicas have restored or moved the mark concurrently. */
    static List<MarkWrite> under(String key, @Nullable DotFun<Stamped<Mark>> writes) {
        List<MarkWrite> all = new ArrayList<>(1);
        for (int index = 0; writes != null && index < writes.size(); index++) {
            Stamped<Mark> write = writes.value(index);
            Mark mark = write.value();
            if (mark != null) {
                all.add(new MarkWrite(key, writes.dot(index), write.time(), mark));
            }
        }
        return all;
    }

    /** Returns the last write under each of some keys, ascending. Marks that are written again in this order keep their ranking. */
    static List<MarkWrite> lastUnder(Collection<String> keys, RichStore store) {
        List<MarkWrite> writes = new ArrayList<>();
        for (String key : keys) {
            List<MarkWrite> concurrent = under(key, store.marks().get(key));
            if (!concurrent.isEmpty()) {
                writes.add(concurrent.get(concurrent.size() - 1));
            }
        }
        Collections.sort(writes);
        return writes;
    }

    /** Returns a new write of this mark with other ends. It keeps its time, so later marks still win. */
    DotFun<Stamped<Mark>> again(Mark moved, ReplicaContext context) {
        return DotFun.of(context.nextDot(), new Stamped<>(time, moved));
    }

    /* two keys have the same dot only if a faulty replica has sent them */
    @Override
    public int compareTo(MarkWrite other) {
        int byTime = time.compareTo(other.time);
        int byDot = byTime != 0 ? byTime : dot.compareTo(other.dot);
        return byDot != 0 ? byDot : key.compareTo(other.key);
    }
}
