// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** The outermost record is whole or absent after a deletion beside an edit, and no other write looks like a deletion. */
final class DeletedRecordsTest extends TwoWriters {

    record Boat(
            @Nullable String name,
            @Nullable String port,
            @Nullable String flag,
            Set<String> crew) {}

    private static final Boat GULL = new Boat("Gull", "Cork", null, Set.of());
    private static final Boat CREWED = new Boat("Gull", "Cork", null, Set.of("Ann"));
    private static final Boat BLANK = new Boat(null, null, null, Set.of());

    static List<Boat> edits() {
        return List.of(
                new Boat("Gull", "Vigo", null, Set.of()),
                new Boat("Gull", "Cork", "IE", Set.of()),
                new Boat("Gull", "Cork", null, Set.of("Eve")));
    }

    private void assertFound(@Nullable Boat expected) {
        assertAgreeOn(expected == null ? BLANK : expected);
        assertEquals(Optional.ofNullable(expected), ann.find(Boat.class));
        assertEquals(Optional.ofNullable(expected), bob.find(Boat.class));
        assertEquals(expected != null, ann.exists());
        assertEquals(expected != null, dublin.names().contains("shared"));
        assertEquals(expected == null ? List.of() : List.of("shared"), madrid.names("", "", 1));
    }

    @ParameterizedTest
    @MethodSource("edits")
    void recordThatHasLostARegister_isAbsent_andNoPartOfTheNextOne(Boat edited) {
        bothHave(CREWED);
        ann.delete();
        bob.write(edited);
        assertFound(null);

        bob.updateOrCreate(Boat.class, it -> new Boat("Tern", it.port(), it.flag(), it.crew()));

        assertFound(new Boat("Tern", null, null, Set.of()));
        assertEquals(Map.of("name", "Tern"), ann.toMap());
    }

    @ParameterizedTest
    @MethodSource("edits")
    void nullsBesideAnEdit_areNoDeletion(Boat edited) {
        bothHave(GULL);
        ann.write(new Boat("Gull", "Cork", null, Set.of("Eve")));
        ann.write(new Boat(null, null, null, Set.of("Eve")));
        bob.write(edited);

        assertFound(new Boat(null, "Vigo".equals(edited.port()) ? "Vigo" : null, edited.flag(), Set.of("Eve")));
    }

    @Test
    void removalOfTheFirstFieldsInJson_isNoDeletion() {
        ann.write(GULL);
        bothHave(new Boat("Gull", "Cork", null, Set.of("Eve")));
        ann.write(Map.of("crew", List.of("Eve")));
        bob.write(new Boat("Gull", "Cork", "IE", Set.of("Eve")));

        assertFound(new Boat(null, null, "IE", Set.of("Eve")));
        assertEquals(Map.of("crew", List.of("Eve"), "flag", "IE"), ann.toMap());
    }

    @Test
    void recordThatLosesNoRegister_staysWithTheAddition() {
        bothHave(new Boat(null, null, null, Set.of("Ann")));
        ann.delete();
        bob.write(new Boat(null, null, null, Set.of("Ann", "Bob")));

        assertFound(new Boat(null, null, null, Set.of("Bob")));
    }

    @Test
    void recordOfOnlyNullableValues_isAbsentToo() {
        bothHave(GULL);
        ann.delete();
        bob.write(new Boat("Gull", "Vigo", null, Set.of()));

        assertFound(null);
    }

    @Test
    void removalOfEveryFieldByPath_isNoDeletion_andShowsNoNote() {
        bothHave(GULL);
        ann.update(it -> List.of("name", "port").forEach(name -> it.at(name).remove()));
        assertFalse(ann.exists());
        assertEquals(Map.of(), ann.snapshot());
        assertEquals(Set.of(), dublin.names());
        assertEquals(Optional.empty(), dublin.plainValue("shared"));
        bob.write(new Boat("Gull", "Vigo", null, Set.of()));

        assertFound(new Boat(null, "Vigo", null, Set.of()));
        assertEquals(Map.of("port", "Vigo"), ann.toMap());
        ann.delete();
        assertTrue(ann.<Boolean>read(Document::isStoreEmpty));
    }

    @Test
    void removalOfEveryFieldByTwoReplicas_isNoDeletion() {
        bothHave(GULL);
        ann.update(it -> it.at("port").remove());
        bob.write(new Boat("Gull", "Vigo", null, Set.of()));
        bob.write(Map.of("port", "Vigo"));

        assertFound(new Boat(null, "Vigo", null, Set.of()));
    }

