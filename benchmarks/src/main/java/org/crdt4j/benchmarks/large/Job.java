// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import org.crdt4j.replica.Replica;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/** One operation, which JMH measures in this library and in a floor. Both sides do the same work, and arrive at equal data. */
@State(Scope.Thread)
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 3, time = 1)
@Fork(1)
public abstract class Job {

    /** The two sides of a job. */
    public enum Side {
        OURS,
        FLOOR
    }

    /**
     * A prepared job.
     *
     * @param step does the operation for a running number
     * @param data returns the data that the steps have left
     */
    record Work(IntFunction<?> step, Supplier<?> data) {}

    /** The side to measure. */
    @Param
    public Side contender;

    final Replica replica = Replica.builder("jobs").open();

    Work work;
    private int turn;

    abstract Work ours() throws IOException;

    abstract Work floor();

    /** Builds the data. */
    @Setup
    public void prepare() throws IOException {
        work = contender == Side.OURS ? ours() : floor();
    }

    /** Does the operation once. */
    @Benchmark
    public Object run() {
        return work.step().apply(turn++);
    }

    /** Releases the data. */
    @TearDown
    public void close() throws IOException {
        replica.close();
    }
}
