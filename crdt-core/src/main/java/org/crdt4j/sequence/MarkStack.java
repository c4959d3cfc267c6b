// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.internal.SortedTree;
import org.jspecify.annotations.Nullable;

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

    /** Returns the latest write with a name, which may be a removal; null if there is none. */
    @Nullable
    MarkWrite latest(String name) {
        SortedTree<MarkWrite, MarkWrite> writes = writesOf(name);
        return writes.isEmpty() ? null : writes.valueAt(writes.size() - 1);
    }

    /** Returns the latest write of each name, unless it is a removal. */
    Map<String, MarkWrite> shown() {
        return shown(write -> write);
    }

    private <T> Map<String, T> shown(Function<MarkWrite, T> part) {
        Map<String, T> shown = new HashMap<>();
        byName.forEach((name, writes) -> {
            MarkWrite latest = writes.valueAt(writes.size() - 1);
            if (latest.mark().value() != null) {
                shown.put(name, part.apply(latest));
            }
        });
        return shown;
    }

    /** Returns the marks of these writes. */
    Map<String, Mark> marks() {
        return shown(MarkWrite::mark);
    }

    /** Returns the values of these marks. */
    Map<String, Object> values() {
        return shown(write -> Objects.requireNonNull(write.mark().value()));
    }
}
