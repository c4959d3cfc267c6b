// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.threads;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedSet;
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
import org.openjdk.jmh.annotations.TearDown;
import org.openjdk.jmh.annotations.Warmup;

/**
 * One thread reads small objects of a replica. Meanwhile another thread does nothing, changes another object, changes the same objects, or
 * repeatedly joins a set of 100,000 elements. A {@code ConcurrentHashMap} is the floor.
 */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 2, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Benchmark)
public class ReadBesideWriter {

    private static final int LARGE = 100_000;
    private static final int FEW = 1_000;

    /** The work of the other thread. */
    public enum Other {
        NOTHING,
        CHANGES_ANOTHER,
        CHANGES_THE_SAME,
        JOINS_A_LARGE_SET
    }

    /** The work of the other thread in this run. */
    @Param
    public Other other = Other.NOTHING;

    private final Replica replica =
            Replica.builder("reader").parts().id(ReplicaId.of(1)).open();
    private final ReplicatedSet<Integer> set = replica.set("set");
    private final ReplicatedCounter counter = replica.counter("counter");
    private final Set<Integer> plain = ConcurrentHashMap.newKeySet();
    private Thread writer = new Thread(() -> {});
    private volatile boolean over;

    /** Fills the objects and starts the other thread. */
    @Setup(Level.Trial)
    public void start() {
        for (int element = 0; element < FEW; element++) {
            set.add(element);
            plain.add(element);
        }
        counter.increment(FEW);
        Runnable work = work();
        writer = new Thread(() -> {
            while (!over) {
                work.run();
            }
        });
        if (other != Other.NOTHING) {
            writer.start();
        }
    }

    private Runnable work() {
        ReplicatedCounter another = replica.counter("another");
        return switch (other) {
            case NOTHING -> () -> {};
            case CHANGES_ANOTHER -> another::increment;
            case CHANGES_THE_SAME ->
                () -> {
                    set.add(1);
                    counter.increment();
                    plain.remove(1);
                    plain.add(1);
                };
            case JOINS_A_LARGE_SET -> {
                List<byte[]> messages = largeSet();
                yield () -> messages.forEach(replica::receive);
            }
        };
    }

    private static List<byte[]> largeSet() {
        Replica peer = Replica.builder("peer").parts().id(ReplicaId.of(2)).open();
        ReplicatedSet<Integer> large = peer.set("large");
        for (int element = 0; element < LARGE; element++) {
            large.add(element);
        }
        return peer.deltasSince(VersionVector.empty());
    }

    /** Ends the other thread. */
    @TearDown(Level.Trial)
    public void stop() throws InterruptedException {
        over = true;
        writer.join();
    }

    /** Looks up an element of a set. */
    @Benchmark
    public boolean contains() {
        return set.contains(FEW / 2);
    }

    /** Reads the value of a counter. */
    @Benchmark
    public long value() {
        return counter.value();
    }

    /** Looks up an element of a plain set. */
    @Benchmark
    public boolean floor() {
        return plain.contains(FEW / 2);
    }
}
