// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;

/** Splits a full leaf. */
final class LeafSplitter {

    private LeafSplitter() {}

    /**
     * Returns the leaves that replace a full one. One of them keeps its id.
     *
     * @param full the full leaf, which must be editable
     * @param edited the run that was edited last, which gets free capacity beside it
     * @param isLast whether it is the last leaf
     * @param nextId the first unused id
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
        LeafPacker parts = new LeafPacker(full, firstRuns, mostUnits, nextId);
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