    @ParameterizedTest
    @CsvSource({"true, true", "true, false", "false, true", "false, false"})
    void nulls_meanTheSameInJsonAndInARecord(boolean isJson, boolean isDeleted) {
        bothHave(GULL);
        Map<String, @Nullable Object> nulls = new HashMap<>(ann.toMap());
        nulls.replaceAll((name, value) -> null);
        if (isJson) {
            ann.write(nulls);
        } else {
            ann.write(BLANK);
        }
        assertEquals(Optional.of(BLANK), ann.find(Boat.class));
        bob.write(new Boat("Gull", "Vigo", null, Set.of()));
        if (isDeleted) {
            bob.delete();
        }

        assertFound(isDeleted ? null : new Boat(null, "Vigo", null, Set.of()));
    }

    @Test
    void editsThatTogetherReplaceAllRegisters_outlastTheDeletion() {
        bothHave(new Stop(1, "Cork"));
        ann.delete();
        bob.write(new Stop(2, "Cork"));
        bob.write(new Stop(2, "Vigo"));
        exchange();

        assertTrue(ann.exists());
        assertEquals(Set.of("shared"), madrid.names());
        ReplicatedDocument unread = RemovedRecordsTest.copyOf(dublin).document("shared");
        assertEquals(Optional.of(new Stop(2, "Vigo")), unread.find(Stop.class));
        assertTrue(unread.exists());
        ann.updateOrCreate(Stop.class, it -> new Stop(3, it.port()));
        assertAgreeOn(new Stop(3, "Vigo"));
    }

    @Test
    void editBesideTheRemovalOfEveryField_outlastsACompaction() {
        Document one = new Document();
        one.write(GULL);
        Document other = one.fork();
        List.of("name", "port").forEach(name -> one.at(name).remove());
        other.write(edits().get(0));

        one.merge(other).compact(one.state().context().vector());

        assertEquals(new Boat(null, "Vigo", null, Set.of()), one.read(Boat.class));
    }

    @Test
    void removalOfAllNullableFieldsByPath_keepsTheFirstValueOfAnotherComponent() {
        bothHave(GULL);
        ann.update(it -> List.of("name", "port").forEach(name -> it.at(name).remove()));
        bob.write(new Boat("Gull", "Cork", "IE", Set.of()));

        assertFound(new Boat(null, null, "IE", Set.of()));
    }

    @Test
    void valueThatHasOutlastedANull_staysWhenTheOtherFieldsAreRemoved() {
        bothHave(GULL);
        ann.write(new Boat("Gull", null, null, Set.of()));
        bob.write(new Boat("Gull", "Vigo", null, Set.of()));
        exchange();

        ann.update(it -> it.at("name").remove());

        assertFound(new Boat(null, "Vigo", null, Set.of()));
    }

    record Logbook(
            String title,
            Set<String> crew,
            @MergeAs(Kind.COUNTER) int days,
            @MergeAs(Kind.TEXT) String notes) {}

    @Test
    void changedCopiesOfADeletedRecord_storeOnlyTheirChanges() {
        Logbook read = new Logbook("Gull", Set.of("Ann"), 5, "calm");
        bothHave(read);
        ann.delete();
        exchange();

        ann.write(read, new Logbook("Gull", Set.of("Ann", "Eve"), 5, "calm"));
        assertFalse(ann.exists());
        assertEquals(Map.of(), ann.toMap());
        assertEquals(Optional.empty(), dublin.plainValue("shared"));
        assertEquals(Set.of("Eve"), ann.read((Document it) -> it.at("crew").elements()));
        bob.write(read, new Logbook("Tern", Set.of("Ann"), 6, "calm"));

        assertAgreeOn(new Logbook("Tern", Set.of("Eve"), 1, ""));
    }

    @Test
    void emptyFormAfterADeletion_createsTheRecord() {
        ann.write(CREWED);
        ann.delete();

        ann.write(ann.read(Boat.class), GULL);

        assertFound(GULL);
    }

    @Test
    void formThatOnlyRemovesFromADeletedRecord_storesNothing() {
        Boat read = new Boat(null, null, null, Set.of("Ann"));
        ann.write(read);
        ann.delete();

        ann.write(read, BLANK);

        assertFound(null);
    }

    @Test
    void changedCopyAtAReplicaThatLacksTheRecordYet_countsNothingTwice() {
        Logbook read = new Logbook("Gull", Set.of("Ann"), 5, "calm");
        Logbook changed = new Logbook("Gull", Set.of("Ann"), 4, "calm");
        ann.write(read);

        bob.write(read, changed);

        assertAgreeOn(changed);
    }

