// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.decision;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.internal.KeyRows;
import org.jspecify.annotations.Nullable;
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
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/**
 * Lower bounds for the rows W3m, W5 and W6 at a thousand elements: only the steps that cannot be left out. There is no causal context, no
 * copy on write, no observer and only one replica. As in those workloads, each invocation changes a new copy; the time is per change.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Measurement(iterations = 4, time = 500, timeUnit = TimeUnit.MILLISECONDS)
@Fork(2)
@State(Scope.Benchmark)
public class LeastCostBenchmark {

    private static final int SIZE = 1_000;
    private static final int BATCH = 50;
    private static final String VALUE = "value";

    private final String[] fresh = Elements.extra(BATCH);
    private final Id replica = Id.sorted(1, 7)[0];
    private final Map<String, String> plain = new HashMap<>();
    private final KeyRows<String> keys = new KeyRows<>(SIZE);
    private final Delta[] adds = new Delta[BATCH];
    private final Delta[] overwrites = new Delta[BATCH];

    private record Event(String key, Id replica, long counter) {}

    /** Like a delta of the library: a store with one event, and a place for the context. */
    private record Delta(Event event, @Nullable Object context) {}

    /** A new copy of the library's index of keys, with a column of dots. */
    @State(Scope.Thread)
    public static class Table {
        KeyRows<String> keys = new KeyRows<>(0);
        long[] dots = {};

        /** Copies it before each invocation. */
        @Setup(Level.Invocation)
        public void copy(LeastCostBenchmark base) {
            keys = base.keys.copy();
            dots = new long[keys.capacity()];
        }

        int put(Event event) {
            int row = keys.findOrAdd(event.key, KeyRows.hash(event.key));
            dots[row] = event.counter;
            return row;
        }
    }

    /** New columns for the times and values of a map. */
    @State(Scope.Thread)
    public static class Payloads {
        long[] times = {};
        Object[] values = {};

        /** Creates them before each invocation. */
        @Setup(Level.Invocation)
        public void create(LeastCostBenchmark base) {
            times = new long[base.keys.capacity()];
            values = new Object[base.keys.capacity()];
        }
    }

    /** A new copy of the plain map. */
    @State(Scope.Thread)
    public static class Plain {
        Map<String, String> map = Map.of();

        /** Copies it before each invocation. */
        @Setup(Level.Invocation)
        public void copy(LeastCostBenchmark base) {
            map = new HashMap<>(base.plain);
        }
    }

    /** Fills the collections and creates the deltas. */
    @Setup(Level.Trial)
    public void fill() {
        String[] elements = Elements.base(SIZE);
        for (String element : elements) {
            plain.put(element, VALUE);
            keys.findOrAdd(element, KeyRows.hash(element));
        }
        for (int index = 0; index < BATCH; index++) {
            adds[index] = new Delta(new Event(fresh[index], replica, index + 1), null);
            overwrites[index] = new Delta(new Event(elements[index * (SIZE / BATCH)], replica, index + 1), null);
        }
    }

    /** W3m: stores an element with its dot, and returns a delta. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public Table add(Table table, Blackhole deltas) {
        long counter = 0;
        for (String element : fresh) {
            Event event = new Event(element, replica, ++counter);
            table.put(event);
            deltas.consume(new Delta(event, null));
        }
        return table;
    }

    /** W5: stores the element and the dot of a delta. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public Table joinAdd(Table table) {
        for (Delta delta : adds) {
            table.put(delta.event);
        }
        return table;
    }

    /** W6: stores the dot, a time and a value for a key that exists. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public Payloads joinOverwrite(Table table, Payloads payloads) {
        for (Delta delta : overwrites) {
            int row = table.put(delta.event);
            payloads.times[row] = delta.event.counter;
            payloads.values[row] = VALUE;
        }
        return payloads;
    }

    /** W6: the floor's put, and one reading of the system clock. */
    @Benchmark
    @OperationsPerInvocation(BATCH)
    public Plain putAndReadClock(Plain plain, Blackhole times) {
        for (String key : fresh) {
            plain.map.put(key, VALUE);
            times.consume(System.currentTimeMillis());
        }
        return plain;
    }
}
