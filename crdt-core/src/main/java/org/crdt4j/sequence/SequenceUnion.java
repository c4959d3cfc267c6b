// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.lang.reflect.Array;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.RepairDots;

/** Merges two sequences that should be equal but differ. */
final class SequenceUnion {

    /* If a replica ID was used twice, one name may stand for two things. */
    record Element(Dot name, Object unit) {}

    private SequenceUnion() {}

    /**
     * Returns the visible elements of both stores in one order.
     *
     * @param one the first store
     * @param other the second store
     * @param events records the replaced events
     * @return the elements; none, and nothing is recorded, if both have the same visible elements
     */
    static List<Element> of(SequenceStore one, SequenceStore other, RepairDots events) {
        List<Element> mine = elements(one.order());
        List<Element> theirs = elements(other.order());
        List<Differences.Hunk> hunks = Differences.between(mine, theirs);
        if (hunks.isEmpty()) {
            return List.of();
        }
        events.replace(one);
        events.replace(other);
        Set<Element> known = new HashSet<>(mine);
        List<Element> united = new ArrayList<>();
        int done = 0;
        for (Differences.Hunk hunk : hunks) {
            united.addAll(mine.subList(done, hunk.to()));
            done = hunk.to();
            theirs.subList(hunk.otherFrom(), hunk.otherTo()).stream()
                    .filter(known::add)
                    .forEach(united::add);
        }
        united.addAll(mine.subList(done, mine.size()));
        return united;
    }

    /** Returns the visible element at an index. */
    static Element elementAt(Order order, int index) {
        return new Element(Cursors.nameAt(order, index), Array.get(order.units(index, index + 1), 0));
    }

    private static List<Element> elements(Order order) {
        List<Element> elements = new ArrayList<>();
        Object units = order.units(0, order.length());
        for (int at = 0; at < order.leaves(); at++) {
            for (int index = 0; index < order.leaf(at).size(); index++) {
                Run run = order.run(at, index);
                for (int offset = 0; offset < run.length() && !run.removed(); offset++) {
                    elements.add(new Element(run.dot(offset), Array.get(units, elements.size())));
                }
            }
        }
        return elements;
    }
}
