// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BiFunction;
import java.util.function.Consumer;
import java.util.function.ObjIntConsumer;
import java.util.stream.Stream;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.CrdtType;
import org.crdt4j.crdt.OpType;
import org.crdt4j.document.MapKind;
import org.crdt4j.document.MergeByKey;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.types.BuiltinTypes;
import org.crdt4j.testkit.Holders.Holder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/**
 * A law of intent: a value that one person wrote and no one removed is there, once, and no other value is. Three people write distinct numbers
 * and remove some that they see, amid transactions that succeed or fail, lost and reordered pushes, restarts and compactions.
 */
class WrittenValuesTest {

    private static final String WITH_ONE_VALUE_OR_A_SUMMARY =
            ".*(flag|(last-writer-wins|max|min)-register|distinct-count.*|reservations)";

    private static final int PEOPLE = 3;
    private static final int STEPS = 50;
    private static final String KEY = "held";

    static List<Holder<?>> holders() {
        return Holders.all();
    }

    @ParameterizedTest
    @MethodSource("holders")
    void whatWasWrittenAndNotRemoved_isThere(Holder<?> holder) {
        for (long seed = 0; seed < Scale.of(3); seed++) {
            new People<>(holder, seed).run();
        }
    }

    record Cart(@MergeByKey(MapKind.QUANTITIES) Map<Integer, Integer> items) {}

    record Notes(@MergeByKey Map<Integer, Integer> items) {}

    @Test
    void keysOfMapsInRecords_areThere() {
        BiFunction<Map<Integer, Integer>, Integer, Map<Integer, Integer>> toggled = (items, n) -> {
            Map<Integer, Integer> changed = new HashMap<>(items);
            changed.compute(n, (key, old) -> old == null ? n + 1 : null);
            return changed;
        };
        ObjIntConsumer<ReplicatedDocument> cart =
                (it, n) -> it.updateOrCreate(Cart.class, old -> new Cart(toggled.apply(old.items, n)));
        ObjIntConsumer<ReplicatedDocument> notes =
                (it, n) -> it.updateOrCreate(Notes.class, old -> new Notes(toggled.apply(old.items, n)));
        whatWasWrittenAndNotRemoved_isThere(new Holder<>(
                "cart",
                Holders.inRecord(),
                cart,
                cart,
                it -> it.read(Cart.class).items.keySet(),
                false));
        whatWasWrittenAndNotRemoved_isThere(new Holder<>(
                "map",
                Holders.inRecord(),
                notes,
                notes,
                it -> it.read(Notes.class).items.keySet(),
                false));
    }

    @Test
    void everyType_isChecked_unlessItKeepsOnlyOneValueOrASummary() {
        Set<String> unchecked = new TreeSet<>();
        Stream.concat(
                        BuiltinTypes.all().stream().map(CrdtType::name),
                        BuiltinTypes.operationBased().stream().map(OpType::name))
                .forEach(unchecked::add);
        holders().forEach(holder -> unchecked.remove(holder.type()));
        unchecked.removeIf(name -> name.matches(WITH_ONE_VALUE_OR_A_SUMMARY));

        assertEquals(
                Set.of(),
                unchecked,
                "add a line to Holders that says how each of these types adds and shows values."
                        + " If a type keeps only one value or a summary, add its name to WrittenValuesTest.WITH_ONE_VALUE_OR_A_SUMMARY instead");
    }

    private static final class People<T> {

        private record Push(int receiver, List<byte[]> message) {}

        private final Holder<T> holder;
        private final String name;
        private final SplittableRandom random;
        private final InMemoryStorage[] storages = new InMemoryStorage[PEOPLE];
        private final Replica[] replicas = new Replica[PEOPLE];
        private final List<Push> travelling = new ArrayList<>();

        /* the model: who wrote each number that no one has removed */
        private final Map<Integer, Integer> authors = new HashMap<>();
        private final Set<Integer> written = new HashSet<>();
        private long micros;

        People(Holder<T> holder, long seed) {
            this.holder = holder;
            name = holder + ", seed " + seed;
            random = new SplittableRandom(seed);
            Arrays.setAll(storages, person -> new InMemoryStorage());
            Arrays.setAll(replicas, this::open);
        }

