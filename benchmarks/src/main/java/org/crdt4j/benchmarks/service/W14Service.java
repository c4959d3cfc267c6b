// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;
import java.util.concurrent.TimeUnit;
import java.util.function.IntUnaryOperator;
import org.crdt4j.benchmarks.subject.Elements;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.ThreadParams;

/**
 * W14: what the request threads of a service pay for shared data with 1,024 keys. It measures the rate of all threads together, because the
 * average of their times would hide an unfair lock.
 */
@BenchmarkMode(Mode.Throughput)
@OutputTimeUnit(TimeUnit.SECONDS)
@Warmup(iterations = 10, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Fork(1)
@State(Scope.Benchmark)
public class W14Service {

    private static final int KEYS = 1_024;

    /** The implementation to measure. Pekko and Hazelcast have only {@link #get} and {@link #put}. */
    @Param({"OURS", "FLOOR"})
    public Provider contender;

    /** The number of threads, as a label of the result. It has to equal JMH's option {@code -t}. */
    @Param("1")
    public int threads;

    private Service service;
    private IntUnaryOperator operation;

    /** The order in which one thread visits all keys. */
    @State(Scope.Thread)
    public static class Cursor {

        private static final int STRIDE = 389;
        private static final int DISTANCE = 131;

        private int position;

        /** Lets each thread begin at another key. */
        @Setup
        public void start(ThreadParams thread) {
            position = DISTANCE * thread.getThreadIndex();
        }

        int next() {
            position += STRIDE;
            return position & (KEYS - 1);
        }
    }

    /** Prepares the operation that has the name of the running benchmark. */
    @Setup
    public void open(BenchmarkParams run) throws IOException {
        if (run.getThreads() != threads) {
            throw new IllegalArgumentException("add -p threads=" + run.getThreads());
        }
        service = contender.open();
        String name = run.getBenchmark();
        operation = service.prepare(name.substring(name.lastIndexOf('.') + 1), Elements.base(KEYS));
    }

    /** Stops the threads of the contender, and deletes its files. */
    @TearDown
    public void close() throws IOException {
        service.close();
    }

    /** Gets a value from a map. */
    @Benchmark
    public int get(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Finds an element in a set. */
    @Benchmark
    public int contains(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Reads an unchanged record. */
    @Benchmark
    public int record(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Replaces a value of a map. */
    @Benchmark
    public int put(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Finds a counter by its name, and increments it. */
    @Benchmark
    public int increment(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Makes an increment and a put in one transaction. */
    @Benchmark
    public int transaction(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }

    /** Replaces a value, and hands the change to the operating system. */
    @Benchmark
    public int storedPut(Cursor keys) {
        return operation.applyAsInt(keys.next());
    }
}
