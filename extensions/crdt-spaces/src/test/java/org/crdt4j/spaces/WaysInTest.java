// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import static org.crdt4j.spaces.MutatorCall.NOW;
import static org.crdt4j.spaces.MutatorCall.OBJECT;
import static org.junit.jupiter.api.Assertions.assertAll;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Storage;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.testing.CapturedLog;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * Gives each odd argument to each mutator by each way in, after ordinary calls of the same update. A refusal leaves the value and the reports
 * of a replica that has only made the calls which the manual promises to keep. A peer and the storage have what the writer shows.
 */
@Tag("slow")
final class WaysInTest {

    private static final Codec CODEC = Codec.builder()
            .limits(Limits.defaults().withMaxValueBytes(MutatorCall.MAX_VALUE_BYTES))
            .build();

    private record Case(MutatorCall call, WayIn way, String description, Object odd) {

        List<Object> first() {
            return List.of(call.argument.ordinary(1));
        }

        /* The first call replaces what the object has, and a withdrawal of the update would lose that. */
        List<Object> ordinary() {
            return List.of(call.argument.ordinary(1), call.argument.ordinary(2));
        }

        List<Object> withOdd() {
            return Arrays.asList(call.argument.ordinary(1), call.argument.ordinary(2), odd);
        }

        boolean hasFutureTime() {
            return description.equals("tomorrow");
        }

        String valueIn(ReplicaObjects objects) {
            return textOf(way.read(objects, call));
        }

        @Override
        public String toString() {
            return call + " by " + way + " with " + description;
        }
    }

    private interface Check {
        void run(Case each) throws Exception;
    }

    static List<MutatorCall> callsAtAReplica() {
        return calls(4, 1);
    }

    static List<MutatorCall> callsInATransaction() {
        return calls(8, 0);
    }

    static List<MutatorCall> callsInASpace() {
        return calls(8, 2);
    }

    /* A full build tries all mutators everywhere. The gate tries other ones in each place. */
    private static List<MutatorCall> calls(int step, int first) {
        List<MutatorCall> all = MutatorCall.all();
        return IntStream.range(0, all.size())
                .filter(index -> Scale.isFull() || index % step == first)
                .mapToObj(all::get)
                .toList();
    }

    private static void forEachCase(MutatorCall call, Check check) {
        assertAll(Stream.of(WayIn.values())
                .filter(way -> way.leadsTo(call))
                .flatMap(way -> call.argument.odd().entrySet().stream()
                        .map(odd -> new Case(call, way, odd.getKey(), odd.getValue())))
                .<Executable>map(each -> () -> assertAll(each.toString(), () -> check.run(each))));
    }

    @ParameterizedTest
    @MethodSource("callsAtAReplica")
    @Tag("long")
    void atAReplica(MutatorCall call) {
        forEachCase(call, each -> checkReplica(each, false));
    }

    @ParameterizedTest
    @MethodSource("callsInATransaction")
    void inATransaction(MutatorCall call) {
        forEachCase(call, each -> checkReplica(each, true));
    }

    private static void checkReplica(Case each, boolean isInTransaction) {
        try (Writer writer = new Writer(each);
                Writer expected = new Writer(each);
                Replica peer = builder(2).open();
                CapturedLog log = new CapturedLog()) {
            boolean isRefused = isRefused(() -> {
                if (isInTransaction) {
                    writer.replica.update(tx -> each.way.write(tx, each.call, each.withOdd()));
                } else {
                    each.way.write(writer.replica, each.call, each.withOdd());
                }
            });
            assertTrue(isRefused || !each.hasFutureTime(), "a future time is refused");
            String shown = each.valueIn(writer.replica);
            if (isRefused) {
                if (!isInTransaction && !each.way.isInAChild()) {
                    each.way.write(expected.replica, each.call, each.ordinary());
                }
                assertEquals(each.valueIn(expected.replica), shown, "the value after the refusal");
                assertEquals(expected.reports, writer.reports, "the reports to a listener");
            }
            assertNull(writer.replica.storageFailure().orElse(null));
            try (Replica restarted =
                    builder(1).storage(writer.storage.afterCrash()).open()) {
                assertEquals(shown, each.valueIn(restarted), "the value after a crash");
            }
            assertEquals(List.of(), log.with("maxSkew"));
            writer.replica.deltasSince(peer.version()).forEach(peer::receive);
            assertEquals(shown, each.valueIn(peer), "the value at a peer");
        }
    }

