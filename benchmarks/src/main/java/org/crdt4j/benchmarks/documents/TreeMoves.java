// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.documents;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.IntStream;

/**
 * The history of a random tree below node 0. No move makes a cycle or keeps the parent.
 *
 * @param added where the nodes from 1 on are added
 * @param moved the moves that follow
 * @param end where the nodes from 1 on are after them
 */
record TreeMoves(List<Place> added, List<Place> moved, List<Place> end) {

    /** A node below its parent. */
    record Place(int node, int parent) {}

    static TreeMoves of(int nodes, int moves) {
        SplittableRandom random = new SplittableRandom(1);
        int[] parents = new int[nodes];
        for (int node = 1; node < nodes; node++) {
            parents[node] = random.nextInt(node);
        }
        List<Place> added = places(parents);
        List<Place> moved = new ArrayList<>();
        while (moved.size() < moves) {
            int node = random.nextInt(1, nodes);
            int parent = random.nextInt(nodes);
            if (parents[node] != parent && !isWithin(parent, node, parents)) {
                parents[node] = parent;
                moved.add(new Place(node, parent));
            }
        }
        return new TreeMoves(added, moved, places(parents));
    }

    private static boolean isWithin(int node, int ancestor, int[] parents) {
        int above = node;
        while (above != 0 && above != ancestor) {
            above = parents[above];
        }
        return above == ancestor;
    }

    private static List<Place> places(int[] parents) {
        return IntStream.range(1, parents.length)
                .mapToObj(node -> new Place(node, parents[node]))
                .toList();
    }
}
