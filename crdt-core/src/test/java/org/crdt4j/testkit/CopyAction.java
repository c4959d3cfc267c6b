// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.testkit;

import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.RandomDistribution;
import net.jqwik.api.Tuple;

/** Something that an application does with one of a few copies of an object. Every list of actions is valid, so jqwik can shrink it freely. */
sealed interface CopyAction {
    int COPIES = 3;
    int ELEMENTS = 50;

    /** The copy that the action changes or replaces. */
    int copy();

    enum Verb {
        PUT,
        REMOVE,
        CLEAR
    }

    /** How changes get from one copy to another. */
    enum Route {
        OBJECT,
        SAVED,
        SAVED_SINCE,
        DELTAS,
        JOINED_DELTAS
    }

    /** What a copy goes through. It stays in a row until it is replaced or stored in another way. */
    enum Storing {
        SAVE,
        SAVE_WITH_IDENTITY,
        FORK_WITH_IDENTITY,
        ROW
    }

    /** Changes several elements, one by one, from the highest number down to {@code first}. */
    record Change(int copy, Verb verb, int first, int count, int value) implements CopyAction {}

    record Fork(int copy, int from) implements CopyAction {}

    record Merge(int copy, int from, Route route) implements CopyAction {}

    record Store(int copy, Storing storing) implements CopyAction {}

    /** Adds an observer, since a merge takes other code paths if it has to report its changes. */
    record Observe(int copy) implements CopyAction {}

    /** Returns histories that begin with forks of one filled object. Small numbers of elements are frequent, so that changes conflict. */
    static Arbitrary<List<CopyAction>> histories() {
        Arbitrary<Integer> copy = below(COPIES);
        Arbitrary<Verb> verb =
                Arbitraries.frequency(Tuple.of(16, Verb.PUT), Tuple.of(12, Verb.REMOVE), Tuple.of(1, Verb.CLEAR));
        Arbitrary<Integer> first = Arbitraries.oneOf(below(2), below(ELEMENTS));
        Arbitrary<Integer> count =
                Arbitraries.frequency(Tuple.of(1, 0), Tuple.of(24, 1), Tuple.of(4, 3), Tuple.of(2, 12));
        Arbitrary<CopyAction> action = Arbitraries.frequencyOf(
                Tuple.of(
                        12,
                        Combinators.combine(copy, verb, first, count, below(20)).as(Change::new)),
                Tuple.of(
                        9,
                        Combinators.combine(copy, copy, Arbitraries.of(Route.class))
                                .as(Merge::new)),
                Tuple.of(
                        3,
                        Combinators.combine(copy, Arbitraries.of(Storing.class)).as(Store::new)),
                Tuple.of(1, Combinators.combine(copy, copy).as(Fork::new)),
                Tuple.of(1, copy.map(Observe::new)));
        return Combinators.combine(
                        below(ELEMENTS + 1),
                        action.list().ofMaxSize(40).withSizeDistribution(RandomDistribution.uniform()))
                .as((filled, actions) -> {
                    List<CopyAction> history = new ArrayList<>(List.of(new Change(0, Verb.PUT, 0, filled, 1)));
                    for (int fork = 1; fork < COPIES; fork++) {
                        history.add(new Fork(fork, 0));
                    }
                    history.addAll(actions);
                    // An action that does not matter to a failure shrinks to an empty change.
                    history.removeIf(each -> each instanceof Change change && change.count() == 0);
                    return history;
                });
    }

    private static Arbitrary<Integer> below(int limit) {
        return Arbitraries.integers().between(0, limit - 1).withDistribution(RandomDistribution.uniform());
    }
}
