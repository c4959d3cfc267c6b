// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.plain;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.IntSupplier;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;
import org.crdt4j.benchmarks.pekko.PekkoMerge;
import org.crdt4j.benchmarks.subject.Divergence;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;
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

/** Decodes the state of a peer and merges it. The two copies have a common history, after which each has added 0.5 %. The peer has also changed 0.5 %. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public abstract class ReceivedState {

    /** The collections, each with its serializer. */
    public enum Contender {
        /** Our types with {@link Codec#mergeInto}. */
        OURS,
        /** A {@code HashSet} or a {@code HashMap} in Kryo. */
        FLOOR,
        /** Pekko's {@code ORSet} or {@code LWWMap} with its serializer. */
        PEKKO
    }

    @Param
    public Contender contender = Contender.OURS;

    @Param({"1000", "100000"})
    public int size;

    Runnable release = () -> {};
    private Supplier<IntSupplier> copies = () -> () -> 0;
    private IntSupplier merge = () -> 0;

    /** Returns a source of fresh copies. Each one merges the received bytes when it is called, and returns its size. */
    abstract Supplier<IntSupplier> prepare(Divergence keys);

    abstract int expectedSize(Divergence keys);

    /** Builds both sides, and checks the size of their merge. */
    @Setup
    public void fill() {
        Divergence keys = Divergence.of(size);
        copies = prepare(keys);
        int merged = copies.get().getAsInt();
        if (merged != expectedSize(keys)) {
            throw new IllegalStateException("the merge has " + merged + " entries instead of " + expectedSize(keys));
        }
    }

    /** Copies the receiving side. */
    @Setup(Level.Invocation)
    public void copy() {
        merge = copies.get();
    }

    /** Releases the serializer. */
    @TearDown
    public void close() {
        release.run();
    }

    /** Returns the size after the merge. */
    @Benchmark
    public int decodeAndMerge() {
        return merge.getAsInt();
    }

    private static <T extends Crdt<?, ?> & Mergeable<T>> Supplier<IntSupplier> ours(
            T mine, T theirs, ToIntFunction<T> size) {
        byte[] bytes = Codec.standard().save(theirs);
        return () -> {
            T copy = mine.fork();
            return () -> {
                Codec.standard().mergeInto(copy, bytes);
                return size.applyAsInt(copy);
            };
        };
    }

    @SuppressWarnings("unchecked") // Kryo reads the class that it is asked for
    private static <T> Supplier<IntSupplier> plain(
            Supplier<T> mine, T theirs, BiConsumer<T, T> addAll, ToIntFunction<T> size) {
        Kryo kryo = new Kryo();
        kryo.register(theirs.getClass());
        Output out = new Output(256, -1);
        kryo.writeObject(out, theirs);
        byte[] bytes = out.toBytes();
        return () -> {
            T copy = mine.get();
            return () -> {
                addAll.accept(copy, (T) kryo.readObject(new Input(bytes), theirs.getClass()));
                return size.applyAsInt(copy);
            };
        };
    }

    final Supplier<IntSupplier> pekko(PekkoMerge immutable) {
        release = immutable::close;
        return () -> immutable::decodeAndMerge;
    }

    /** A set, from which the peer has removed the changed elements. */
    public static class OfSet extends ReceivedState {

        @Override
        Supplier<IntSupplier> prepare(Divergence keys) {
            return switch (contender) {
                case OURS -> {
                    AddWinsSet<String> mine = new AddWinsSet<>();
                    yield ours(
                            mine,
                            keys.play(mine, AddWinsSet::fork, AddWinsSet::add, AddWinsSet::remove),
                            AddWinsSet::size);
                }
                case FLOOR -> {
                    Set<String> mine = new HashSet<>();
                    Set<String> theirs = keys.play(mine, HashSet::new, Set::add, Set::remove);
                    yield plain(() -> new HashSet<>(mine), theirs, Set::addAll, Set::size);
                }
                case PEKKO -> pekko(PekkoMerge.ofSets(keys));
            };
        }

        @Override
        int expectedSize(Divergence keys) {
            return keys.count()
                    - (contender == Contender.FLOOR ? 0 : keys.changed().size());
        }
    }

    /** A map, in which the peer has written the changed keys again. */
    public static class OfMap extends ReceivedState {

        @Override
        Supplier<IntSupplier> prepare(Divergence keys) {
            return switch (contender) {
                case OURS -> {
                    LastWriterWinsMap<String, String> mine = new LastWriterWinsMap<>();
                    BiConsumer<LastWriterWinsMap<String, String>, String> put = (map, key) -> map.put(key, key);
                    yield ours(mine, keys.play(mine, LastWriterWinsMap::fork, put, put), LastWriterWinsMap::size);
                }
                case FLOOR -> {
                    Map<String, String> mine = new HashMap<>();
                    BiConsumer<Map<String, String>, String> put = (map, key) -> map.put(key, key);
                    Map<String, String> theirs = keys.play(mine, HashMap::new, put, put);
                    yield plain(() -> new HashMap<>(mine), theirs, Map::putAll, Map::size);
                }
                case PEKKO -> pekko(PekkoMerge.ofMaps(keys));
            };
        }

        @Override
        int expectedSize(Divergence keys) {
            return keys.count();
        }
    }
}
