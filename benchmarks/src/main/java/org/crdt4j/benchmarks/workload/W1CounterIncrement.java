// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.workload;

import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.CounterSubject;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** W1: one replica of a PN-counter increments by one and returns its delta. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(
        value = 2,
        jvmArgsAppend = {"-Xms1g", "-Xmx4g", "-XX:+AlwaysPreTouch"})
public class W1CounterIncrement {

    private static final int FIRST = 100;

    /** A new counter for each invocation, for a library in which an increment costs more with each earlier one. */
    @State(Scope.Thread)
    public static class NewCounter {

        /** The implementation to measure. */
        @Param({"OURS", "AUTOMERGE"})
        public Contender contender;

        CounterSubject counter;

        /** Starts from zero. */
        @Setup(Level.Invocation)
        public void build() {
            counter = contender.library().counter(0, 3);
        }

        /** Releases the counter. */
        @TearDown(Level.Invocation)
        public void release() {
            counter.release();
        }
    }

    /** A counter that is never reset, for the libraries that keep no history. */
    @State(Scope.Thread)
    public static class Counter {

        /** The implementation to measure. */
        @Param({"OURS", "FLOOR", "PEKKO", "KOFRE"})
        public Contender contender;

        CounterSubject counter;

        /** Starts from zero. */
        @Setup(Level.Trial)
        public void build() {
            counter = contender.library().counter(0, 3);
        }
    }

    /** Increments and returns the delta. */
    @Benchmark
    public Object increment(Counter state) {
        return state.counter.increment();
    }

    /** Makes the first increments of a counter; the time is per increment. */
    @Benchmark
    @OperationsPerInvocation(FIRST)
    public void incrementNew(NewCounter state, Blackhole deltas) {
        for (int i = 0; i < FIRST; i++) {
            deltas.consume(state.counter.increment());
        }
    }
}
