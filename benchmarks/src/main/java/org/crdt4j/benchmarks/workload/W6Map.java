// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.MapSubject;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** W6: operations of a last-writer-wins map: puts, full joins, one-key deltas. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(
        value = 2,
        jvmArgsAppend = {"-Xms1g", "-Xmx4g", "-XX:+AlwaysPreTouch"})
public class W6Map {

    /** A new copy of the full map. */
    @State(Scope.Thread)
    public static class FullMap {

        MapSubject map;

        /** Copies it before each invocation. */
        @Setup(Level.Invocation)
        public void copy(MapScenario scenario) {
            map = scenario.base.copy();
        }

        /** Releases the copy. */
        @TearDown(Level.Invocation)
        public void release() {
            map.release();
        }
    }

    /** A new copy of the left side. */
    @State(Scope.Thread)
    public static class LeftSide {

        MapSubject map;

        /** Copies it before each invocation. */
        @Setup(Level.Invocation)
        public void copy(MapScenario scenario) {
            map = scenario.left.copy();
        }

        /** Releases the copy. */
        @TearDown(Level.Invocation)
        public void release() {
            map.release();
        }
    }

    /** Puts all keys into an empty map; the time is for all of them. */
    @Benchmark
    public Object build(MapScenario scenario, Blackhole deltas) {
        MapSubject map = scenario.library.map(0);
        for (String key : scenario.keys) {
            deltas.consume(map.put(key, MapScenario.FIRST));
        }
        return scenario.keep(map);
    }

    /** Puts new keys into a full map; the time is per key. */
    @Benchmark
    @OperationsPerInvocation(MapScenario.BATCH)
    public Object putAtSize(MapScenario scenario, FullMap full, Blackhole deltas) {
        for (String key : scenario.fresh) {
            deltas.consume(full.map.put(key, MapScenario.FIRST));
        }
        return full.map;
    }

    /** Joins the full state of another replica; each side has overwritten 0.5 %. */
    @Benchmark
    public Object join(MapScenario scenario, LeftSide left) {
        left.map.join(scenario.right);
        return left.map;
    }

    /** Joins one-key deltas of another replica one by one; the time is per delta. */
    @Benchmark
    @OperationsPerInvocation(MapScenario.BATCH)
    public Object apply(MapScenario scenario, FullMap full) {
        for (Object delta : scenario.deltas) {
            full.map.apply(delta);
        }
        return full.map;
    }
}
