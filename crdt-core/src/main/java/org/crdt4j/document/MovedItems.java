// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Finds the items that one write takes from a list and puts into another one. That is no move, and loses concurrent edits of the item. */
final class MovedItems {

    private record Item(Class<?> type, String name) {}

    /* An edit that changes nothing, and only tells of the others. */
    private record Note(Item item, Advice list, boolean isAddition) implements Runnable {
        @Override
        public void run() {}
    }

    /* The last addition and the last removal of single items in one document, with the paths of their lists. */
    private record Step(Item item, List<String> list) {}

    private @Nullable Step added;
    private @Nullable Step removed;

    /** Notes that a {@link RecordList} has added or removed an item, and logs if the last opposite step had it in another list. */
    void noteSingle(ListForm list, Place place, String name, boolean isAddition) {
        Step step = new Step(new Item(list.item().form().type(), name), place.names());
        Step opposite = isAddition ? removed : added;
        if (opposite != null && opposite.item.equals(step.item) && !opposite.list.equals(step.list)) {
            list.advice().onMovedItem();
        }
        if (isAddition) {
            added = step;
        } else {
            removed = step;
        }
    }

    /** Notes among the edits of a list which ids it gains and loses. */
    static void note(ListForm list, Set<String> before, Set<String> after, List<Runnable> edits) {
        Class<?> type = list.item().form().type();
        before.stream()
                .filter(name -> !after.contains(name))
                .forEach(name -> edits.add(new Note(new Item(type, name), list.advice(), false)));
        after.stream()
                .filter(name -> !before.contains(name))
                .forEach(name -> edits.add(new Note(new Item(type, name), list.advice(), true)));
    }

    /** Logs once for each list that the edits of a write add an item to it which they remove elsewhere. */
    static void logAnyIn(List<Runnable> edits) {
        Set<Item> removed = new HashSet<>();
        for (Runnable edit : edits) {
            if (edit instanceof Note note && !note.isAddition) {
                removed.add(note.item);
            }
        }
        for (Runnable edit : edits) {
            if (edit instanceof Note note && note.isAddition && removed.contains(note.item)) {
                note.list.onMovedItem();
            }
        }
    }
}
