// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.plain;

import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.DotSet;
import org.crdt4j.crdt.Causal;
import org.crdt4j.set.AddWinsSet;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Param;
import org.openjdk.jmh.annotations.Scope;
import org.openjdk.jmh.annotations.State;
import org.openjdk.jmh.annotations.Warmup;

/** The time for one delta of a set, if deltas are folded with {@code join} and the result is read. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class FoldedDeltas {

    private static final int DELTAS = 16_000;

    /** The ways to combine additions. */
    public enum Contender {
        /** Immutable deltas. */
        OURS,
        /** The elements are added to one {@code HashSet}. */
        FLOOR
    }

    @Param
    public Contender contender = Contender.OURS;

    /** The number of deltas in one fold. */
    @Param({"1000", "16000"})
    public int size;

    private final List<String> elements = List.of(Elements.base(DELTAS));
    private final List<Causal<DotMap<String, DotSet>>> deltas =
            elements.stream().map(new AddWinsSet<String>()::add).toList();

    /** Returns the number of elements in all results. */
    @Benchmark
    @OperationsPerInvocation(DELTAS)
    public int fold() {
        int folded = 0;
        for (int first = 0; first < DELTAS; first += size) {
            folded += contender == Contender.FLOOR
                    ? new HashSet<>(elements.subList(first, first + size)).size()
                    : deltas.subList(first, first + size).stream()
                            .reduce(Causal::join)
                            .orElseThrow()
                            .store()
                            .size();
        }
        return folded;
    }
}
