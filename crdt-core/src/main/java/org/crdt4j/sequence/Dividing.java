// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;

/** Puts several leaves in place of one that is full. */
final class Dividing {

    private Dividing() {}

    /**
     * The leaves that take its place. One of them keeps its id.
     *
     * @param full the full one, which may be edited
     * @param edited which of its runs was edited last: there is to be room beside it
     * @param isLast whether no leaf stands after it
     * @param nextId the number of the second leaf; others count on from it
     */
    static List<Leaf> of(Leaf full, int edited, boolean isLast, int nextId) {
        boolean isAtEnd = edited >= full.size() - 2;
        boolean isAtBeginning = edited < 2;
        int firstRuns = isAtEnd ? Math.max(1, full.size() - 2) : isAtBeginning ? edited + 1 : full.size() / 2 + 1;
        int mostUnits = full.content.mostUnits;
        int firstUnits = Math.max(1, isLast && isAtEnd ? mostUnits * 7 / 8 : mostUnits / 2 + 1);
        int run = 0;
        int units = 0;
        while (run < firstRuns && units + full.shownBetween(run, run + 1) <= firstUnits) {
            units += full.shownBetween(run, run + 1);
            run++;
        }
        int offset = run < firstRuns ? firstUnits - units : 0;
        boolean fitsIntoTwo = full.shown() - units - offset <= mostUnits && full.size() - run <= full.content.mostRuns;
        if (!fitsIntoTwo || run == full.size()) {
            return pack(full, firstRuns, firstUnits, nextId);
        }
        Leaf rest = full.takeFrom(run, offset, nextId);
        if (edited >= run) {
            full.trim();
        }
        if (rest.size() > full.size()) {
            rest.id = full.id; // the index has to be updated for the leaf with the new id
            full.id = nextId;
        }
        return List.of(full, rest);
    }

    private static List<Leaf> pack(Leaf full, int firstRuns, int mostUnits, int nextId) {
        Packing parts = new Packing(full, firstRuns, mostUnits, nextId);
        Object units = full.content.make(full.shown());
        full.copyUnits(0, full.shown(), units, 0);
        int position = 0;
        for (int run = 0; run < full.size(); run++) {
            boolean isRemoved = full.isRemoved(run);
            int count = isRemoved ? -full.length(run) : full.length(run);
            parts.add(full.name(run), count, full.under(run), full.leftOf(run), isRemoved ? null : units, position);
            position += Math.max(0, count);
        }
        return parts.leaves();
    }
}
