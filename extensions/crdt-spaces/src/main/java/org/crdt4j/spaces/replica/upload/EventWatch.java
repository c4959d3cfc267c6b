// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.upload;

import java.util.HashSet;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongConsumer;
import java.util.function.UnaryOperator;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotConsumer;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.platform.ObjectSizes;
import org.crdt4j.replica.inspect.HeapSize;
import org.jspecify.annotations.Nullable;

/**
 * A format that passes on which events a delta refers to, however deeply they are nested.
 *
 * @param removals receives the highest event of a replica that the delta removes without having it in its context
 * @param origins receives each replica that the delta names outside of a single dot
 * @param dots receives each single dot, and returns the dot that is read in its place
 */
public record EventWatch<D>(
        WireFormat<D> format, DotConsumer removals, Consumer<ReplicaId> origins, UnaryOperator<Dot> dots)
        implements WireFormat<D> {

    /* what a type needs for an object, and for an entry or a dot, without the values */
    private static final long HEAP_OF_A_DELTA = ObjectSizes.scaled(400);
    private static final long HEAP_OF_AN_ITEM = ObjectSizes.scaled(48);

    /** Returns the replicas that an encoded delta names. */
    public static Set<ReplicaId> originsIn(WireFormat<?> format, byte[] delta, Codec codec) {
        Set<ReplicaId> origins = new HashSet<>();
        UnaryOperator<Dot> dots = dot -> {
            origins.add(dot.replica());
            return dot;
        };
        Object unused = codec.decode(new EventWatch<>(format, (origin, event) -> {}, origins::add, dots), delta);
        return origins;
    }

    /** Returns a format that reads each single dot under a new name, which may change their order. */
    public static <D> WireFormat<D> renaming(
            WireFormat<D> format, Consumer<ReplicaId> origins, UnaryOperator<Dot> dots) {
        return new WireFormat<>() {
            @Override
            public void write(D value, WireOutput out) {
                format.write(value, out);
            }

            @Override
            public D read(WireInput in) {
                return format.read(new Watching(in, (origin, event) -> {}, origins, dots, true, time -> time, null));
            }
        };
    }

    /** Returns a format that reads another time in the place of each one. */
    static <D> WireFormat<D> retiming(WireFormat<D> format, UnaryOperator<HybridTimestamp> times) {
        return new WireFormat<>() {
            @Override
            public void write(D value, WireOutput out) {
                format.write(value, out);
            }

            @Override
            public D read(WireInput in) {
                return format.read(
                        new Watching(in, (origin, event) -> {}, origin -> {}, dot -> dot, false, times, null));
            }
        };
    }

    @Override
    public void write(D value, WireOutput out) {
        format.write(value, out);
    }

    @Override
    public D read(WireInput in) {
        return format.read(new Watching(in, removals, origins, dots, false, time -> time, null));
    }

    /** Returns this format with a meter. The meter gets about the heap of each piece as it is decoded, and may throw. */
    WireFormat<D> metered(LongConsumer meter) {
        return new WireFormat<>() {
            @Override
            public void write(D value, WireOutput out) {
                format.write(value, out);
            }

            @Override
            public D read(WireInput in) {
                meter.accept(HEAP_OF_A_DELTA);
                return format.read(new Watching(in, removals, origins, dots, false, time -> time, meter));
            }
        };
    }

    private record Watching(
            WireInput in,
            DotConsumer removals,
            Consumer<ReplicaId> origins,
            UnaryOperator<Dot> dots,
            boolean renamesDots,
            UnaryOperator<HybridTimestamp> times,
            @Nullable LongConsumer meter)
            implements WireInput {

        @Override
        public void noteRemoval(ReplicaId origin, long event) {
            removals.accept(origin, event);
        }

        @Override
        public long readCount() {
            return in.readCount();
        }

        @Override
        public int readSize() {
            int size = in.readSize();
            if (meter != null) {
                meter.accept(HEAP_OF_AN_ITEM * size);
            }
            return size;
        }

        private <T> T measured(T value) {
            if (meter != null) {
                meter.accept(HeapSize.ofValue(value));
            }
            return value;
        }

        @Override
        public long readSigned() {
            return in.readSigned();
        }

        @Override
        public ReplicaId readReplica() {
            ReplicaId origin = in.readReplica();
            origins.accept(origin);
            return origin;
        }

        @Override
        public <T> T readDot(DotReader<T> reader) {
            return in.readDot((origin, counter) -> {
                Dot dot = dots.apply(new Dot(origin, counter));
                return reader.read(dot.replica(), dot.counter());
            });
        }

        @Override
        public HybridTimestamp readTimestamp() {
            return times.apply(in.readTimestamp());
        }

        @Override
        public Object readValue() {
            return measured(in.readValue());
        }

        @Override
        public Object readCompared() {
            return measured(in.readCompared());
        }

        @Override
        public boolean equalsItsCopies(Object key) {
            return in.equalsItsCopies(key);
        }

        @Override
        public Object readKey() {
            return measured(in.readKey());
        }

        @Override
        public @Nullable Object readKeyOrMark() {
            Object key = in.readKeyOrMark();
            return key == null ? null : measured(key);
        }

        @Override
        public byte[] readBytes() {
            return measured(in.readBytes());
        }
    }
}
