// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.Stamped;
import org.crdt4j.crdt.ReplicaContext;

/**
 * A recorded change of the marks of a {@link RichText}.
 *
 * @param before the marks that were replaced, by key
 * @param after the new marks by key; empty for the replaced ones
 */
record MarkChange(Map<String, DotFun<Stamped<Mark>>> before, Map<String, DotFun<Stamped<Mark>>> after)
        implements Step.Change {

    /**
     * Returns the writes that revert this change. Replaced marks are restored with their original times, so later marks of other users
     * still win.
     *
     * @param store the current text and marks
     * @param surroundings provides new events
     * @return the writes by key; none if the change no longer has an effect
     */
    Map<String, DotFun<Stamped<Mark>>> reverted(RichStore store, ReplicaContext surroundings) {
        DotMap<String, DotFun<Stamped<Mark>>> present = store.marks();
        Order order = store.text().order();
        Map<String, DotFun<Stamped<Mark>>> reverted = new HashMap<>();
        after.forEach((name, marks) -> {
            if (!marks.isEmpty() && present.containsKey(name)) {
                reverted.put(name, DotFun.empty());
            }
        });
        boolean wasRemoval = after.values().stream().allMatch(DotFun::isEmpty);
        if (wasRemoval || !reverted.isEmpty()) {
            before.forEach((name, marks) -> {
                Stamped<Mark> last = marks.value(marks.size() - 1);
                Mark mark = Objects.requireNonNull(last.value());
                if (!present.containsKey(name) && MarkEnds.canPlace(mark, order)) {
                    Dot event = surroundings.nextDot();
                    reverted.put(name, DotFun.of(event, new Stamped<>(last.time(), MarkEnds.atVisible(mark, order))));
                }
            });
        }
        return reverted;
    }

    @Override
    public Step.Change renamed(Names.Renaming renaming) {
        return with(mark -> mark.renamed(renaming));
    }

    /** Returns this change with other ends for the marks that were replaced. */
    MarkChange with(UnaryOperator<Mark> move) {
        Map<String, DotFun<Stamped<Mark>>> moved = new HashMap<>(before);
        moved.replaceAll((name, marks) -> {
            Stamped<Mark> last = marks.value(marks.size() - 1);
            Mark mark = move.apply(Objects.requireNonNull(last.value()));
            return DotFun.of(marks.dot(marks.size() - 1), new Stamped<>(last.time(), mark));
        });
        return new MarkChange(moved, after);
    }
}
