// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.operations;

import java.util.Arrays;
import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.benchmarks.workload.Contender;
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
import org.openjdk.jmh.infra.BenchmarkParams;
import org.openjdk.jmh.infra.Blackhole;

/** One operation at its sender and at a receiver. Sets and maps have 1,024 keys, which are written again in turn. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(OperationCosts.BATCH)
@Warmup(iterations = 5, time = 1)
@Measurement(iterations = 5, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(1)
@State(Scope.Thread)
public abstract class OperationCosts {
    static final int KEYS = 1_024;

    /** JMH reads the clock for each invocation, which adds less than a nanosecond to each of so many operations. */
    static final int BATCH = 256;

    private final String[] keys = Elements.base(KEYS);
    private final Object[] messages = new Object[BATCH];
    private int position;
    private boolean isReceiving;

    @SuppressWarnings("NullAway.Init") // JMH calls fill first.
    private Copies copies;

    abstract Copies open();

    /** Writes each key once, at both copies. */
    @Setup
    public void fill(BenchmarkParams run) {
        isReceiving = run.getBenchmark().endsWith(".receive");
        copies = open();
        for (String key : keys) {
            copies.receive(copies.send(key));
        }
    }

    /** Makes new messages outside of the measured time, since a receiver would ignore repeated ones. */
    @Setup(Level.Invocation)
    public void prepareMessages() {
        if (isReceiving) {
            Arrays.setAll(messages, index -> copies.send(nextKey()));
        }
    }

    /** Stops the threads of the contender. */
    @TearDown
    public void close() {
        copies.close();
    }

    private String nextKey() {
        return keys[position++ & (KEYS - 1)];
    }

    /** Makes an operation and applies it. */
    @Benchmark
    public void update(Blackhole operations) {
        for (int index = 0; index < BATCH; index++) {
            operations.consume(copies.update(nextKey()));
        }
    }

    /** Makes an operation, applies it, and encodes it with its metadata. */
    @Benchmark
    public void send(Blackhole sent) {
        for (int index = 0; index < BATCH; index++) {
            sent.consume(copies.send(nextKey()));
        }
    }

    /** Decodes an operation that arrives in order, and applies it. */
    @Benchmark
    public void receive() {
        for (Object message : messages) {
            copies.receive(message);
        }
    }

    /** The operations of a counter. */
    public static class OfCounter extends OperationCosts {
        /** The implementation to measure. */
        @Param({"OURS", "FLOOR", "PEKKO_OPERATIONS"})
        public Contender contender = Contender.OURS;

        @Override
        Copies open() {
            return Kind.COUNTER.open(contender);
        }
    }

    /** The operations of a set. */
    public static class OfSet extends OperationCosts {
        /** The implementation to measure. */
        @Param({"OURS", "FLOOR", "PEKKO_OPERATIONS"})
        public Contender contender = Contender.OURS;

        @Override
        Copies open() {
            return Kind.SET.open(contender);
        }
    }

    /** The operations of a map. Pekko has no operation-based map. */
    public static class OfMap extends OperationCosts {
        /** The implementation to measure. */
        @Param({"OURS", "FLOOR"})
        public Contender contender = Contender.OURS;

        @Override
        Copies open() {
            return Kind.MAP.open(contender);
        }
    }
}
