// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Logs that an item is taken from a list and put into another one. That is no move, and loses concurrent edits of the item. */
final class MovedItems {

    private record Step(Class<?> type, String name, boolean isAddition) {}

    private record Site(List<String> path, Advice advice) {}

    private final Map<Step, Site> steps = new HashMap<>();

    /** Notes which ids a list gains and loses in a write. */
    void note(ListForm list, Place place, Set<String> before, Set<String> after) {
        before.stream().filter(name -> !after.contains(name)).forEach(name -> note(list, place, name, false));
        after.stream().filter(name -> !before.contains(name)).forEach(name -> note(list, place, name, true));
    }

    /** Notes that a {@link RecordList} has added or removed an item. Only the last addition and the last removal are remembered. */
    void noteSingle(ListForm list, Place place, String name, boolean isAddition) {
        steps.keySet().removeIf(step -> step.isAddition == isAddition);
        note(list, place, name, isAddition);
    }

    private void note(ListForm list, Place place, String name, boolean isAddition) {
        Class<?> type = list.item().form().type();
        steps.put(new Step(type, name, isAddition), new Site(place.names(), list.advice()));
        Site opposite = steps.get(new Step(type, name, !isAddition));
        if (opposite != null && !opposite.path.equals(place.names())) {
            (isAddition ? list.advice() : opposite.advice).onMovedItem();
        }
    }
}
