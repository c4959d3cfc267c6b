// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.large;

import com.esotericsoftware.kryo.kryo5.io.Input;
import java.io.IOException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;
import java.util.function.IntConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.crdt4j.benchmarks.large.Data.Profile;
import org.crdt4j.benchmarks.support.WorkingDirectory;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.set.AddWinsSet;
import org.jspecify.annotations.Nullable;

/** Jobs that must not copy a large object, and the opening of a stored replica. */
public final class ReplicaJobs {

    private ReplicaJobs() {}

    /** Rolls one transaction back and commits another. The floor is our own write outside a transaction. */
    public abstract static class Rollback extends Job {

        private final RuntimeException refusal = new IllegalStateException("refused");

        abstract void write(ReplicaObjects objects, int turn);

        abstract Object data();

        @Override
        Work ours() {
            return work(turn -> {
                try {
                    replica.update(transaction -> {
                        write(transaction, turn + 1);
                        throw refusal;
                    });
                } catch (IllegalStateException thrown) {
                    if (thrown != refusal) {
                        throw thrown;
                    }
                }
                replica.update(transaction -> write(transaction, turn));
            });
        }

        @Override
        Work floor() {
            return work(turn -> write(replica, turn));
        }

        private Work work(IntConsumer step) {
            IntStream.range(0, Data.KEYS).forEach(number -> write(replica, number));
            return new Work(
                    turn -> {
                        step.accept(Data.KEYS + turn);
                        return replica;
                    },
                    this::data);
        }
    }

    /** The rollback of an increment in an operation-based map of 20,000 counters. */
    public static class CounterMapRollback extends Rollback {

        @Override
        void write(ReplicaObjects objects, int turn) {
            objects.operations("counts", OpCounterMap.<String>type())
                    .update(counts -> counts.increment(Data.key(turn, Data.KEYS)));
        }

        @Override
        Object data() {
            return replica.operations("counts", OpCounterMap.<String>type()).read(OpCounterMap::value);
        }
    }

    /** The rollback of an addition to a Bloom filter that is sized for a million elements. */
    public static class BloomRollback extends Rollback {

        private static final int CAPACITY = 1_000_000;
        private static final double ERROR = 0.01;

        @Override
        void write(ReplicaObjects objects, int turn) {
            objects.bloomFilter("seen", CAPACITY, ERROR).add("element " + turn);
        }

        @Override
        Object data() {
            var filter = replica.bloomFilter("seen", CAPACITY, ERROR);
            return IntStream.range(0, 2 * Data.KEYS)
                    .filter(turn -> filter.mightContain("element " + turn))
                    .count();
        }
    }

    /** Adds to one of 20,000 sets in a map, and then reads a set from a snapshot. The floor takes no snapshot. */
    public static class SetsSnapshot extends Job {

        private static Work work(BiConsumer<String, String> add, Supplier<Map<?, ?>> snapshot) {
            Data.keys(Data.KEYS).forEach(key -> add.accept(key, "first"));
            return new Work(
                    turn -> {
                        add.accept(Data.key(turn, Data.KEYS), "second");
                        return snapshot.get().get(Data.key(0, Data.KEYS));
                    },
                    snapshot);
        }

        @Override
        Work ours() {
            var sets = replica.mapOf("sets", AddWinsSet.<String>type());
            return work((key, element) -> sets.update(key, set -> set.add(element)), sets::snapshot);
        }

        @Override
        Work floor() {
            var sets = new ConcurrentHashMap<String, Set<String>>();
            return work(
                    (key, element) ->
                            sets.computeIfAbsent(key, _ -> new HashSet<>()).add(element),
                    () -> sets);
        }
    }

    /** Opens a replica from its snapshot on the disk, and closes it. The floor decodes the same data with Kryo, from memory. */
    public abstract static class Open extends Job {

        private final int size;
        private @Nullable WorkingDirectory directory;

        Open(int size) {
            this.size = size;
        }

        abstract Object value(int number);

        void store(Replica stored, String name, Object value) {
            switch (value) {
                case Long count -> stored.counter(name).increment(count);
                case Set<?> elements -> stored.set(name).addAll(elements);
                case Profile profile -> stored.record(name, Profile.class).create(profile);
                default -> stored.register(name).assign(value);
            }
        }

        long count(Replica stored) {
            return stored.stats().objects();
        }

        private Replica open() {
            return Replica.builder("stored")
                    .storage(DurableStorage.open(
                            Objects.requireNonNull(directory).path(), Durability.PROCESS_CRASH))
                    .open();
        }

        private long openAndCount() {
            try (Replica stored = open()) {
                return count(stored);
            }
        }

        @Override
        Work ours() throws IOException {
            directory = new WorkingDirectory("open");
            IntStream.range(0, size).forEach(number -> store(replica, "object/" + number, value(number)));
            try (Replica stored = open()) {
                replica.messagesSince(stored.version()).forEachRemaining(stored::receive);
                stored.checkpoint();
            }
            return new Work(_ -> openAndCount(), this::openAndCount);
        }

        @Override
        Work floor() {
            var plain = new HashMap<String, Object>();
            IntStream.range(0, size).forEach(number -> plain.put("object/" + number, value(number)));
            var kryo = Data.kryo();
            byte[] bytes = Data.write(kryo, plain);
            Supplier<Long> count = () -> (long) ((Map<?, ?>) kryo.readClassAndObject(new Input(bytes))).size();
            return new Work(_ -> count.get(), count);
        }

        @Override
        public void close() throws IOException {
            super.close();
            if (directory != null) {
                directory.close();
            }
        }
    }

    /** Opens 30,000 objects, of which a third each are registers, counters and sets of three strings. */
    public static class OpenObjects extends Open {

        /** Creates the job. */
        public OpenObjects() {
            super(30_000);
        }

        @Override
        Object value(int number) {
            return switch (number % 3) {
                case 0 -> Data.key(number, Data.KEYS);
                case 1 -> 1L;
                default -> new HashSet<>(Data.keys(3));
            };
        }
    }

    /** Opens 10,000 records of four fields. */
    public static class OpenRecords extends Open {

        /** Creates the job. */
        public OpenRecords() {
            super(10_000);
        }

        @Override
        Object value(int number) {
            return Data.profile(number);
        }
    }

    /** Opens one map with a million entries. */
    public static class OpenEntries extends Open {

        /** Creates the job. */
        public OpenEntries() {
            super(1_000_000);
        }

        @Override
        Object value(int number) {
            return Data.key(number, Data.KEYS);
        }

        @Override
        void store(Replica stored, String name, Object value) {
            stored.map("entries").put(name, value);
        }

        @Override
        long count(Replica stored) {
            return stored.map("entries").size();
        }
    }
}
