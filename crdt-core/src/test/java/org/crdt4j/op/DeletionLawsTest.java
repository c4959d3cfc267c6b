// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Tag;
import org.crdt4j.testkit.Event;
import org.crdt4j.testkit.History;
import org.crdt4j.testkit.Laws;
import org.crdt4j.testkit.Subject;

/** An operation-based object that is deleted repeatedly keeps the laws. It is a counter, so each operation shows in the value. */
@Tag("laws")
final class DeletionLawsTest {

    private static final long DELETE = 0;

    /** Only the operations of the latest generation count, each once those that were in effect at its author do. */
    private static final class Meaning {

        /* what a replica has; a generation is used if it has an operation, in effect or not */
        private record View(long generation, boolean isUsed, List<Event<Long>> inEffect) {}

        private final Map<Integer, View> authors = new HashMap<>();

        View of(History<Long> history) {
            for (Event<Long> event : history.events()) {
                if (!authors.containsKey(event.index())) {
                    authors.put(event.index(), of(history.past(event)));
                }
            }
            long generation = history.events().stream()
                    .mapToLong(this::generationOf)
                    .max()
                    .orElse(0);
            boolean isUsed = false;
            List<Event<Long>> inEffect = new ArrayList<>();
            for (Event<Long> event : history.events()) {
                if (event.operation() != DELETE && generationOf(event) == generation) {
                    isUsed = true;
                    if (inEffect.containsAll(authors.get(event.index()).inEffect)) {
                        inEffect.add(event);
                    }
                }
            }
            return new View(generation, isUsed, inEffect);
        }

        private long generationOf(Event<Long> event) {
            View author = authors.get(event.index());
            if (event.operation() != DELETE) {
                return author.generation;
            }
            return author.isUsed ? author.generation + 1 : 0;
        }
    }

    @Property
    void laws(@ForAll long seed) {
        Laws.of(Subject.of(
                                OperationObject.of(OpPnCounter.type()),
                                (random, counter) -> random.nextInt(4) == 0 ? DELETE : random.nextLong(1, 1_000),
                                (counter, amount) -> amount == DELETE
                                        ? counter.delete()
                                        : counter.update(object -> object.increment(amount)),
                                (History<Long> history) -> new Meaning()
                                        .of(history).inEffect.stream()
                                                .mapToLong(Event::operation)
                                                .sum())
                        .reporting((before, change) -> change.after().longValueExact()))
                .check(seed);
    }
}
