// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.events;

import java.util.concurrent.TimeUnit;
import org.openjdk.jmh.annotations.Benchmark;
import org.openjdk.jmh.annotations.BenchmarkMode;
import org.openjdk.jmh.annotations.Fork;
import org.openjdk.jmh.annotations.Measurement;
import org.openjdk.jmh.annotations.Mode;
import org.openjdk.jmh.annotations.OperationsPerInvocation;
import org.openjdk.jmh.annotations.OutputTimeUnit;
import org.openjdk.jmh.annotations.Warmup;
import org.openjdk.jmh.infra.Blackhole;

/** A punctual event, a provisional answer and a page among a number of live entries, beside a put into a map of a replica. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@OperationsPerInvocation(EventStream.BATCH)
@Warmup(iterations = 4, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
public class EventCosts {

    /** Puts a value into a map. */
    @Benchmark
    public void put(EventStream.Puts stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Records the latest value of a key. */
    @Benchmark
    public void position(EventStream.Positions stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Opens or confirms a case. */
    @Benchmark
    public void payment(EventStream.Payments stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Records a delivery. */
    @Benchmark
    public void delivery(EventStream.Deliveries stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Records an order, and gets its provisional answer. */
    @Benchmark
    public void order(EventStream.Orders stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Records a post. */
    @Benchmark
    public void post(EventStream.Posts stream, Blackhole answers) {
        recordBatch(stream, answers);
    }

    /** Reads a page of a feed that does not change. */
    @Benchmark
    public void page(EventStream.Posts stream, Blackhole answers) {
        for (int index = 0; index < EventStream.BATCH; index++) {
            answers.consume(stream.page());
        }
    }

    /** Records a post, and reads the page that shows it. */
    @Benchmark
    public void postAndPage(EventStream.Posts stream, Blackhole answers) {
        for (int index = 0; index < EventStream.BATCH; index++) {
            answers.consume(stream.next());
            answers.consume(stream.page());
        }
    }

    private static void recordBatch(EventStream stream, Blackhole answers) {
        for (int index = 0; index < EventStream.BATCH; index++) {
            answers.consume(stream.next());
        }
    }
}
