// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.Arrays;
import java.util.List;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.SetSubject;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;

/**
 * A set filled by three replicas, with the data for W3 to W5: two sides with different changes, new elements, and deltas of another
 * replica.
 */
@State(Scope.Benchmark)
public class SetScenario {

    /** The number of operations per invocation. */
    public static final int BATCH = 50;

    private static final int ONE_IN_200 = 200;

    /** The implementation to measure. The defaults take part in all benchmarks of sets; {@link Contender} has more. */
    @Param({"OURS", "FLOOR", "PEKKO", "KOFRE", "AUTOMERGE"})
    public Contender contender;

    /** Elements in the set. Some peers would need hours to build a set of 100,000. */
    @Param("1000")
    public int size;

    Library library;
    String[] elements;
    /** Elements that are not in the set. */
    String[] fresh;
    /** Replica 0, which has exactly these elements. */
    SetSubject base;
    /** {@link #base} after replica 0 added 0.5 %. */
    SetSubject left;
    /** The state of replica 1, which had all elements, added another 0.5 % and removed 0.5 %. */
    Object right;
    /** Elements that replica 1 removed. */
    String[] removed;
    /** {@link #BATCH} adds of replica 1 on top of {@link #base}, in order. */
    Object[] deltas;

    private @Nullable SetSubject built;

    /** Creates everything. */
    @Setup(Level.Trial)
    public void build() {
        library = contender.library();
        elements = Elements.base(size);
        int share = size / ONE_IN_200;
        String[] extra = Elements.extra(2 * share + 2 * BATCH);
        fresh = Arrays.copyOfRange(extra, 2 * share, 2 * share + BATCH);
        base = library.filledSet(elements);
        left = base.copy();
        left.addAll(List.of(extra).subList(0, share));
        buildRight(List.of(extra).subList(share, 2 * share));
        deltas = deltas(replicaOne(), Arrays.copyOfRange(extra, 2 * share + BATCH, extra.length));
    }

    private void buildRight(List<String> added) {
        SetSubject one = replicaOne();
        one.addAll(added);
        removed = new String[size / ONE_IN_200];
        for (int i = 0; i < removed.length; i++) {
            removed[i] = elements[i * (ONE_IN_200 - 10) + 1];
        }
        one.removeAll(List.of(removed));
        right = one.state();
    }

    private SetSubject replicaOne() {
        return library.setAt(1, base);
    }

    /** Keeps the object that an invocation built, and releases the previous one. */
    SetSubject keep(SetSubject newest) {
        if (built != null) {
            built.release();
        }
        built = newest;
        return newest;
    }

    private static Object[] deltas(SetSubject set, String[] elements) {
        return Arrays.stream(elements).map(set::addForPeers).toArray();
    }
}
