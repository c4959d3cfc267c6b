// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.automerge.Automerge;
import org.crdt4j.benchmarks.floor.PlainCollections;
import org.crdt4j.benchmarks.kofre.Kofre;
import org.crdt4j.benchmarks.ours.Crdt4j;
import org.crdt4j.benchmarks.pekko.PekkoDistributedData;
import org.crdt4j.benchmarks.pekko.PekkoOperations;
import org.crdt4j.benchmarks.subject.Library;

/** The libraries whose counters, sets and maps are compared. Their classes document weaker guarantees than ours. */
public enum Contender {
    /** This library. */
    OURS(Crdt4j::new),
    /** Plain arrays and collections without replication. */
    FLOOR(PlainCollections::new),
    /** Pekko Distributed Data. */
    PEKKO(PekkoDistributedData::new),
    /** Pekko's operation-based types, which have no joins and no map. */
    PEKKO_OPERATIONS(PekkoOperations::new),
    /** Kofre, where an update or a delta of a set visits all elements. */
    KOFRE(Kofre::new),
    /** Automerge, which needs its native library. */
    AUTOMERGE(Automerge::new);

    private final Supplier<Library> library;

    Contender(Supplier<Library> library) {
        this.library = library;
    }

    /** Returns the contenders with state-based types that can run on this system. */
    public static List<Contender> stateBased() {
        return Automerge.loads() ? List.of(OURS, FLOOR, PEKKO, KOFRE, AUTOMERGE) : List.of(OURS, FLOOR, PEKKO, KOFRE);
    }

    /** Returns the contender's types. */
    public Library library() {
        return library.get();
    }
}
