// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.plain;

import com.esotericsoftware.kryo.kryo5.Kryo;
import com.esotericsoftware.kryo.kryo5.io.Input;
import com.esotericsoftware.kryo.kryo5.io.Output;
import java.util.HashSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.UnaryOperator;
import org.crdt4j.benchmarks.pekko.PekkoSetWire;
import org.crdt4j.benchmarks.subject.Elements;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Column;
import org.crdt4j.set.AddWinsSet;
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

/** One request of an application that keeps a set in a column: it loads the set, adds an element and saves the set. */
@BenchmarkMode(Mode.AverageTime)
@OutputTimeUnit(TimeUnit.NANOSECONDS)
@Warmup(iterations = 3, time = 1)
@Measurement(iterations = 5, time = 1)
@Fork(1)
@State(Scope.Thread)
public class StoredSet {

    private static final String ADDED = Elements.extra(1)[0];

    /** The sets, each with its serializer. */
    public enum Contender {
        /** The row of our {@link Column}, with its identity and checksum. */
        OURS,
        /** Our set in the application's Kryo, which gives each loaded set a new identity. */
        KRYO,
        /** A {@code HashSet} in Kryo. */
        FLOOR,
        /** Pekko's {@code ORSet} with its serializer. */
        PEKKO
    }

    @Param
    public Contender contender = Contender.OURS;

    @Param({"10", "1000", "100000"})
    public int size;

    private byte[] column = {};
    private UnaryOperator<byte[]> request = UnaryOperator.identity();
    private Runnable release = () -> {};

    /** Fills the column. */
    @Setup
    public void fill() {
        List<String> elements = List.of(Elements.base(size));
        AddWinsSet<String> ours = new AddWinsSet<>();
        elements.forEach(ours::add);
        switch (contender) {
            case OURS -> {
                Column<AddWinsSet<String>> sets = Codec.standard().column(AddWinsSet.type(), "database");
                column = sets.update(null, set -> elements.forEach(set::add));
                request = bytes -> sets.update(bytes, set -> set.add(ADDED));
            }
            case KRYO -> useKryo(ours, AddWinsSet::add);
            case FLOOR -> useKryo(new HashSet<>(elements), HashSet::add);
            case PEKKO -> {
                PekkoSetWire wire = PekkoSetWire.of(elements);
                column = wire.encode();
                request = bytes -> wire.withElement(bytes, ADDED);
                release = wire::close;
            }
        }
    }

    @SuppressWarnings("unchecked") // Kryo reads the class that it is asked for
    private <T> void useKryo(T set, BiConsumer<T, String> add) {
        Kryo kryo = new Kryo();
        Class<T> type = (Class<T>) set.getClass();
        kryo.register(type);
        column = write(kryo, set);
        request = bytes -> {
            T loaded = kryo.readObject(new Input(bytes), type);
            add.accept(loaded, ADDED);
            return write(kryo, loaded);
        };
    }

    static byte[] write(Kryo kryo, Object set) {
        Output out = new Output(256, -1);
        kryo.writeObject(out, set);
        return out.toBytes();
    }

    /** Releases the serializer. */
    @TearDown
    public void close() {
        release.run();
    }

    /** Returns the new content of the column. Each call begins with the same content. */
    @Benchmark
    public byte[] loadAddSave() {
        return request.apply(column);
    }
}
