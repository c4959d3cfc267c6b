// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.Arrays;
import java.util.List;
import java.util.function.Supplier;
import org.crdt4j.benchmarks.atomix.Atomix;
import org.crdt4j.benchmarks.automerge.Automerge;
import org.crdt4j.benchmarks.floor.PlainCollections;
import org.crdt4j.benchmarks.gossip.Gossip;
import org.crdt4j.benchmarks.hazelcast.Hazelcast;
import org.crdt4j.benchmarks.kofre.Kofre;
import org.crdt4j.benchmarks.ours.Crdt4j;
import org.crdt4j.benchmarks.pekko.PekkoDistributedData;
import org.crdt4j.benchmarks.pekko.PekkoOperations;
import org.crdt4j.benchmarks.report.Measure;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.wurmloch.Wurmloch;

/**
 * The contenders in W1 to W6 and W8, with the work that each takes part in. A contender is excluded from work for which it has no type, and
 * from sizes at which it would take minutes. Its classes document weaker guarantees than ours. c-crdtlib is not included, since it is not
 * on Maven Central.
 */
public enum Contender {
    /** This library. */
    OURS(Crdt4j::new, Participation.inAll()),
    /** Plain arrays and collections without replication. */
    FLOOR(
            PlainCollections::new,
            Participation.in(
                    Participation.COUNTERS, Participation.SETS, Participation.MAPS, Participation.OTHER_JOINS)),
    /** Pekko Distributed Data. */
    PEKKO(
            PekkoDistributedData::new,
            Participation.in(
                    Participation.COUNTERS, Participation.SETS, Participation.MAPS, Participation.OTHER_JOINS)),
    /** Hazelcast. */
    HAZELCAST(Hazelcast::new, Participation.in(Participation.COUNTERS)),
    /** wurmloch-crdt, where an add searches the whole set. */
    WURMLOCH(
            Wurmloch::new,
            Participation.in(Participation.COUNTERS, Participation.SETS)
                    .upTo(Participation.QUADRATIC, Measure.SET_BUILD)),
    /** Apache Gossip, where an update copies the whole set. */
    GOSSIP(Gossip::new, Participation.in(Participation.SETS).upTo(Participation.QUADRATIC, Measure.SET_BUILD)),
    /** Pekko's operation-based counter and set, which have no joins; an operation on a set visits all elements. */
    PEKKO_OPERATIONS(
            PekkoOperations::new,
            Participation.in(Participation.COUNTERS, Participation.SETS)
                    .without(Measure.COUNTER_JOIN, Measure.SET_JOIN)
                    .upTo(Participation.QUADRATIC, Measure.SET_BUILD)),
    /** Kofre, where an update or a delta of a set visits all elements: 300 milliseconds at 100,000. */
    KOFRE(
            Kofre::new,
            Participation.in(Participation.COUNTERS, Participation.SETS, Participation.MAPS, Participation.OTHER_JOINS)
                    .upTo(Participation.QUADRATIC, Measure.SET_BUILD)
                    .upTo(10_000, Measure.SET_ADD, Measure.SET_JOIN, Measure.SET_DELTA)),
    /** Atomix. */
    ATOMIX(Atomix::new, Participation.in(Participation.COUNTERS, Participation.SETS, Participation.MAPS)),
    /** Automerge, if its native library can be loaded; its memory is outside the Java heap. */
    AUTOMERGE(
            Automerge::new,
            Participation.in(Participation.COUNTERS, Participation.SETS, Participation.MAPS, Participation.OTHER_JOINS)
                    .without(Measure.SET_HEAP, Measure.MAP_HEAP, Measure.COUNTER_INCREMENT)
                    .upTo(0, Measure.COUNTER_FIRST)
                    .upTo(64, Measure.COUNTER_JOIN)
                    .where(Automerge::loads));

    /** A required JVM argument for running all contenders: Kryo 4 in Atomix accesses atomic variables by reflection. */
    public static final String JVM_ARGUMENT = "--add-opens=java.base/java.util.concurrent.atomic=ALL-UNNAMED";

    private final Supplier<Library> library;
    private final Participation participation;

    Contender(Supplier<Library> library, Participation participation) {
        this.library = library;
        this.participation = participation;
    }

    /** Returns the contenders for some work at a size. */
    public static List<Contender> takingPart(Measure measure, int size) {
        return Arrays.stream(values())
                .filter(contender -> contender.takesPart(measure, size))
                .toList();
    }

    /** Returns the contender's types. */
    public Library library() {
        return library.get();
    }

    /**
     * Returns whether this contender can do some work at a size in reasonable time. Other combinations are not run.
     *
     * @param measure the work
     * @param size elements, keys or replicas; 0 if the work has no size
     */
    public boolean takesPart(Measure measure, int size) {
        return participation.covers(measure, size);
    }
}
