// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.subject.Library;
import org.crdt4j.benchmarks.subject.SetSubject;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** W4: joins the full state of another replica into a set; each side has changed 0.5 %. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(
        value = 2,
        jvmArgsAppend = {"-Xms1g", "-Xmx4g", "-XX:+AlwaysPreTouch"})
public class W4SetJoin {

    /** A new copy of the left side. */
    @State(Scope.Thread)
    public static class LeftSide {

        SetSubject set;

        /** Copies it before each invocation. */
        @Setup(Level.Invocation)
        public void copy(SetScenario scenario) {
            set = scenario.left.copy();
        }

        /** Releases the copy. */
        @TearDown(Level.Invocation)
        public void release() {
            set.release();
        }
    }

    /** The state of the other replica, as it is after a transfer. */
    @State(Scope.Benchmark)
    public static class Loaded {

        Object state;

        /** Loads it from bytes. For a library without a format, it repeats the same changes on new objects. */
        @Setup(Level.Trial)
        public void build(SetScenario scenario) {
            state = scenario.library.reloadedSet(scenario.right).orElseGet(() -> {
                SetScenario twin = new SetScenario();
                twin.contender = scenario.contender;
                twin.size = scenario.size;
                twin.build();
                return twin.right;
            });
        }
    }

    /** A set of the same size, with other elements and another writer. */
    @State(Scope.Benchmark)
    public static class Unrelated {

        Object state;

        /** Fills it. */
        @Setup(Level.Trial)
        public void build(SetScenario scenario) {
            SetSubject other = scenario.library.set(Library.FILLERS);
            other.addAll(List.of(Elements.base(2 * scenario.size)).subList(scenario.size, 2 * scenario.size));
            state = other.state();
        }
    }

    /** Joins a state that shares no memory with the set. The time does not include decoding. */
    @Benchmark
    public Object joinLoaded(Loaded right, LeftSide left) {
        left.set.join(right.state);
        return left.set;
    }

    /** Joins a set that has no element in common with this one. */
    @Benchmark
    public Object joinUnrelated(Unrelated right, LeftSide left) {
        left.set.join(right.state);
        return left.set;
    }

    /** The best case: both sides are copies of one set in this process. */
    @Benchmark
    public Object join(SetScenario scenario, LeftSide left) {
        left.set.join(scenario.right);
        return left.set;
    }
}
