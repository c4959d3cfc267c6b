// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import static org.crdt4j.benchmarks.workload.Contender.FLOOR;
import static org.crdt4j.benchmarks.workload.Contender.OURS;
import static org.crdt4j.benchmarks.workload.Contender.PEKKO_OPERATIONS;

import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.workload.Contender;

/** The types that are measured. */
enum Kind {
    COUNTER,
    SET,
    MAP;

    /** Returns the contenders that have this type. */
    List<Contender> contenders() {
        return implementations().keySet().stream().sorted().toList();
    }

    /** Creates two empty copies. */
    Copies open(Contender contender) {
        Supplier<Copies> copies = implementations().get(contender);
        if (copies == null) {
            throw new IllegalArgumentException("the contender has to be one of " + contenders());
        }
        return copies.get();
    }

    private Map<Contender, Supplier<Copies>> implementations() {
        return switch (this) {
            case COUNTER ->
                Map.of(
                        OURS,
                        OurCopies::counter,
                        FLOOR,
                        PlainCopies.Counters::new,
                        PEKKO_OPERATIONS,
                        PekkoCopies::counter);
            case SET -> Map.of(OURS, OurCopies::set, FLOOR, PlainCopies.Sets::new, PEKKO_OPERATIONS, PekkoCopies::set);
            case MAP -> Map.of(OURS, OurCopies::map, FLOOR, PlainCopies.Maps::new);
        };
    }
}
