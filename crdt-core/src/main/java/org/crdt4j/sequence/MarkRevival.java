// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Predicate;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotStore.Owner;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;

/** Writes collected marks again where an undo needs them, so that it has the result that it would have had without a compaction. */
final class MarkRevival {

    /* Collected marks of one name may hide each other, so all of them that cover visible text return together. */

    private final RichStore store;
    private final Order order;
    private final Reversal reversal;
    private final ReplicaContext context;
    private final Map<String, MarkWrite> collected;

    MarkRevival(RichStore store, Reversal reversal, ReplicaContext context) {
        this.store = store;
        this.order = store.text().order();
        this.reversal = reversal;
        this.context = context;
        collected = new LinkedHashMap<>(store.collector().collected());
        collected.keySet().removeIf(store.marks()::containsKey);
    }

    /** Returns the writes by key that bring back the marks of a step which is about to be reverted, and those that they hide. */
    Map<String, DotFun<Stamped<Mark>>> before(MarkChange change) {
        Map<String, DotFun<Stamped<Mark>>> writes = new HashMap<>();
        if (!collected.isEmpty()) {
            Set<String> names = namesOf(change.written());
            change.replaced().forEach(old -> names.add(old.write().mark().name()));
            revive(write -> change.written().contains(write.key()) || isShown(write, names), writes);
        }
        return writes;
    }

    /** Returns the writes by key that give restored text its marks, see {@link MarkRestoration}. */
    Map<String, DotFun<Stamped<Mark>>> afterRestoring() {
        DotMap<String, DotFun<Stamped<Mark>>> marks = store.marks();
        Owner editor = new Owner();
        for (MarkWrite write : collected.values()) {
            marks = marks.put(write.key(), DotFun.of(write.dot(), new Stamped<>(write.time(), write.mark())), editor);
        }
        if (marks.isEmpty()) {
            return Map.of();
        }
        MarkRestoration restoration = new MarkRestoration(new RichStore(store.text(), marks), reversal);
        Map<String, DotFun<Stamped<Mark>>> writes = restoration.writes(context);
        if (!collected.isEmpty()) {
            Set<String> names = namesOf(restoration.affectedKeys());
            revive(write -> !writes.containsKey(write.key()) && isShown(write, names), writes);
        }
        return writes;
    }

    private Set<String> namesOf(Set<String> keys) {
        Set<String> names = new HashSet<>();
        MarkWrite.lastUnder(keys, store).forEach(write -> names.add(write.mark().name()));
        keys.stream()
                .map(collected::get)
                .filter(Objects::nonNull)
                .forEach(write -> names.add(write.mark().name()));
        return names;
    }

    private boolean isShown(MarkWrite write, Set<String> names) {
        Mark mark = write.mark();
        return names.contains(mark.name()) && mark.startIn(order) < mark.endIn(order);
    }

    private void revive(Predicate<MarkWrite> isNeeded, Map<String, DotFun<Stamped<Mark>>> writes) {
        for (MarkWrite write : new TreeSet<>(collected.values())) {
            if (MarkEnds.canPlace(write.mark(), order) && isNeeded.test(write)) {
                Mark mark = MarkEnds.atVisible(write.mark(), order);
                reversal.moved(write.key(), write.mark(), mark);
                writes.put(write.key(), write.again(mark, context));
            }
        }
    }
}