    @ParameterizedTest
    @MethodSource("callsInASpace")
    void inASpace(MutatorCall call) {
        MemoryStore store = new MemoryStore();
        try (Spaces writer = open("writer", store);
                Spaces reader = open("reader", store)) {
            forEachCase(call, each -> {
                Space space = writer.space(each.way + " " + each.description);
                each.way.write(space, call, each.first());
                boolean isRefused = isRefused(() -> each.way.write(space, call, each.withOdd()));
                assertTrue(isRefused || !each.hasFutureTime(), "a future time is refused");
                if (isRefused) {
                    try (Writer expected = new Writer(each)) {
                        each.way.write(expected.replica, call, each.way.isInAChild() ? List.of() : each.ordinary());
                        assertEquals(
                                each.valueIn(expected.replica), each.valueIn(space), "the value after the refusal");
                    }
                }
                space.confirm(() -> space.counter("confirmed").increment()).get(2, TimeUnit.MINUTES);
                assertEquals(
                        each.valueIn(space), each.valueIn(reader.space(space.name())), "the value at another server");
            });
        }
    }

    private static Spaces open(String name, MemoryStore store) {
        return Spaces.builder(name)
                .codec(CODEC)
                .store(store)
                .replicas(builder -> builder.time(InstantSource.fixed(NOW)).ticker(() -> 0))
                .open();
    }

    private static ReplicaBuilder builder(long id) {
        return Replica.builder("replica-" + id)
                .parts()
                .id(ReplicaId.of(id))
                .codec(CODEC)
                .time(InstantSource.fixed(NOW))
                .ticker(() -> 0);
    }

    private static boolean isRefused(Runnable update) {
        try {
            update.run();
            return false;
        } catch (IllegalArgumentException
                | LimitExceededException
                | NullPointerException
                | ArithmeticException refusal) {
            return true;
        }
    }

    /* Arrays have no equality, and sets and maps no order. */
    private static String textOf(Object value) {
        if (value instanceof Optional<?> optional) {
            return textOf(optional.orElse(null));
        } else if (value instanceof Map<?, ?> map) {
            return textOf(Set.copyOf(map.entrySet()));
        } else if (value instanceof Map.Entry<?, ?> entry) {
            return textOf(entry.getKey()) + "=" + textOf(entry.getValue());
        } else if (value instanceof Collection<?> elements) {
            Stream<String> texts = elements.stream().map(WaysInTest::textOf);
            return (value instanceof Set ? texts.sorted() : texts).toList().toString();
        }
        return value instanceof byte[] bytes ? Arrays.toString(bytes) : String.valueOf(value);
    }

    /** A replica that has made the first call of a case, with a storage and a listener. */
    private static final class Writer implements AutoCloseable {

        final ForcedStorage storage = new ForcedStorage();
        final Replica replica = builder(1).storage(storage).open();
        final List<String> reports = new ArrayList<>();

        Writer(Case each) {
            each.way.write(replica, each.call, each.first());
            if (each.description.contains("watermark")) {
                replica.compaction().watermark(OBJECT, NOW.minusSeconds(100));
                replica.compact();
            }
            replica.onChange("", report -> reports.add(report.change().toString()));
        }

        @Override
        public void close() {
            replica.close();
        }
    }

    /** A storage that loses in a crash what was not forced. */
    private static final class ForcedStorage implements Storage {

        private final List<byte[]> records = new ArrayList<>();
        private int forced;
        private byte[] snapshot;

        ForcedStorage afterCrash() {
            ForcedStorage left = new ForcedStorage();
            left.snapshot = snapshot;
            left.records.addAll(records.subList(0, forced));
            left.forced = forced;
            return left;
        }

        @Override
        public Optional<byte[]> loadSnapshot() {
            return Optional.ofNullable(snapshot);
        }

        @Override
        public List<byte[]> loadRecords() {
            return List.copyOf(records);
        }

        @Override
        public void append(byte[] record) {
            records.add(record.clone());
        }

        @Override
        public void force() {
            forced = records.size();
        }

        @Override
        public void replaceBy(byte[] state) {
            snapshot = state.clone();
            records.clear();
            forced = 0;
        }

        @Override
        public void close() {}
    }
}
