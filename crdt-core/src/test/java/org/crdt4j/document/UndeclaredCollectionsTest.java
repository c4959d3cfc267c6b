// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;

/** A collection that does not say how it merges is refused by each write, and is still read. */
final class UndeclaredCollectionsTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Crew(int id, List<String> names) {}

    record Crate<T>(T content) {}

    private void assertRefused(Executable write, String... words) {
        String message = assertThrows(IllegalArgumentException.class, write).getMessage();
        for (String word : words) {
            assertTrue(message.contains(word), message);
        }
        assertTrue(message.contains("Kind.REGISTER"), message);
    }

    private void assertRefused(Record record, String... words) {
        assertRefused(() -> ann.write(record), words);
        assertRefused(() -> ann.write(record, record), words);
        assertRefused(() -> new Document().write(record), words);
        assertFalse(ann.exists());
    }

    @Test
    void refusal_namesTheComponentAndItsChoices() {
        record Stock(Map<String, Integer> counts) {}
        record Ports(SortedSet<String> all) {}
        record Stops(Collection<String> all) {}
        record Legs(Iterable<String> all) {}
        record Flags(Optional<Set<String>> all) {}
        record Watches(@MergeByKey Map<String, Map<String, List<String>>> all) {}

        assertRefused(new Crew(1, List.of()), "Crew.names", "Kind.LIST", "Kind.MOVABLE_LIST", "@MergeById");
        assertRefused(new Stock(Map.of()), "Stock.counts", "@MergeByKey", "COUNTERS");
        assertRefused(new Ports(new TreeSet<>()), "Ports.all", "a plain Set");
        assertRefused(new Stops(List.of()), "Stops.all");
        assertRefused(new Legs(List.of()), "Legs.all");
        assertRefused(new Flags(Optional.empty()), "Flags.all", "Optional");
        assertRefused(new Watches(Map.of()), "Watches.all", "valuesAs");
    }

    @Test
    void nestedClass_isRefusedBeforeItHasAnInstance() {
        record Maybe(Optional<Crew> crew) {}
        record Keyed(@MergeByKey Map<String, Map<String, Crew>> crews) {}
        record Listed(@MergeById("id") List<Crew> crews) {}
        record Deep(@MergeByKey Map<String, Listed> fleets) {}
        record Packed(Crate<Crate<String>> fine, Crate<Crate<Crew>> crew) {}

        assertRefused(new Maybe(Optional.empty()), "Crew.names");
        assertRefused(new Keyed(Map.of()), "Crew.names");
        assertRefused(new Listed(List.of()), "Crew.names");
        assertRefused(new Deep(Map.of()), "Crew.names");
        assertRefused(new Packed(new Crate<>(null), new Crate<>(null)), "Crew.names");
        assertRefused(() ->
                ann.update(it -> it.at("crews").records(Crew.class, "id").add(new Crew(1, List.of()))));
    }

    @Test
    void collectionAsATypeArgument_isRefused() {
        record Tags(Crate<Set<String>> crate) {}
        record MaybeTags(Crate<Optional<List<String>>> crate) {}

        assertRefused(new Tags(new Crate<>(Set.of())), "Crate.content", "type argument");
        assertRefused(new MaybeTags(new Crate<>(Optional.empty())), "Crate.content");
        assertRefused(new Crate<>(List.of("tea")), "Crate.content");
    }

    @MergeAs(Kind.DOCUMENT)
    record Fork<T>(T value, Optional<Fork<T>> left, Optional<Fork<T>> right, Optional<Fork<T>> next) {}

    record Growing<T>(Optional<Growing<Crate<T>>> next) {}

    @Test
    void recordsThatContainThemselves_areAccepted() {
        record Both(Optional<Fork<String>> fork, Optional<Growing<String>> growing) {}
        Both both = new Both(Optional.empty(), Optional.empty());

        ann.write(both);

        assertAgreeOn(both);
        assertTrue(NestedPolicies.of(Policy.of(Both.class)).size() < 3 * Document.MAX_DEPTH);
    }

    @Test
    void storedRegisters_areStillRead_andWrittenOnceTheyAreDeclared() {
        record Boat(Crew crew, @MergeByKey Map<String, List<String>> watches) {}
        Policy<Boat> declared = Policy.of(Boat.class)
                .nested("crew", Policy.of(Crew.class).field("names", Kind.REGISTER))
                .valuesAs("watches", Kind.REGISTER);
        ann.update(it -> {
            it.at("crew", "names").assign(List.of("Ann"));
            it.at("watches", "night").assign(List.of("Bob"));
        });
        Boat stored = new Boat(new Crew(0, List.of("Ann")), Map.of("night", List.of("Bob")));
        Boat changed = new Boat(new Crew(0, List.of("Eve")), Map.of("night", List.of()));

        assertRefused(() -> ann.updateOrCreate(Boat.class, it -> changed));
        assertAgreeOn(stored);
        bob.updateOrCreate(declared, it -> changed);
        assertAgreeOn(changed);
    }
}
