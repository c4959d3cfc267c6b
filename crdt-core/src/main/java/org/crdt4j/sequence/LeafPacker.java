// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.DotStore.Owner;
import org.jspecify.annotations.Nullable;

/** Fills leaves with runs in their order, and splits runs that are too long for one leaf. */
final class LeafPacker {

    /** The initial capacity of the first leaf, in runs. Most texts and lists are small. */
    static final int FIRST_ROOM = 4;

    final Content content;
    final Owner key;
    private final int firstRuns;
    private final int mostRuns;
    private final int mostUnits;
    private final List<Leaf> leaves = new ArrayList<>();
    private int nextId;

    /* a buffer for the units of the last leaf, which are copied when it is complete */
    private Object units;
    private int filled;

    /** Starts a new order, whose leaves get some free capacity. */
    LeafPacker(Content content) {
        this.content = content;
        key = new Owner();
        mostRuns = Math.max(1, content.mostRuns * 7 / 8);
        mostUnits = Math.max(1, content.mostUnits * 7 / 8);
        firstRuns = mostRuns;
        nextId = 1;
        leaves.add(new Leaf(key, 0, content, FIRST_ROOM));
        units = content.make(0);
    }

    /**
     * Starts the leaves that replace a full one.
     *
     * @param firstRuns the maximum number of runs in the first leaf
     * @param mostUnits the maximum number of units in each leaf
     * @param nextId the id of the second leaf; the first keeps that of the full one
     */
    LeafPacker(Leaf full, int firstRuns, int mostUnits, int nextId) {
        content = full.content;
        key = full.key;
        this.firstRuns = firstRuns;
        this.mostUnits = mostUnits;
        this.nextId = nextId;
        mostRuns = content.mostRuns;
        leaves.add(new Leaf(key, full.id, content, mostRuns + 2));
        units = content.make(0);
    }

    /** Adds a run, with the arguments of {@link Order#insert}. Its units begin at {@code position} in {@code source}. */
    void add(long name, int count, long under, long leftOf, @Nullable Object source, int position) {
        int length = Math.abs(count);
        for (int from = 0; from < length; ) {
            Leaf last = leaves.get(leaves.size() - 1);
            if (last.size() >= (leaves.size() == 1 ? firstRuns : mostRuns) || filled >= mostUnits) {
                fill(last);
                last = new Leaf(key, nextId++, content, mostRuns + 2);
                leaves.add(last);
            }
            int part = count < 0 ? length : Math.min(length - from, mostUnits - filled);
            last.append(
                    name + from,
                    count < 0 ? -part : part,
                    from == 0 ? under : name + from - 1,
                    from == 0 ? leftOf : Authors.START);
            if (source != null) {
                reserve(filled + part);
                System.arraycopy(source, position + from, units, filled, part);
                filled += part;
            }
            from += part;
        }
    }

    private void reserve(int room) {
        if (room > Content.length(units)) {
            Object larger = content.make(Math.min(mostUnits, Math.max(room, 2 * Content.length(units))));
            System.arraycopy(units, 0, larger, 0, filled);
            units = larger;
        }
    }

    private void fill(Leaf last) {
        last.insertUnits(0, units, 0, filled);
        filled = 0;
    }

    int nextId() {
        return nextId;
    }

    /** Returns all leaves; none if no run was added. Call it after the last run. */
    List<Leaf> leaves() {
        Leaf last = leaves.get(leaves.size() - 1);
        fill(last);
        return last.size() == 0 ? List.of() : leaves;
    }
}
