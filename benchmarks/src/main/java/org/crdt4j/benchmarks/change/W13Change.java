// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.change;

import java.util.concurrent.TimeUnit;
import java.util.function.IntSupplier;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Level;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.Setup;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.BenchmarkParams;

/** W13: one small change of a large object. {@link LibraryChanges} has the operation of each method under its name. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 7, time = 400, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 400, timeUnit = TimeUnit.MILLISECONDS)
@Fork(1)
public class W13Change {

    /** The objects of a benchmark, filled once. */
    @State(Scope.Benchmark)
    public static class Prepared {

        /** The version to measure. */
        @Param
        public Release contender;

        /** The number of elements or characters. */
        @Param("100000")
        public int size;

        IntSupplier operation;

        /** Fills the objects. */
        @Setup(Level.Trial)
        public void fill(BenchmarkParams benchmark) throws Exception {
            String name = benchmark.getBenchmark();
            operation = contender.changes().prepare(name.substring(name.lastIndexOf('.') + 1), size);
        }
    }

    /** Objects that are new in each iteration: a text keeps the places of what was deleted, and fast typing deletes much. */
    @State(Scope.Benchmark)
    public static class Renewed extends Prepared {

        /** Fills new objects. */
        @Setup(Level.Iteration)
        public void renew(BenchmarkParams benchmark) throws Exception {
            fill(benchmark);
        }
    }

    /** Add to a set in a mapOf. */
    @Benchmark
    public int nestedAdd(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A transaction: an increment and an add. */
    @Benchmark
    public int transaction(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Put into a map in a mapOf, pushed to a peer's listener. */
    @Benchmark
    public int nestedPutPushed(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A put and a digest. */
    @Benchmark
    public int putAndDigest(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A put, deltasSince and receive. */
    @Benchmark
    public int putAndCatchUp(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A keystroke in a transaction. */
    @Benchmark
    public int keystrokeInTransaction(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A keystroke in a rich text with a listener. */
    @Benchmark
    public int keystrokeAmongMarks(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Increment. */
    @Benchmark
    public int increment(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Add. */
    @Benchmark
    public int add(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Put. */
    @Benchmark
    public int put(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Contains. */
    @Benchmark
    public int contains(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Get. */
    @Benchmark
    public int get(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** A keystroke. */
    @Benchmark
    public int keystroke(Renewed objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: increment. */
    @Benchmark
    public int bareIncrement(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: add. */
    @Benchmark
    public int bareAdd(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: put. */
    @Benchmark
    public int barePut(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: contains. */
    @Benchmark
    public int bareContains(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: get. */
    @Benchmark
    public int bareGet(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: a keystroke. */
    @Benchmark
    public int bareKeystroke(Renewed objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: an add, and the join of its delta. */
    @Benchmark
    public int bareDeltaJoin(Prepared objects) {
        return objects.operation.getAsInt();
    }

    /** Stand-alone: join of two states. */
    @Benchmark
    public int bareStateJoin(Prepared objects) {
        return objects.operation.getAsInt();
    }
}
