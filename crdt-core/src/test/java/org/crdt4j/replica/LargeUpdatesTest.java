// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.Delta;
import org.crdt4j.document.Document;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.log.CausalLog;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.map.MultiMap;
import org.crdt4j.map.ObservedRemoveMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpCounterMap;
import org.crdt4j.op.OperationObject;
import org.crdt4j.sequence.Sequence;
import org.crdt4j.sequence.Text;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.ConfirmationSet;
import org.crdt4j.set.GrowOnlySet;
import org.crdt4j.set.RemoveWinsSet;
import org.crdt4j.set.TwoPhaseSet;
import org.crdt4j.sketch.BloomFilter;
import org.crdt4j.tree.MovableTree;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** One update of an object may write more than fits into a message. */
class LargeUpdatesTest {

    private static final int SEEDS = Integer.getInteger("crdt4j.seeds", Scale.of(3));
    private static final Codec SMALL = Codec.builder()
            .limits(Limits.defaults().withMaxMessageBytes(1_500).withMaxValueBytes(700))
            .build();

    /** A type, and a change of an object by a number; small numbers come again. */
    private record Kind<T extends Crdt<D, C>, D extends Delta<D>, C>(
            CrdtType<T, D, C> type, BiConsumer<T, Integer> change) {

        ReplicatedObject<T, D, C> of(Replica replica) {
            return replica.object("x", type);
        }

        void update(Replica replica, List<Integer> numbers) {
            of(replica).update(crdt -> numbers.forEach(number -> change.accept(crdt, number)));
        }

        Object value(Replica replica) {
            return of(replica).read(Crdt::value);
        }

        @Override
        public String toString() {
            return type.name();
        }
    }

    private static String words(int number) {
        return ("word " + number + " ").repeat(20);
    }

    private static void edit(Text text, int number) {
        if (number % 3 == 0 && text.length() > 10) {
            text.delete(number % 5, 5 + text.length() / 2);
        }
        text.insert(number % (text.length() + 1), words(number));
    }

    static Stream<Kind<?, ?, ?>> kinds() {
        return Stream.of(
                new Kind<>(AddWinsSet.<String>type(), (set, number) -> {
                    set.remove(words(number / 2));
                    set.add(words(number));
                }),
                new Kind<>(RemoveWinsSet.<String>type(), (set, number) -> {
                    set.remove(words(number / 2));
                    set.add(words(number));
                }),
                new Kind<>(GrowOnlySet.<String>type(), (set, number) -> set.add(words(number))),
                new Kind<>(TwoPhaseSet.<String>type(), (set, number) -> {
                    set.remove(words(number / 2));
                    set.add(words(number));
                }),
                new Kind<>(ConfirmationSet.<String>type(), (set, number) -> set.confirm(words(number))),
                new Kind<>(BloomFilter.type(20_000, 0.01), (filter, number) -> {
                    for (int element = 0; element < 20; element++) {
                        filter.add(words(number) + element);
                    }
                }),
                new Kind<>(
                        OperationObject.of(OpAddWinsSet.<String>type()),
                        (live, number) -> live.update(set -> set.add(words(number)))),
                new Kind<>(
                        OperationObject.of(OpCounterMap.<String>type()),
                        (live, number) -> live.update(map -> map.increment(words(number), number))),
                new Kind<>(
                        OperationObject.of(MovableTree.<String, Integer>type()),
                        (live, number) -> live.update(tree -> tree.contains(words(number))
                                ? tree.rename(words(number), number)
                                : tree.isRemoved(words(number))
                                        ? tree.moveToTop(words(number))
                                        : tree.addTop(words(number)))),
                new Kind<>(
                        LastWriterWinsMap.<Integer, String>type(),
                        (map, number) -> map.put(number % 11, words(number))),
                new Kind<>(MultiMap.<Integer, String>type(), (map, number) -> {
                    map.removeAll(number % 5);
                    map.put(number % 7, words(number));
                }),
                new Kind<>(CounterMap.<String>type(), (map, number) -> map.increment(words(number), number)),
                new Kind<>(CausalLog.<String>type(), (log, number) -> log.append(words(number))),
                new Kind<>(
                        Document.type(),
                        (document, number) -> document.at("field" + number % 9).assign(words(number))),
                new Kind<>(Text.type(), LargeUpdatesTest::edit),
                new Kind<>(Sequence.<String>type(), (list, number) -> {
                    if (number % 3 == 0 && list.size() > 0) {
                        list.removeRange(0, (list.size() + 1) / 2);
                    }
                    list.add(number % (list.size() + 1), words(number));
                }),
                new Kind<>(
                        ObservedRemoveMap
                                .<String, Text, org.crdt4j.sequence.SequenceStore, org.crdt4j.crdt.TextChange>of(
                                        Text.type()),
                        (map, number) -> map.update("text" + number % 3, text -> edit(text, number))));
    }