        private Replica open(int person) {
            Replica replica = Replica.builder("person-" + person)
                    .parts()
                    .id(ReplicaId.of(person + 1))
                    .type(holder.placement().type())
                    .storage(storages[person])
                    .time(() -> Instant.parse("2026-01-01T00:00:00Z").plusNanos(1_000 * ++micros))
                    .ticker(() -> 0)
                    .random(new SplittableRandom(random.nextLong()))
                    .listenerExecutor(Runnable::run)
                    .open();
            replica.onPush(push -> {
                travelling.add(new Push((person + 1) % PEOPLE, List.of(push)));
                travelling.add(new Push((person + 2) % PEOPLE, List.of(push)));
            });
            if (person == 0) {
                replica.onChange("", change -> {});
            }
            return replica;
        }

        void run() {
            for (int number = 0; number < STEPS; number++) {
                int person = random.nextInt(PEOPLE);
                step(person, number);
                List<Integer> shown = read(replicas[person]);
                assertTrue(
                        written.containsAll(shown),
                        () -> name + ": only " + written + " were written, but there is " + shown);
                authors.forEach(
                        (own, author) -> assertTrue(
                                author != person || shown.contains(own),
                                () -> name + ": the author lacks " + own
                                        + ". If a write to this type is meant to replace the earlier values, add its name to Holders.OVERWRITING"));
            }
            exchangeAll();
            List<Integer> expected = authors.keySet().stream().sorted().toList();
            for (Replica replica : replicas) {
                assertEquals(expected, read(replica), name);
                replica.close();
            }
        }

        private void step(int person, int number) {
            Replica replica = replicas[person];
            List<Integer> seen = read(replica);
            switch (random.nextInt(14)) {
                case 0, 1, 2, 3, 4 -> {
                    change(replica, object -> holder.write().accept(object, number));
                    if (holder.overwrites()) {
                        seen.forEach(authors::remove);
                    }
                    authors.put(number, person);
                    written.add(number);
                }
                case 5, 6 -> {
                    if (holder.remove() != null && !seen.isEmpty()) {
                        int gone = seen.get(random.nextInt(seen.size()));
                        change(replica, object -> holder.remove().accept(object, gone));
                        authors.remove(gone);
                    }
                }
                case 7 -> rollBack(replica, number, seen);
                case 8, 9, 10 -> deliverSome();
                case 11 -> send(replicas[random.nextInt(PEOPLE)], replica);
                case 12 -> {
                    replica.close();
                    replicas[person] = open(person);
                    assertEquals(seen, read(replicas[person]), name);
                }
                default -> {
                    if (random.nextBoolean()) {
                        exchangeAll();
                    }
                    replica.compact(Stream.of(replicas).map(Replica::version).toList());
                }
            }
        }

        private void change(Replica replica, Consumer<T> change) {
            Consumer<ReplicaObjects> update = objects -> holder.placement().update(objects, KEY, change);
            if (random.nextInt(3) == 0) {
                replica.update(update);
            } else {
                update.accept(replica);
            }
        }

        private void rollBack(Replica replica, int number, List<Integer> seen) {
            assertThrows(
                    UnsupportedOperationException.class,
                    () -> replica.update(transaction -> {
                        if (holder.remove() != null && !seen.isEmpty()) {
                            holder.placement()
                                    .update(
                                            transaction,
                                            KEY,
                                            object -> holder.remove().accept(object, seen.get(0)));
                        }
                        holder.placement()
                                .update(
                                        transaction,
                                        KEY,
                                        object -> holder.write().accept(object, number));
                        throw new UnsupportedOperationException("the application gives up");
                    }));
            assertEquals(seen, read(replica), name);
        }

        private void deliverSome() {
            for (int left = random.nextInt(5); left > 0 && !travelling.isEmpty(); left--) {
                Push push = travelling.remove(random.nextInt(travelling.size()));
                if (random.nextInt(4) > 0) {
                    push.message.forEach(replicas[push.receiver]::receive);
                }
            }
        }

        private void exchangeAll() {
            for (Replica from : replicas) {
                for (Replica to : replicas) {
                    send(from, to);
                }
            }
        }

        private static void send(Replica from, Replica to) {
            if (from != to) {
                from.deltasSince(to.version()).forEach(to::receive);
            }
        }

        private List<Integer> read(Replica replica) {
            List<Integer> numbers = new ArrayList<>();
            holder.placement()
                    .read(replica, KEY, object -> numbers.addAll(holder.read().apply(object)));
            numbers.sort(null);
            return numbers;
        }
    }
}
