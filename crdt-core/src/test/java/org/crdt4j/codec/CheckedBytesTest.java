// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.function.BiFunction;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.set.AddWinsSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** The bytes of {@code save} and the snapshots of an {@code OpReplica} give their own content, or are refused. */
final class CheckedBytesTest {
    record Route(String from, String to) {}

    record Reversed(String to, String from) {}

    record Ticket(String from, String seat) {}

    record Unused(String remark) {}

    private static final Route ROUTE = new Route("Cork", "Vigo");
    private static final Codec CODEC = Codec.builder()
            .register(Route.class, 100)
            .register(Unused.class, 101)
            .build();

    /** Bytes of a set, and a way to read its elements. */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    private record Way(String name, byte[] bytes, BiFunction<Codec, byte[], Set<Object>> read) {
        @Override
        public String toString() {
            return name;
        }
    }

    static List<Way> ways() {
        AddWinsSet<Object> set = new AddWinsSet<>();
        set.add(ROUTE);
        var operations = new OpReplica<>(OpAddWinsSet.type(), CODEC);
        operations.update(it -> it.add(ROUTE));
        return List.of(
                new Way(
                        "load",
                        CODEC.save(set),
                        (codec, bytes) -> codec.load(AddWinsSet.type(), bytes).value()),
                new Way("mergeInto", CODEC.saveSince(set, VersionVector.empty()), (codec, bytes) -> {
                    AddWinsSet<Object> copy = new AddWinsSet<>();
                    codec.mergeInto(copy, bytes);
                    return copy.value();
                }),
                new Way("decode", CODEC.save(set), (codec, bytes) -> {
                    AddWinsSet<Object> copy = new AddWinsSet<>();
                    copy.join(codec.decode(AddWinsSet.type(), bytes));
                    return copy.value();
                }),
                new Way(
                        "restore",
                        operations.snapshot(),
                        (codec, bytes) -> OpReplica.restore(OpAddWinsSet.type(), codec, bytes)
                                .object()
                                .value()),
                new Way("join", operations.snapshot(), (codec, bytes) -> {
                    var copy = new OpReplica<>(OpAddWinsSet.type(), codec);
                    copy.join(bytes);
                    return copy.object().value();
                }));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void eachChangedBit_andEachCut_isRefused(Way way) {
        assertEquals(Set.of(ROUTE), way.read.apply(CODEC, way.bytes));
        for (int bit = 0; bit < way.bytes.length * Byte.SIZE; bit++) {
            byte[] changed = way.bytes.clone();
            changed[bit / Byte.SIZE] ^= (byte) (1 << (bit % Byte.SIZE));
            byte[] cut = Arrays.copyOf(way.bytes, bit / Byte.SIZE);
            assertThrows(CorruptDataException.class, () -> way.read.apply(CODEC, changed), "bit " + bit);
            assertThrows(CorruptDataException.class, () -> way.read.apply(CODEC, cut), "bit " + bit);
        }
    }

    @ParameterizedTest
    @MethodSource("ways")
    void movedOrReplacedComponent_isRefused_unlessDeclared(Way way) {
        for (Class<?> other : List.of(Reversed.class, Ticket.class)) {
            Codec codec = Codec.builder().register(other, 100).build();
            assertThrows(IncompatibleTypeException.class, () -> way.read.apply(codec, way.bytes));
        }
        Codec declared = Codec.builder()
                .register(Reversed.class, 100, ClassHistory.start("from", "to"))
                .build();
        assertEquals(Set.of(new Reversed("Vigo", "Cork")), way.read.apply(declared, way.bytes));
    }

    @ParameterizedTest
    @MethodSource("ways")
    void classThatDoesNotOccur_isNotDescribed(Way way) {
        Codec changed = Codec.builder()
                .register(Route.class, 100)
                .register(Ticket.class, 101)
                .build();
        assertEquals(Set.of(ROUTE), way.read.apply(changed, way.bytes));
    }

    @Test
    void description_isMadeOnceForEachSetOfClasses() {
        RowClasses.Description none = CODEC.rowClasses().none();
        UsedIds first = new UsedIds();
        UsedIds second = new UsedIds();
        first.add(100);
        second.add(100);
        assertSame(none.withOwn(first), none.withOwn(second));
    }

    @Test
    void strictness_survivesTheStoredForm_alsoIfEachComponentIsRenamed() {
        for (List<String> names : List.of(List.of("a", "b"), List.of("x", "b"), List.of("x", "y"))) {
            for (boolean isStrict : List.of(false, true)) {
                var layouts = new ClassLayouts(
                        List.of(new ClassLayout(100, "Pair", true, List.of("a", "b"), names, isStrict)));
                assertEquals(layouts, ClassLayouts.parse(layouts.toBytes()));
            }
        }
    }
}
