// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.EveryType;
import org.crdt4j.codec.Limits;
import org.crdt4j.codec.TypeCase;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.house.Scale;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Objects that are larger than a message may be are sent, kept and opened like all others. */
class LargeObjectsTest {

    private static final int SEEDS = Integer.getInteger("crdt4j.seeds", Scale.of(1));
    private static final BatchLimits TINY = new BatchLimits(1, 1, 2).withParts(30, 2);

    private static final Codec CODEC = TypeCase.codec();
    private static final List<TypeCase<?, ?>> TYPES = EveryType.cases().toList();

    /** Changes an object by a number; small numbers come again. */
    private interface Change {
        void make(Replica replica, int number);
    }

    private record Kind(String name, Change change, Function<Replica, Object> value) {
        @Override
        public String toString() {
            return name;
        }
    }

    private static Kind kind(String name, Function<Replica, Object> value, Change change) {
        return new Kind(name, change, value);
    }

    static Stream<Kind> kinds() {
        return Stream.of(
                kind("set", replica -> replica.set("x").snapshot(), (replica, number) -> {
                    if (number % 4 == 0) {
                        replica.set("x").remove(number / 2);
                    } else {
                        replica.set("x").add(number);
                    }
                }),
                kind("removeWinsSet", replica -> replica.removeWinsSet("x").snapshot(), (replica, number) -> {
                    if (number % 4 == 0) {
                        replica.removeWinsSet("x").remove(number / 2);
                    } else {
                        replica.removeWinsSet("x").add(number);
                    }
                }),
                kind(
                        "growOnlySet",
                        replica -> replica.growOnlySet("x").snapshot(),
                        (replica, number) -> replica.growOnlySet("x").add(number)),
                kind("twoPhaseSet", replica -> replica.twoPhaseSet("x").snapshot(), (replica, number) -> {
                    if (number % 4 == 0) {
                        replica.twoPhaseSet("x").remove(number / 2);
                    } else {
                        replica.twoPhaseSet("x").add(number);
                    }
                }),
                kind("map", replica -> replica.map("x").snapshot(), (replica, number) -> {
                    if (number % 5 == 0) {
                        replica.map("x").remove(number % 7);
                    } else {
                        replica.map("x").put(number % 7, number);
                    }
                }),
                kind("multiMap", replica -> replica.multiMap("x").snapshot(), (replica, number) -> {
                    if (number % 5 == 0) {
                        replica.multiMap("x").removeAll(number % 3);
                    } else {
                        replica.multiMap("x").put(number % 3, number);
                    }
                }),
                kind("counterMap", replica -> replica.counterMap("x").snapshot(), (replica, number) -> {
                    if (number % 5 == 0) {
                        replica.counterMap("x").remove(number % 7);
                    } else {
                        replica.counterMap("x").increment(number % 7, number);
                    }
                }),
                kind("counter", replica -> replica.counter("x").value(), (replica, number) -> {
                    if (number % 7 == 0) {
                        replica.counter("x").reset();
                    } else {
                        replica.counter("x").increment(number);
                    }
                }),
                kind(
                        "mapOf",
                        replica ->
                                replica.mapOf("x", AddWinsSet.<Integer>type()).snapshot(),
                        (replica, number) -> replica.mapOf("x", AddWinsSet.<Integer>type())
                                .update(number % 3, set -> set.add(number))),
                kind(
                        "document",
                        replica -> replica.document("x").snapshot(),
                        (replica, number) -> replica.document("x")
                                .update(document ->
                                        document.at("field" + number % 9).assign(number))),
                kind(
                        "causalLog",
                        replica -> replica.causalLog("x").items(),
                        (replica, number) -> replica.causalLog("x").append(number)),
                kind(
                        "operations",
                        replica -> replica.operations("x", OpAddWinsSet.<Integer>type())
                                .read(OpAddWinsSet::value),
                        (replica, number) -> replica.operations("x", OpAddWinsSet.<Integer>type())
                                .update(set -> set.add(number))));
    }

    /** A kind that a number changes as it likes. */
    static <T extends Crdt<D, C>, D extends Delta<D>, C> Kind kind(
            CrdtType<T, D, C> type, BiFunction<T, Random, D> change) {
        return kind(
                type.name(),
                replica -> replica.object("x", type).read(Crdt::value),
                (replica, number) -> replica.object("x", type)
                        .update(live -> assertNotNull(change.apply(live, new Random(number)))));
    }

    /* the compiler cannot capture wildcards that depend on each other */
    @SuppressWarnings({"unchecked", "rawtypes"})
    static Stream<Kind> allKinds() {
        return Stream.concat(
                kinds(), TYPES.stream().map(each -> kind((CrdtType) each.type(), (BiFunction) each.mutator())));
    }

    private static ReplicaBuilder builder(long id) {
        ReplicaBuilder builder = Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .batchLimits(TINY)
                .time(InstantSource.fixed(Instant.parse("2026-01-01T00:00:01Z")))
                .ticker(() -> 0)
                .codec(CODEC);
        TYPES.forEach(each -> builder.type(each.type()));
        return builder;
    }

