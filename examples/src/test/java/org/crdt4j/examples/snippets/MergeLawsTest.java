// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Instant;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.stream.Stream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.Tag;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.PnCounter;
import org.crdt4j.crdt.Crdt;
import org.crdt4j.crdt.Mergeable;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.set.AddWinsSet;

/**
 * Shows why copies converge: {@code merge} is commutative, associative and idempotent, so the order, the grouping and the repetition of
 * merges do not matter.
 *
 * <p>jqwik generates a list of operations for three copies. If a law fails, it shrinks the list to a short one that still fails, and
 * prints that with the seed. To see it, make {@link #merged} return {@code left}.
 */
@Tag("thresholds")
final class MergeLawsTest {

    enum Action {
        ADD,
        REMOVE,
        MERGE_NEXT_COPY
    }

    /** One step at one copy. The number is the amount for a counter, and the value and the time for a map. */
    record Operation(int copy, Action action, String key, int number) {}

    /* There are few keys and numbers, so that operations often meet at one key, and at one time. */
    @Provide
    Arbitrary<List<Operation>> operations() {
        return Combinators.combine(
                        Arbitraries.integers().between(0, 2),
                        Arbitraries.of(Action.class),
                        Arbitraries.of("tea", "milk"),
                        Arbitraries.integers().between(1, 5))
                .as(Operation::new)
                .list()
                .ofMaxSize(20);
    }

    @Property(tries = 200, seed = "1")
    void counter(@ForAll("operations") List<Operation> operations) {
        List<PnCounter> copies = copiesAfter(
                operations,
                PnCounter::new,
                (counter, add) -> counter.increment(add.number()),
                (counter, remove) -> counter.decrement(remove.number()));
        checkLaws(copies);
    }

    @Property(tries = 200, seed = "1")
    void observedRemoveSet(@ForAll("operations") List<Operation> operations) {
        List<AddWinsSet<String>> copies = copiesAfter(
                operations,
                AddWinsSet::new,
                (set, add) -> set.add(add.key()),
                (set, remove) -> set.remove(remove.key()));
        checkLaws(copies);
    }

    @Property(tries = 200, seed = "1")
    void lastWriterWinsMap(@ForAll("operations") List<Operation> operations) {
        List<LastWriterWinsMap<String, Integer>> copies = copiesAfter(
                operations,
                LastWriterWinsMap::new,
                (map, add) -> map.put(add.key(), add.number(), Instant.ofEpochSecond(add.number())),
                (map, remove) -> map.remove(remove.key(), Instant.ofEpochSecond(remove.number())));
        checkLaws(copies);
    }

    private static <T extends Crdt<?, ?> & Mergeable<T>> void checkLaws(List<T> copies) {
        T a = copies.get(0);
        T b = copies.get(1);
        T c = copies.get(2);
        // snippet: merge-laws
        assertEquals(merged(a, b).value(), merged(b, a).value(), "commutative");
        assertEquals(merged(merged(a, b), c).value(), merged(a, merged(b, c)).value(), "associative");
        assertEquals(a.value(), merged(a, a).value(), "idempotent");
        // end
    }

    /* merge changes the object on which it is called, so the laws merge into a fork. */
    private static <T extends Crdt<?, ?> & Mergeable<T>> T merged(T left, T right) {
        return left.fork().merge(right);
    }

    /* The copies have fixed replica IDs, which decide between writes of the same time, so that a failure can be repeated. */
    private static <T extends Crdt<?, ?> & Mergeable<T>> List<T> copiesAfter(
            List<Operation> operations,
            Function<ReplicaId, T> create,
            BiConsumer<T, Operation> add,
            BiConsumer<T, Operation> remove) {
        List<T> copies = Stream.of(1, 2, 3).map(ReplicaId::of).map(create).toList();
        for (Operation operation : operations) {
            T copy = copies.get(operation.copy());
            switch (operation.action()) {
                case ADD -> add.accept(copy, operation);
                case REMOVE -> remove.accept(copy, operation);
                case MERGE_NEXT_COPY -> copy.merge(copies.get((operation.copy() + 1) % copies.size()));
            }
        }
        return copies;
    }
}
