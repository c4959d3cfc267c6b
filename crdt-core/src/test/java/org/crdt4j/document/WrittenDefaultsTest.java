// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.replica.Replica;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A write stores the values that equal their defaults too. */
final class WrittenDefaultsTest extends TwoWriters {

    record Sound(int volume) {}

    record Options(
            @OrElse("light") String theme,
            boolean muted,
            Sound sound,
            @MergeByKey Map<String, Sound> rooms) {}

    record LaterSound(@OrElse("5") int volume) {}

    record LaterOptions(
            @OrElse("dark") String theme,
            @OrElse("true") boolean muted,
            LaterSound sound,
            @MergeByKey Map<String, LaterSound> rooms) {}

    record Blank(
            @Nullable String note,
            Optional<Sound> sound,
            Set<String> tags,
            @MergeAs(Kind.COUNTER) int visits) {}

    private static final Options DEFAULTS = new Options("light", false, new Sound(0), Map.of());

    @Test
    void laterVersionWithOtherDefaults_readsWhatWasSaved() {
        bothHave(new Options("light", false, new Sound(0), Map.of("hall", new Sound(0))));

        assertEquals(
                new LaterOptions("light", false, new LaterSound(0), Map.of("hall", new LaterSound(0))),
                bob.read(LaterOptions.class));
    }

    @Test
    void firstRecord_isStoredEvenIfItHasOnlyDefaults_butUndoesNoDeletion() {
        ann.updateOrCreate(Options.class, it -> DEFAULTS);
        bob.write(bob.read(Options.class), DEFAULTS);
        dublin.update(transaction -> transaction.document("other").updateOrCreate(Options.class, it -> DEFAULTS));
        Document plain = new Document();
        plain.updateOrCreate(Options.class, it -> DEFAULTS);

        assertEquals(Optional.of(DEFAULTS), ann.find(Options.class));
        assertEquals(Optional.of(DEFAULTS), bob.find(Options.class));
        assertEquals(Optional.of(DEFAULTS), dublin.document("other").find(Options.class));
        assertEquals(ann.toMap(), plain.toMap());

        ann.delete();
        ann.updateOrCreate(Options.class, it -> DEFAULTS);
        dublin.update(transaction -> transaction.document("shared").updateOrCreate(Options.class, it -> DEFAULTS));
        assertEquals(Optional.empty(), ann.find(Options.class));
    }

    @Test
    void updateThatChangesNothing_makesNoEvent_andAWriteOfTheDefaultsCreatesTheDocumentOnce() {
        ann.updateOrCreate(Options.class, it -> it);
        assertEquals(VersionVector.empty(), dublin.version());

        ann.write(DEFAULTS);
        VersionVector written = dublin.version();
        ann.write(DEFAULTS);
        exchange();

        assertEquals(Optional.of(DEFAULTS), bob.find(Options.class));
        assertEquals(written, dublin.version());
    }

    @Test
    void recordOfNullsAndEmptyParts_isFound() {
        Blank blank = new Blank(null, Optional.empty(), Set.of(), 0);
        bothHave(blank);
        assertEquals(Optional.of(blank), bob.find(Blank.class));
        assertEquals(Collections.singletonMap("note", null), bob.toMap());

        ann.delete();
        ann.write(new Blank("call", Optional.empty(), Set.of(), 0));
        ann.write(blank);
        assertEquals(Optional.of(blank), ann.find(Blank.class));
    }

    @MergeAs(Kind.DOCUMENT)
    record Contact(
            Optional<Sound> ring,
            @Nullable String phone,
            @Nullable String mail) {}

    @Test
    void writesThatEachClearAllFields_leaveTheRecord() {
        Contact blank = new Contact(Optional.empty(), null, null);
        bothHave(new Contact(Optional.of(new Sound(1)), "112", "a@example.org"));
        ann.write(blank);
        bob.write(blank);
        exchange();

        assertEquals(Optional.of(blank), ann.find(Contact.class));
    }