    private static Replica open(long id, Storage storage) {
        return Replica.builder("replica" + id)
                .id(ReplicaId.of(id))
                .codec(SMALL)
                .storage(storage)
                .open();
    }

    @ParameterizedTest
    @MethodSource("kinds")
    void update_ofAnySize_isMadeKeptAndSent(Kind<?, ?, ?> kind) {
        for (int seed = 0; seed < SEEDS; seed++) {
            Random random = new Random(seed);
            InMemoryStorage storage = new InMemoryStorage();
            Replica writer = open(1, storage);
            Replica reader = open(2, Storage.none());
            Replica unlimited = Replica.builder("unlimited").id(ReplicaId.of(1)).open();
            for (int round = 0; round < 8; round++) {
                List<Integer> numbers = IntStream.range(0, random.nextInt(5) == 0 ? 40 : 1 + random.nextInt(8))
                        .mapToObj(number -> 1 + random.nextInt(40))
                        .toList();
                kind.update(writer, numbers);
                kind.update(unlimited, numbers);
                assertEquals(kind.value(unlimited), kind.value(writer), "seed " + seed);
                Invariants.check(writer);
                if (random.nextInt(4) == 0) {
                    writer.checkpoint();
                } else if (random.nextInt(3) == 0) {
                    writer.close();
                    writer = open(1, storage);
                    assertEquals(kind.value(unlimited), kind.value(writer), "opened again, seed " + seed);
                }
                if (random.nextInt(3) == 0) {
                    Talk.among(writer, reader);
                    assertEquals(kind.value(unlimited), kind.value(reader), "at a peer, seed " + seed);
                    assertEquals(writer.version(), reader.version(), "seed " + seed);
                }
            }
        }
    }

    @Test
    void valuesThatAreTooLargeTogether_travelByAnAnswer() {
        Replica writer = open(1, Storage.none());
        Replica reader = open(2, Storage.none());
        writer.onPush(message -> Talk.deliver(writer, reader, message));
        writer.set("x").add("old");
        writer.set("x")
                .addAll(Stream.concat(Stream.of("old"), IntStream.range(0, 40).mapToObj(LargeUpdatesTest::words))
                        .toList());
        assertEquals(41, reader.set("x").size());
        writer.set("x").add("new");
        assertEquals(writer.set("x").snapshot(), reader.set("x").snapshot());
    }

    @Test
    void elementsOfSetsWithoutDots_areTakenAtOnce_howeverManyThereAre() {
        List<String> many =
                IntStream.range(0, 40).mapToObj(LargeUpdatesTest::words).toList();
        Replica writer = open(1, Storage.none());
        Replica reader = open(2, Storage.none());
        writer.growOnlySet("kept").addAll(many);
        writer.twoPhaseSet("once").addAll(many);
        writer.growOnlyCounter("count").increment(1);
        Talk.among(writer, reader);
        assertEquals(Set.copyOf(many), reader.growOnlySet("kept").snapshot());
        assertEquals(Set.copyOf(many), reader.twoPhaseSet("once").snapshot());
        assertThrows(
                LimitExceededException.class,
                () -> writer.growOnlySet("kept").addAll(List.of("small", "large".repeat(500))));
        assertEquals(40, writer.growOnlySet("kept").size());
    }

    @Test
    void updateOfSeveralObjects_thatIsTooLarge_isRefused_andNothingIsChanged() {
        InMemoryStorage storage = new InMemoryStorage();
        Replica writer = open(1, storage);
        writer.map("a").put("key", "old");
        writer.map("b").put("key", "old");
        LimitExceededException refusal = assertThrows(
                LimitExceededException.class,
                () -> writer.update(tx -> {
                    for (int number = 0; number < 20; number++) {
                        tx.map("a").put("key", words(number));
                        tx.map("b").put("key" + number, words(number));
                        tx.text("c").append(words(number));
                    }
                }));
        assertTrue(refusal.getMessage().contains("1500"), refusal::getMessage);
        assertEquals(Map.of("key", "old"), writer.map("a").snapshot());
        assertEquals(Map.of("key", "old"), writer.map("b").snapshot());
        assertEquals(Set.of("a", "b"), writer.names());
        writer.map("a").put("key", "new");
        writer.close();
        assertEquals(Map.of("key", "new"), open(1, storage).map("a").snapshot());
    }
}
