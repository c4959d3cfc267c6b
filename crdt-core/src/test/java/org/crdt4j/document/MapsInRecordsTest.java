// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.LocalDate;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import org.crdt4j.error.IncompatibleTypeException;
import org.junit.jupiter.api.Test;

/** Maps of records that merge by key. */
class MapsInRecordsTest extends TwoWriters {

    record Notes(@MergeByKey Map<String, String> entries) {}

    record Scores(@MergeByKey(MapKind.COUNTERS) Map<String, Long> entries) {}

    record Cart(@MergeByKey(MapKind.QUANTITIES) Map<String, Integer> entries) {}

    record Line(
            @OrElse("") String note, @MergeAs(Kind.COUNTER) int count) {}

    record Order(@MergeByKey Map<Integer, Line> entries) {}

    record Nested(@MergeByKey Map<LocalDate, Map<UUID, Set<String>>> entries) {}

    record Plain(Map<String, Integer> entries) {}

    @Test
    void concurrentPutsOfDifferentKeys_areAllKept() {
        ann.write(new Notes(Map.of("milk", "oat")));
        bob.write(new Notes(Map.of("tea", "green")));

        assertAgreeOn(new Notes(Map.of("milk", "oat", "tea", "green")));
        assertEquals("{milk=oat, tea=green}", bob.read(Notes.class).entries().toString());
    }

    @Test
    void put_winsOverAConcurrentRemoval_andOtherKeysAreRemoved() {
        bothHave(new Notes(Map.of("milk", "oat", "tea", "green")));
        ann.write(new Notes(Map.of()));
        bob.write(new Notes(Map.of("milk", "soy", "tea", "green")));

        assertAgreeOn(new Notes(Map.of("milk", "soy")));
    }

    @Test
    void removalFromAnOldCopy_keepsWhatHasArrivedSince() {
        bothHave(new Notes(Map.of("milk", "oat")));
        ann.write(new Notes(Map.of("milk", "soy")));
        ann.write(new Notes(Map.of("milk", "oat")), new Notes(Map.of()));
        assertEquals(new Notes(Map.of("milk", "soy")), ann.read(Notes.class));

        ann.delete();
        ann.write(new Cart(Map.of("tea", 5)));
        ann.write(new Cart(Map.of("tea", 2)), new Cart(Map.of()));
        assertEquals(new Cart(Map.of("tea", 3)), ann.read(Cart.class));
    }

    @Test
    void counters_addUp_andKeepZeroAndNegativeCounts() {
        bothHave(new Scores(Map.of("a", 1L, "b", 0L)));
        ann.write(new Scores(Map.of("a", -1L, "b", 0L)));
        bob.update(it -> it.at("entries", "a").increment(-2));

        assertAgreeOn(new Scores(Map.of("a", -3L, "b", 0L)));
    }

    @Test
    void cart_neverReadsBelowZero_andStartsAgainFromZero() {
        bothHave(new Cart(Map.of("milk", 3, "tea", 1)));
        ann.write(new Cart(Map.of("milk", 1, "tea", 0)));
        bob.write(new Cart(Map.of("milk", 1, "tea", -4)));
        assertAgreeOn(new Cart(Map.of()));

        ann.write(new Cart(Map.of("milk", 1)));
        bob.write(new Cart(Map.of("milk", 1)));
        assertAgreeOn(new Cart(Map.of("milk", 2)));
    }

    @Test
    void cart_keepsWhatIsAddedWhileItsLineIsRemoved() {
        bothHave(new Cart(Map.of("milk", 2)));
        ann.write(new Cart(Map.of()));
        bob.write(new Cart(Map.of("milk", 3)));

        assertAgreeOn(new Cart(Map.of("milk", 1)));
    }

    @Test
    void recordsAsValues_mergeByField_alsoIfTheyHaveOnlyDefaults() {
        bothHave(new Order(Map.of(7, new Line("", 1), 8, new Line("", 0))));
        ann.write(new Order(Map.of(7, new Line("gift", 2), 8, new Line("", 0))));
        bob.write(new Order(Map.of(7, new Line("", 4), 8, new Line("", 0))));

        assertAgreeOn(new Order(Map.of(7, new Line("gift", 5), 8, new Line("", 0))));
    }

    @Test
    void mapsAndSetsAsValues_merge_alsoIfTheyAreEmpty() {
        LocalDate day = LocalDate.of(2026, 1, 2);
        UUID one = new UUID(0, 1);
        UUID two = new UUID(0, 2);
        ann.write(new Nested(Map.of(day, Map.of(one, Set.of("a"), two, Set.of()))));
        bob.write(new Nested(Map.of(day, Map.of(one, Set.of("b")), day.plusDays(1), Map.of())));

        assertAgreeOn(new Nested(Map.of(day, Map.of(one, Set.of("a", "b"), two, Set.of()), day.plusDays(1), Map.of())));
    }

    @Test
    void anyString_isAKey() {
        Notes notes = new Notes(Map.of("", "a", "\0", "b", "\0\0", "c", "x/y", "d"));
        ann.write(notes);

        assertAgreeOn(notes);
    }

    @Test
    void policy_declaresAMapWithoutAnnotations() {
        Policy<Plain> policy = Policy.of(Plain.class).byKey("entries", MapKind.QUANTITIES);
        ann.updateOrCreate(policy, it -> new Plain(Map.of("milk", 1)));
        bob.updateOrCreate(policy, it -> new Plain(Map.of("milk", 2)));

        assertAgreeOn(new Cart(Map.of("milk", 3)));
    }

    record OfRecordKeys(@MergeByKey Map<Line, String> entries) {}

    record OfCountedStrings(@MergeByKey(MapKind.COUNTERS) Map<String, String> entries) {}

    record OfNoMap(@MergeByKey List<String> entries) {}

    record OfTwoKinds(@MergeByKey @MergeAs(Kind.REGISTER) Map<String, String> entries) {}

    record OfNumbers(@MergeByKey Map<Long, String> entries) {}

    @Test
    void whatDoesNotFit_isRefused_andNothingIsWritten() {
        for (Class<? extends Record> type :
                List.of(OfRecordKeys.class, OfCountedStrings.class, OfNoMap.class, OfTwoKinds.class)) {
            String message = assertThrows(IllegalArgumentException.class, () -> Policy.of(type))
                    .getMessage();
            assertTrue(message.startsWith(type.getName() + ".entries has to be"), message);
        }
        assertThrows(IllegalArgumentException.class, () -> ann.write(new Notes(Collections.singletonMap("a", null))));
        assertThrows(IllegalArgumentException.class, () -> ann.write(new Notes(Collections.singletonMap(null, "a"))));
        assertFalse(ann.exists());

        ann.write(new Notes(Map.of("007", "no number")));
        assertThrows(IncompatibleTypeException.class, () -> ann.read(OfNumbers.class));
    }

    @Test
    void document_existsFromItsFirstFieldUntilItIsDeleted() {
        assertEquals(Optional.empty(), ann.find(Cart.class));
        bothHave(new Cart(Map.of("milk", 1)));
        bob.write(new Cart(Map.of()));
        assertTrue(bob.exists());
        assertEquals(Optional.of(new Cart(Map.of())), bob.find(Cart.class));

        bob.delete();
        exchange();
        assertFalse(ann.exists());
        assertEquals(Optional.empty(), bob.find(Cart.class));
    }
}