    @Test
    void updateBeforeAnExpiredRecordIsWrittenBack_keepsTheEditThatRescuesIt() {
        AtomicLong time = new AtomicLong(1);
        try (Replica one = expiring("one", time);
                Replica other = expiring("other", time)) {
            one.document("boat").write(CREWED);
            one.expire();
            one.deltasSince(other.version()).forEach(other::receive);
            time.addAndGet(2);
            one.expire();
            assertFalse(one.document("boat").exists());
            other.document("boat").write(new Boat("Gull", "Cork", null, Set.of("Ann", "Bob")));
            other.deltasSince(one.version()).forEach(one::receive);

            one.document("boat").updateOrCreate(Boat.class, it -> new Boat(it.name(), it.port(), "IE", it.crew()));
            one.deltasSince(other.version()).forEach(other::receive);
            other.expire();

            assertEquals(
                    new Boat("Gull", "Cork", "IE", Set.of("Ann", "Bob")),
                    other.document("boat").read(Boat.class));
        }
    }

    private static Replica expiring(String name, AtomicLong hours) {
        return Replica.builder(name)
                .time(() -> Instant.EPOCH.plus(Duration.ofHours(hours.get())))
                .ticker(() -> Duration.ofHours(hours.get()).toNanos())
                .timeToLive("boat", Duration.ofHours(1))
                .open();
    }

    record Stop(int id, String port) {}

    record Voyage(@Nullable String title, @MergeById("id") List<Stop> stops) {}

    @ParameterizedTest
    @CsvSource({"South, true", "South, false", ", true", ", false"})
    void additionOfAnItem_outlastsTheDeletion_onlyIfNoTitleIsLost(@Nullable String title, boolean isSingle) {
        Stop cork = new Stop(1, "Cork");
        Stop vigo = new Stop(2, "Vigo");
        bothHave(new Voyage(title, List.of(cork)));
        ann.delete();
        if (isSingle) {
            bob.update(it -> it.at("stops").records(Stop.class, "id").add(vigo));
        } else {
            bob.write(new Voyage(title, List.of(cork, vigo)));
        }
        exchange();

        Optional<Voyage> expected = title == null ? Optional.of(new Voyage(null, List.of(vigo))) : Optional.empty();
        assertEquals(expected, ann.find(Voyage.class));
        assertEquals(expected, bob.find(Voyage.class));
    }

    @ParameterizedTest
    @CsvSource({"Ann, false", ", true"})
    void nullAfterAnEditOfAnItem_removesItsField_andLeavesAWholeRecordOrNone(
            @Nullable String skipper, boolean isWhole) {
        record Cruise(
                @Nullable String title,
                @Nullable String skipper,
                @MergeById("id") List<Stop> stops) {}
        List<Stop> stops = List.of(new Stop(2, "Vigo"));
        bothHave(new Cruise("South", skipper, List.of(new Stop(1, "Cork"))));
        ann.delete();
        bob.write(new Cruise("South", skipper, stops));
        bob.write(new Cruise(null, skipper, stops));
        assertFalse(bob.snapshot().containsKey(new FieldName("title", Kind.REGISTER)));

        assertAgreeOn(new Cruise(null, null, isWhole ? stops : List.of()));
        assertEquals(isWhole, ann.exists());
    }

    @Test
    void assignmentByPath_outlastsTheDeletion_ifItLeavesAWholeRecord_orTheDocumentHasNone() {
        bothHave(new Boat(null, "Cork", null, Set.of()));
        dublin.document("unmarked").write(Map.of("name", "Gull", "port", "Cork"));
        exchange();
        for (String name : List.of("shared", "unmarked")) {
            dublin.document(name).delete();
            madrid.document(name).update(it -> it.at("port").assign("Vigo"));
        }

        assertFound(new Boat(null, "Vigo", null, Set.of()));
        assertEquals(Map.of("port", "Vigo"), dublin.document("unmarked").toMap());
    }

    @ParameterizedTest
    @MethodSource("edits")
    void changedCopyOfADeletedRecord_leavesItDeleted(Boat edited) {
        ann.write(GULL);
        ann.delete();

        dublin.update(transaction -> transaction.document("shared").write(GULL, edited));
        assertFound(null);
        bob.write(GULL, edited);
        assertFound(null);
    }

    @ParameterizedTest
    @MethodSource("edits")
    void restore_bringsBackTheRecordAndItsAbsence(Boat edited) {
        bothHave(CREWED);
        ann.delete();
        bob.write(edited);
        Replica whole = RemovedRecordsTest.copyOf(madrid);
        exchange();
        Replica deleted = RemovedRecordsTest.copyOf(madrid);

        restore(dublin, whole);
        assertFound(edited);
        restore(dublin, deleted);
        assertFound(null);
    }
}