    @Test
    void writesThatClearDifferentFields_leaveTheRecord() {
        bothHave(new Contact(Optional.empty(), "112", "a@example.org"));
        ann.write(new Contact(Optional.empty(), null, "a@example.org"));
        bob.write(new Contact(Optional.empty(), "112", null));
        exchange();

        assertEquals(Optional.of(new Contact(Optional.empty(), null, null)), ann.find(Contact.class));
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void writesThatRemoveDifferentRecords_leaveTheRecord(boolean areAddedConcurrently) {
        record Sounds(Optional<Sound> ring, Optional<Sound> alarm) {}
        Optional<Sound> loud = Optional.of(new Sound(9));
        Sounds ring = new Sounds(loud, Optional.empty());
        Sounds alarm = new Sounds(Optional.empty(), loud);
        if (areAddedConcurrently) {
            bob.write(alarm);
        }
        bothHave(areAddedConcurrently ? ring : new Sounds(loud, loud));
        ann.write(alarm);
        bob.write(ring);
        exchange();

        assertEquals(Optional.of(new Sounds(Optional.empty(), Optional.empty())), ann.find(Sounds.class));
    }

    @Test
    void nullBesideADeletion_leavesNoRecord() {
        bothHave(new Contact(Optional.empty(), "112", null));
        ann.delete();
        bob.write(new Contact(Optional.empty(), null, null));
        exchange();

        assertFalse(bob.exists());
    }

    @Test
    void recordOfAnEmptyListOrRecord_showsThatPartInJson() {
        record Sounds(@MergeById("volume") List<Sound> all) {}
        record Card(Contact owner) {}
        dublin.document("sounds").write(new Sounds(List.of()));
        dublin.document("card").write(new Card(new Contact(Optional.empty(), null, null)));

        assertEquals(Map.of("all", List.of()), dublin.document("sounds").toMap());
        assertEquals(Map.of("owner", Map.of()), dublin.document("card").toMap());
    }

    @Test
    void recordOfAbsentRecords_isFound_andHasNoFieldInJson() {
        record Silent(Optional<Sound> ring) {}
        bothHave(new Silent(Optional.empty()));

        assertEquals(Optional.of(new Silent(Optional.empty())), bob.find(Silent.class));
        assertEquals(Map.of(), bob.toMap());
    }

    @Test
    void storedDefault_losesToAnEarlierAssignment_whoseListenersHearNothingOfIt() {
        Replica oslo = Replica.builder("oslo").listenerExecutor(Runnable::run).open();
        Options chosen = new Options("blue", true, new Sound(9), Map.of());
        oslo.document("shared").write(chosen);
        List<Object> heard = new ArrayList<>();
        oslo.document("shared").onChange(heard::add);

        ann.write(DEFAULTS);
        dublin.deltasSince(oslo.version()).forEach(oslo::receive);
        oslo.deltasSince(dublin.version()).forEach(dublin::receive);

        assertAgreeOn(chosen);
        assertEquals(List.of(), heard);
    }

    @Test
    void nullThatClearsAField_losesToAnEarlierAssignment() {
        bothHave(new Blank("call", Optional.empty(), Set.of(), 0));
        Blank reworded = new Blank("write", Optional.empty(), Set.of(), 0);
        ann.write(reworded);
        bob.write(new Blank(null, Optional.empty(), Set.of(), 0));

        assertAgreeOn(reworded);
    }

    record Job(String title, @Nullable String note) {}

    record LaterJob(
            String title,
            @Nullable String note,
            @OrElse("3") int priority,
            Sound sound) {}

    @Test
    void writeThatChangesNothing_storesNoNewDefault_andLeavesNothingBesideADeletion() {
        bothHave(new Job("Roof", null));
        bob.updateOrCreate(LaterJob.class, it -> it);
        bob.write(bob.read(LaterJob.class));
        ann.delete();
        exchange();

        assertFalse(ann.exists());
    }

    @Test
    void writeThatOnlyClearsAField_storesNoNewDefault_andLeavesNothingBesideADeletion() {
        bothHave(new Job("Roof", "soon"));
        bob.write(new LaterJob("Roof", null, 3, new Sound(0)));
        ann.delete();
        exchange();

        assertFalse(ann.exists());
    }

    @Test
    void edit_storesTheNewDefaultsOfItsRecord() {
        ann.write(new Job("Roof", null));
        ann.write(new LaterJob("Wall", null, 3, new Sound(0)));

        assertEquals(Map.of("title", "Wall", "priority", 3, "sound", Map.of("volume", 0)), ann.toMap());
    }

    @Test
    void unchangedCopy_doesNotBringADeletedDocumentBack() {
        Options copy = new Options("blue", false, new Sound(0), Map.of());
        ann.write(copy);
        ann.delete();
        ann.write(copy, copy);

        assertFalse(ann.exists());
    }

    record Mailbox(@Nullable String sorting, Set<String> folders) {
        Mailbox {
            sorting = sorting == null ? "date" : sorting;
            folders = folders.isEmpty() ? Set.of("inbox") : folders;
        }
    }

    @Test
    void defaultsOfAConstructor_areStoredAtAnyDepth() {
        record Account(Mailbox main, @MergeByKey Map<String, Mailbox> others) {}
        Mailbox plain = new Mailbox(null, Set.of());
        Map<String, Object> stored = Map.of("sorting", "date", "folders", List.of("inbox"));
        ann.write(new Account(plain, Map.of()));

        ann.updateOrCreate(Account.class, it -> new Account(plain, Map.of("work", plain)));

        assertEquals(Map.of("main", stored, "others", Map.of("work", stored)), ann.toMap());
    }

    @Test
    void defaultsOfAConstructor_stayBesideAnAddition_andLoseToAnAssignment() {
        ann.write(new Mailbox("name", Set.of("sent")));
        bob.write(new Mailbox("date", Set.of("inbox", "spam")));

        assertAgreeOn(new Mailbox("name", Set.of("inbox", "sent", "spam")));
    }
}
