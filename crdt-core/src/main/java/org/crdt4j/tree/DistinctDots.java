// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;

/** Finds a dot that occurs twice in a log. The dots of each replica usually follow each other without gaps, and then take no memory. */
final class DistinctDots {

    private final Map<ReplicaId, Run> runs = new HashMap<>();
    private final Set<Dot> others = new HashSet<>();

    /** The first consecutive numbers of a replica. */
    private static final class Run {

        final long first;
        long last;

        Run(long first) {
            this.first = first;
            this.last = first;
        }
    }

    /** Adds a dot, and returns whether it is new. */
    boolean add(Dot dot) {
        Run run = runs.get(dot.replica());
        if (run == null) {
            runs.put(dot.replica(), new Run(dot.counter()));
            return true;
        }
        if (dot.counter() - 1 == run.last && (others.isEmpty() || !others.contains(dot))) {
            run.last++;
            return true;
        }
        return (dot.counter() < run.first || dot.counter() > run.last) && others.add(dot);
    }
}
