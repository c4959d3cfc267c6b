// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.document.MergeById;
import org.crdt4j.document.MergeByKey;

/** A record with values in each place where a document compares them. */
record Job(
        Object task,
        @MergeAs(Kind.LIST) List<Object> notes,
        @MergeAs(Kind.MOVABLE_LIST) List<Object> steps,
        @MergeByKey(valuesAs = Kind.REGISTER) Map<String, Object> tools,
        @MergeById("id") List<Visit> visits,
        Set<Object> tags,
        @MergeAs(Kind.COUNTER) int hours,
        @MergeAs(Kind.TEXT) String report)
        implements Editable {

    static final Job EMPTY = new Job(null, List.of(), List.of(), Map.of(), List.of(), Set.of(), 0, "");

    record Visit(String id, Object finding) implements Editable {
        @Override
        public Visit edited(Dice dice) {
            return new Visit(id, dice.changed(finding));
        }
    }

    /** Returns a copy that differs in one component, or whose task was changed in place. */
    @Override
    public Job edited(Dice dice) {
        int part = dice.favourite(11);
        return new Job(
                part > 8 ? dice.changed(task) : part > 6 ? dice.value() : task,
                part == 0 ? dice.edited(notes) : notes,
                part == 1 ? dice.edited(steps) : steps,
                part == 2 ? editedTools(dice) : tools,
                part == 3 ? editedVisits(dice) : visits,
                part == 4 ? Set.of(dice.value()) : tags,
                part == 5 ? hours + 1 : hours,
                part == 6 ? report + dice.key(3) : report);
    }

    private Map<String, Object> editedTools(Dice dice) {
        Map<String, Object> edited = new TreeMap<>(tools);
        edited.compute(dice.key(2), (key, old) -> dice.oneIn(4) ? null : dice.value());
        return edited;
    }

    private List<Visit> editedVisits(Dice dice) {
        List<Visit> edited = new ArrayList<>(visits);
        String id = dice.key(3);
        if (!edited.removeIf(visit -> visit.id.equals(id)) || dice.oneIn(2)) {
            edited.add(dice.below(edited.size() + 1), new Visit(id, dice.value()));
        }
        return edited;
    }
}
