// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotCover;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.internal.SortedTree;

/**
 * What replicas tell each other about the marks of a rich text. A notice is a mark of an empty range, so it has no effect at any version.
 *
 * <p>A replica that is behind a compaction may write a mark whose ends others have dropped. They <i>request</i> its place, and its author
 * writes it again, with the same key and time, at visible characters. Others may not have the author's text in its place yet, so they
 * answer only if the author lacks the ends too, or has not answered when the request is stable. Two answers do no harm.
 */
final class MarkRequests {

    /** The key of the notice that each removal of obsolete marks writes. */
    static final String COLLECTED = "!";

    /* the start of the key of a request, which continues with the event of the mark */
    private static final String REQUEST = "?";

    private final RichStore store;
    private final ReplicaContext context;
    private final Map<String, DotFun<Stamped<Mark>>> writes = new HashMap<>();
    private boolean areOpen;

    MarkRequests(RichStore store, ReplicaContext context) {
        this.store = store;
        this.context = context;
    }

    static boolean isNotice(String key) {
        return key.equals(COLLECTED) || key.startsWith(REQUEST);
    }

    /** Returns whether a change of marks contains a removal of obsolete ones. */
    static boolean isCollection(
            DotMap<String, DotFun<Stamped<Mark>>> before, DotMap<String, DotFun<Stamped<Mark>>> after) {
        DotFun<Stamped<Mark>> notice = after.get(COLLECTED);
        return notice != null && !Objects.equals(notice, before.get(COLLECTED));
    }

    /** Returns a new notice. */
    static DotFun<Stamped<Mark>> notice(ReplicaContext context) {
        Dot event = context.nextDot();
        return DotFun.of(event, new Stamped<>(HybridTimestamp.ZERO, new Mark("", null, event, event, false)));
    }

    /** Returns whether a new write is a request, or calls for one. */
    static boolean needsAttention(MarkWrite write, SequenceStore text, DotCover seen) {
        return isNotice(write.key()) ? !write.key().equals(COLLECTED) : isLost(write.mark(), text, seen);
    }

    private static boolean isLost(Mark mark, SequenceStore text, DotCover seen) {
        return (isDropped(mark.first(), text, seen) || (mark.end() != null && isDropped(mark.end(), text, seen)))
                && text.mayBeCompacted();
    }

    private static boolean isDropped(Dot name, SequenceStore text, DotCover seen) {
        return seen.covers(name)
                && text.order().find(name.replica(), name.counter()) == null
                && !text.waiting().has(name);
    }

    /**
     * Returns the keys that can be removed. A mark that has no place here stays until its request can go too, which nobody has answered
     * then. The last notice goes with the last character.
     */
    static Set<String> obsoleteIn(RichStore store, Predicate<MarkWrite> isRemovable) {
        Order order = store.text().order();
        return ObsoleteMarks.in(store, write -> {
            if (!isRemovable.test(write)) {
                return false;
            } else if (isNotice(write.key())) {
                return !write.key().equals(COLLECTED) || order.length() == 0;
            }
            String request = REQUEST + write.dot();
            List<MarkWrite> requests = MarkWrite.under(request, store.marks().get(request));
            return requests.isEmpty()
                    ? write.mark().isPlacedIn(order)
                    : requests.stream().allMatch(isRemovable);
        });
    }

    /**
     * Returns the writes by key that make the missing requests and answer those of others.
     *
     * @param stable requests that all replicas have seen
     */
    Map<String, DotFun<Stamped<Mark>>> writes(Predicate<Dot> isOwn, Set<Dot> stable) {
        Order order = store.text().order();
        for (MarkWrite write : MarkWrite.lastUnder(store.marks().keys(), store)) {
            if (isNotice(write.key())) {
                continue;
            }
            String key = REQUEST + write.dot();
            List<Dot> requests = MarkWrite.under(key, store.marks().get(key)).stream()
                    .map(MarkWrite::dot)
                    .toList();
            boolean isMine = isOwn.test(write.dot());
            boolean isForAll = requests.stream()
                    .anyMatch(request ->
                            request.replica().id() == write.dot().replica().id() || stable.contains(request));
            if (isLost(write.mark(), store.text(), context.seen())) {
                if (isMine ? requests.stream().noneMatch(isOwn) : requests.isEmpty()) {
                    writes.put(key, notice(context));
                }
            } else if (!requests.isEmpty()
                    && (isMine || isForAll)
                    && write.mark().isPlacedIn(order)) {
                answer(write, key, order);
            }
        }
        return writes;
    }

    private void answer(MarkWrite write, String request, Order order) {
        Mark mark = write.mark();
        if (order.shows(mark.first()) && (mark.end() == null || order.shows(mark.end()))) {
            areOpen = true; // the deletion has not arrived yet
            return;
        }
        boolean isEmpty = mark.startIn(order) >= mark.endIn(order);
        writes.put(write.key(), isEmpty ? DotFun.empty() : write.again(MarkEnds.atVisible(mark, order), context));
        writes.put(request, DotFun.empty());
    }

    /** Returns whether {@link #writes} has left a request that this replica can answer later. */
    boolean areOpen() {
        return areOpen;
    }

    /** Finds the marks that make no difference to any visible character: those of deleted text, hidden ones, and removals that hide nothing. */
    private static final class ObsoleteMarks {

        private ObsoleteMarks() {}

        /**
         * Returns the keys of marks that can be removed together without changing the value.
         *
         * @param isRemovable selects the writes that may be removed; the others stay
         */
        static Set<String> in(RichStore store, Predicate<MarkWrite> isRemovable) {
            Set<String> obsolete = new HashSet<>();
            store.marks().forEach((key, writes) -> {
                if (MarkWrite.under(key, writes).stream().allMatch(isRemovable)) {
                    obsolete.add(key);
                }
            });
            List<SortedTree<MarkWrite, MarkWrite>> belowRemovals = new ArrayList<>();
            MarkRanges ranges = MarkRanges.of(store);
            ranges.forEachPart(
                    0,
                    ranges.order().length(),
                    (from, to, stack) -> stack.byName().forEach((name, writes) -> {
                        if (latest(writes).mark().value() != null) {
                            obsolete.remove(latest(writes).key());
                        } else if (writes.size() > 1) {
                            belowRemovals.add(writes);
                        }
                    }));
            for (SortedTree<MarkWrite, MarkWrite> writes : belowRemovals) {
                writes.forEach((same, write) -> {
                    if (write.mark().value() != null && !obsolete.contains(write.key())) {
                        obsolete.remove(latest(writes).key());
                    }
                });
            }
            return obsolete;
        }

        private static MarkWrite latest(SortedTree<MarkWrite, MarkWrite> writes) {
            return writes.valueAt(writes.size() - 1);
        }
    }
}
