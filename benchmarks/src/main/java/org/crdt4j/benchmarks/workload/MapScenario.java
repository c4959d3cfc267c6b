// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.MapSubject;
import org.jspecify.annotations.Nullable;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;

/**
 * A map filled by three replicas, with the data for W6: two sides that have overwritten different keys, new keys, and deltas of another
 * replica.
 */
@State(Scope.Benchmark)
public class MapScenario {

    /** The number of operations per invocation. */
    public static final int BATCH = 50;

    static final String FIRST = "value-first";
    static final String LEFT = "value-left";
    static final String RIGHT = "value-right";
    static final String DELTA = "value-delta";

    private static final int ONE_IN_200 = 200;
    private static final int STRIDE = ONE_IN_200 - 10;

    /** The implementation to measure. */
    @Param({"OURS", "FLOOR", "PEKKO", "KOFRE", "AUTOMERGE"})
    public Contender contender;

    /** Keys in the map. */
    @Param({"1000", "100000"})
    public int size;

    Library library;
    String[] keys;
    /** Keys that are not in the map. */
    String[] fresh;
    /** Replica 0, which has all keys with {@link #FIRST}. */
    MapSubject base;
    /** {@link #base} after replica 0 overwrote 0.5 % with {@link #LEFT}. */
    MapSubject left;
    /** The state of replica 1, which has overwritten another 0.5 % with {@link #RIGHT}. */
    Object right;
    /** {@link #BATCH} overwrites by replica 1 on top of {@link #base}, in order, with {@link #DELTA}. */
    Object[] deltas;

    private @Nullable MapSubject built;

    /** Creates everything. */
    @Setup(Level.Trial)
    public void build() {
        library = contender.library();
        keys = Elements.base(size);
        fresh = Elements.extra(BATCH);
        base = library.filledMap(keys, FIRST);
        left = base.copy();
        MapSubject one = replicaOne();
        for (int i = 0; i < size / ONE_IN_200; i++) {
            left.put(leftKey(i), LEFT);
            one.put(rightKey(i), RIGHT);
        }
        right = one.state();
        one.release();
        buildDeltas();
    }

    /** Releases threads and memory: remaining threads would keep the JVM running. */
    @TearDown(Level.Trial)
    public void release() {
        base.release();
        left.release();
        if (built != null) {
            built.release();
        }
    }

    private void buildDeltas() {
        MapSubject one = replicaOne();
        deltas = new Object[BATCH];
        for (int i = 0; i < BATCH; i++) {
            deltas[i] = one.putForPeers(deltaKey(i), DELTA);
        }
        one.release();
    }

    String leftKey(int i) {
        return keys[i * STRIDE];
    }

    String rightKey(int i) {
        return keys[i * STRIDE + 7];
    }

    String deltaKey(int i) {
        return keys[i * (size / BATCH) + 3];
    }

    /** Keeps the object that an invocation built, and releases the previous one. */
    MapSubject keep(MapSubject newest) {
        if (built != null) {
            built.release();
        }
        built = newest;
        return newest;
    }

    private MapSubject replicaOne() {
        return library.mapAt(1, base);
    }
}