    /* two replicas change the object, and each knows some of what the other did */
    private static List<Replica> changed(Kind kind, Random random) {
        List<Replica> writers = List.of(builder(1).open(), builder(2).open());
        for (int change = 0; change < 40; change++) {
            kind.change.make(writers.get(random.nextInt(2)), 1 + random.nextInt(40));
            if (random.nextInt(10) == 0) {
                Talk.exchange(writers.get(0), writers.get(1));
            }
        }
        Talk.exchange(writers.get(0), writers.get(1));
        return writers;
    }

    private static List<byte[]> someShuffled(List<byte[]> messages, Random random, boolean all) {
        List<byte[]> sent = new ArrayList<>();
        for (byte[] message : messages) {
            for (int copies = all ? 1 + random.nextInt(2) : random.nextInt(3); copies > 0; copies--) {
                sent.add(message);
            }
        }
        Collections.shuffle(sent, random);
        return sent;
    }

    @ParameterizedTest
    @MethodSource("allKinds")
    @Tag("slow")
    void parts_lostDoubledAndInAnyOrder_giveTheWhole(Kind kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            List<Replica> writers = changed(kind, random);
            Replica reader = builder(3).open();
            for (int round = 0; round < 3; round++) {
                someShuffled(writers.get(round % 2).deltasSince(reader.version()), random, false)
                        .forEach(reader::receive);
                Invariants.check(reader);
                kind.change.make(writers.get(round % 2), 1 + random.nextInt(40));
                Talk.exchange(writers.get(0), writers.get(1));
            }
            someShuffled(writers.get(0).deltasSince(reader.version()), random, true)
                    .forEach(reader::receive);
            assertEquals(kind.value.apply(writers.get(0)), kind.value.apply(reader), "seed " + seed);
            assertEquals(writers.get(0).version(), reader.version(), "seed " + seed);
            Invariants.check(reader);
        }
    }

    @ParameterizedTest
    @MethodSource("allKinds")
    @Tag("slow")
    void snapshot_inTheMiddleOfATransfer_isOpenedAndTheRestStillCompletesIt(Kind kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            Replica writer = changed(kind, random).get(0);
            InMemoryStorage storage = new InMemoryStorage();
            Replica reader = builder(3).storage(storage).open();
            List<byte[]> messages = writer.deltasSince(VersionVector.empty());
            int middle = random.nextInt(messages.size());
            messages.subList(0, middle).forEach(reader::receive);
            reader.checkpoint();
            messages.subList(middle, messages.size()).forEach(reader::receive);
            assertEquals(kind.value.apply(writer), kind.value.apply(reader), "seed " + seed);
            for (int opening = 0; opening < 2; opening++) {
                reader.close();
                reader = builder(3).storage(storage).open();
                assertEquals(kind.value.apply(writer), kind.value.apply(reader), "seed " + seed);
                assertEquals(writer.version(), reader.version(), "seed " + seed);
                Invariants.check(reader);
                reader.checkpoint();
            }
        }
    }

    @Test
    void replacedValue_isNeverAbsentAtAPeerThatWasAway() {
        Replica writer = builder(1).open();
        Replica reader = builder(2).open();
        IntStream.range(0, 30).forEach(key -> writer.map("prices").put(key, "old"));
        Talk.exchange(writer, reader);
        IntStream.range(0, 30).forEach(key -> writer.map("prices").put(key, "new"));
        List<byte[]> messages = writer.deltasSince(reader.version());
        assertTrue(messages.size() > 10, () -> messages.size() + " messages");
        for (byte[] message : messages) {
            reader.receive(message);
            assertEquals(30, reader.map("prices").size());
        }
        assertEquals(
                Set.of("new"),
                Set.copyOf(reader.<Integer, String>map("prices").snapshot().values()));
    }

    @Test
    void valueThatCannotBeEncoded_isRefused_andNothingIsChanged() {
        Replica writer = builder(1).storage(new InMemoryStorage()).open();
        writer.growOnlySet("plain").add("x");
        assertThrows(
                IllegalArgumentException.class,
                () -> writer.object("plain", GrowOnlySet.<Object>type()).update(set -> set.add(new Object())));
        Replica reader = builder(2).open();
        Talk.exchange(writer, reader);
        writer.checkpoint();
        assertEquals(Set.of("x"), writer.growOnlySet("plain").snapshot());
        assertEquals(Set.of("x"), reader.growOnlySet("plain").snapshot());
        assertEquals(Map.of(), writer.stats().refused());
    }

    @Test
    void limits_areThoseOfAPart() throws InterruptedException {
        Codec codec = Codec.builder()
                .limits(Limits.defaults().withMaxItems(500).withMaxMessageBytes(8_000))
                .build();
        InMemoryStorage storage = new InMemoryStorage();
        Replica writer = Replica.builder("writer").codec(codec).storage(storage).open();
        IntStream.range(0, 2_000).forEach(number -> writer.set("large").add("element " + number));
        Replica reader = Replica.builder("reader").codec(codec).open();
        Talk.among(writer, reader);
        assertTrue(reader.await(writer.version(), Duration.ZERO));
        assertEquals(2_000, reader.set("large").size());
        writer.checkpoint();
        writer.close();
        Replica again = Replica.builder("writer").codec(codec).storage(storage).open();
        assertEquals(2_000, again.set("large").size());
    }
}
