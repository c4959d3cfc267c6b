// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.update;

import java.util.Arrays;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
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
import org.openjdk.jmh.annotations.Warmup;

/** W12: one change of one of N objects, measured from the call of the handle to its return. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 5, time = 300, timeUnit = TimeUnit.MILLISECONDS)
@Fork(
        value = 1,
        jvmArgsAppend = {"-Xms5g", "-Xmx5g"})
public class W12Update {

    private static final int ELEMENTS = 16;
    private static final int MESSAGES = 10_000;

    /** The objects, and the order in which they are used. */
    @State(Scope.Benchmark)
    public static class Objects {

        /** The implementation to measure. */
        @Param
        public Version contender;

        /** The number of objects of each type. */
        @Param("1000")
        public int size;

        Updates updates;
        private final SplittableRandom random = new SplittableRandom(12);
        private int picks;

        /** Creates them. */
        @Setup(Level.Trial)
        public void build() throws Exception {
            updates = contender.updates(size, isPushed());
        }

        boolean isPushed() {
            return false;
        }

        int next() {
            picks++;
            return (int) ((random.nextLong() >>> Integer.SIZE) * size >>> Integer.SIZE);
        }

        int element() {
            return picks & ELEMENTS - 1;
        }
    }

    /** The same, with a message for peers after each change. */
    @State(Scope.Benchmark)
    public static class Pushed extends Objects {

        @Override
        boolean isPushed() {
            return true;
        }
    }

    /** New messages of a peer. */
    @State(Scope.Benchmark)
    public static class Received extends Objects {

        private byte[][] pushes = {};

        /** Creates new messages. They are copied to lie close together, so that reading one costs no cache miss, as after reading a socket. */
        @Setup(Level.Invocation)
        public void makeMessages() {
            pushes = updates.pushes(MESSAGES);
            Arrays.setAll(pushes, index -> pushes[index].clone());
        }
    }

    /** Increments a counter. */
    @Benchmark
    public void increment(Objects objects) {
        objects.updates.increment(objects.next());
    }

    /** Increments a counter and creates a message for peers. */
    @Benchmark
    public void incrementPushed(Pushed objects) {
        objects.updates.increment(objects.next());
    }

    /** Adds to a set. */
    @Benchmark
    public void add(Objects objects) {
        objects.updates.add(objects.next(), objects.element());
    }

    /** Adds to a set and creates a message for peers. */
    @Benchmark
    public void addPushed(Pushed objects) {
        objects.updates.add(objects.next(), objects.element());
    }

    /** Puts into a map. */
    @Benchmark
    public void put(Objects objects) {
        objects.updates.put(objects.next(), objects.element(), objects.element());
    }

    /** Receives increments of a peer. */
    @Benchmark
    @OperationsPerInvocation(MESSAGES)
    public void receive(Received objects) {
        for (byte[] push : objects.pushes) {
            objects.updates.receive(push);
        }
    }
}
