// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;

/** Maps each element of an {@link Order} to the position of its leaf. */
final class LeafIndex {

    private final NameIndex names = new NameIndex();

    /* The position of each leaf by its id, and the id at each position. Leaves only move right, so a position is a lower bound that is
     * corrected when it is used. */
    private int[] places;
    private int[] ids;

    LeafIndex(Leaves leaves, int nextId) {
        places = new int[nextId];
        ids = new int[leaves.size()];
        int count = 0;
        for (int at = 0; at < leaves.size(); at++) {
            ids[at] = leaves.get(at).id;
            places[ids[at]] = at;
            count += leaves.get(at).size();
        }
        /* names are added in ascending order, so each is appended */
        long[] firsts = new long[count];
        long[] rows = new long[count];
        int row = 0;
        for (int at = 0; at < leaves.size(); at++) {
            for (int run = 0; run < leaves.get(at).size(); run++) {
                firsts[row++] = leaves.get(at).name(run);
            }
        }
        Arrays.sort(firsts);
        for (int at = 0; at < leaves.size(); at++) {
            for (int run = 0; run < leaves.get(at).size(); run++) {
                rows[Arrays.binarySearch(firsts, leaves.get(at).name(run))] = (long) at << Integer.SIZE | run;
            }
        }
        for (long packed : rows) {
            Leaf leaf = leaves.get((int) (packed >>> Integer.SIZE));
            names.put(leaf.name((int) packed), leaf.length((int) packed), leaf.id);
        }
    }

    /** Returns the position of the only leaf that may contain an element, or -1. */
    int leafOf(long name) {
        int leaf = names.find(name);
        if (leaf < 0) {
            return leaf;
        }
        int place = places[leaf];
        while (ids[place] != leaf) {
            place++;
        }
        places[leaf] = place;
        return place;
    }

    void put(long name, int length, int leaf) {
        names.put(name, length, leaf);
    }

    /** Records that the leaf at a position was divided. */
    void divided(Leaves leaves, int nextId, int at, int added) {
        if (nextId > places.length) {
            places = Arrays.copyOf(places, Math.max(nextId, 2 * places.length));
        }
        int size = leaves.size();
        if (size > ids.length) {
            ids = Arrays.copyOf(ids, size + (size >> 1));
        }
        System.arraycopy(ids, at + 1, ids, at + 1 + added, size - added - at - 1);
        int kept = ids[at];
        for (int next = at; next <= at + added; next++) {
            Leaf leaf = leaves.get(next);
            ids[next] = leaf.id;
            places[leaf.id] = next;
            for (int run = 0; leaf.id != kept && run < leaf.size(); run++) {
                names.put(leaf.name(run), leaf.length(run), leaf.id);
            }
        }
    }
}
