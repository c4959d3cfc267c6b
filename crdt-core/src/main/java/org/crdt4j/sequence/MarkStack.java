// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import org.crdt4j.internal.SortedTree;

/**
 * All marks that cover a piece of text, including those that later ones hide. Immutable; neighbouring pieces share most of their nodes.
 *
 * @param byName the writes for each name, the latest last
 */
record MarkStack(SortedTree<String, SortedTree<MarkWrite, MarkWrite>> byName) {

    static final MarkStack EMPTY = new MarkStack(SortedTree.empty());

    MarkStack with(MarkWrite write) {
        return withWrites(write.mark().name(), writesOf(write.mark().name()).with(write, write));
    }

    MarkStack without(MarkWrite write) {
        return withWrites(write.mark().name(), writesOf(write.mark().name()).without(write));
    }

    private SortedTree<MarkWrite, MarkWrite> writesOf(String name) {
        SortedTree<MarkWrite, MarkWrite> writes = byName.get(name);
        return writes == null ? SortedTree.empty() : writes;
    }

    private MarkStack withWrites(String name, SortedTree<MarkWrite, MarkWrite> writes) {
        SortedTree<String, SortedTree<MarkWrite, MarkWrite>> changed =
                writes.isEmpty() ? byName.without(name) : byName.with(name, writes);
        return changed.isEmpty() ? EMPTY : new MarkStack(changed);
    }

    void forEach(Consumer<MarkWrite> action) {
        byName.forEach((name, writes) -> writes.forEach((same, write) -> action.accept(write)));
    }

    /** Returns the latest mark of each name, unless it is a removal. */
    Map<String, Mark> marks() {
        Map<String, Mark> marks = new HashMap<>();
        byName.forEach((name, writes) -> {
            Mark latest = writes.valueAt(writes.size() - 1).mark();
            if (latest.value() != null) {
                marks.put(name, latest);
            }
        });
        return marks;
    }

    /** Returns the values of these marks. */
    Map<String, Object> values() {
        Map<String, Object> values = new HashMap<>();
        marks().forEach((name, mark) -> values.put(name, Objects.requireNonNull(mark.value())));
        return values;
    }
}
