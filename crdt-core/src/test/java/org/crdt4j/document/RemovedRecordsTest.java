// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedDocument;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** After a removal beside an edit, a nested record whose constructor accepts everything is whole or hidden. */
final class RemovedRecordsTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Box(@Nullable String label, int width, int height) {}

    record Shelf(@MergeByKey Map<String, Box> boxes, Optional<Box> spare) {
        static Shelf of(Box box) {
            return new Shelf(Map.of("a", box), Optional.of(box));
        }
    }

    record Label(String label) {}

    record Labels(@MergeByKey Map<String, Label> boxes, Optional<Label> spare) {
        static Labels of(String label) {
            return new Labels(Map.of("a", new Label(label)), Optional.of(new Label(label)));
        }
    }

    private static final Shelf EMPTY = new Shelf(Map.of(), Optional.empty());
    private static final Shelf NAILS = Shelf.of(new Box("nails", 3, 4));

    @Test
    void severalEdits_areHidden_keptByAnUpdate_andClearedByAWrite() {
        bothHave(NAILS);
        ann.write(EMPTY);
        bob.write(Shelf.of(new Box("pins", 3, 4)));
        bob.write(Shelf.of(new Box("pins", 5, 4)));
        assertAgreeOn(EMPTY);

        ann.updateOrCreate(Shelf.class, it -> new Shelf(Map.of("b", new Box("tacks", 1, 1)), Optional.empty()));
        assertEquals(
                Set.of(FieldPath.of(Kind.DOCUMENT, "boxes", "a"), FieldPath.of(Kind.DOCUMENT, "spare")),
                ann.hiddenParts(Shelf.class).keySet());
        assertEquals(Map.of("label", "pins", "width", 5), ann.toMap().get("spare"));

        ann.write(EMPTY);

        assertEquals(Map.of("boxes", Map.of()), ann.toMap());
    }

    @Test
    void editsByPathAndInJson_areHidden_andNoPartOfANewRecord() {
        bothHave(NAILS);
        ann.write(EMPTY);
        bob.update(it -> it.at("boxes", "a", "label").assign("pins"));
        bob.write(Map.of("boxes", bob.toMap().get("boxes"), "spare", Map.of("label", "pins", "width", 3, "height", 4)));
        assertAgreeOn(EMPTY);

        ann.write(Shelf.of(new Box(null, 0, 1)));
        assertAgreeOn(Shelf.of(new Box(null, 0, 1)));
    }

    @Test
    void writeThatReplacesAllValues_outlastsTheRemoval() {
        bothHave(Shelf.of(new Box(null, 3, 4)));
        ann.write(EMPTY);
        bob.write(Shelf.of(new Box(null, 5, 6)));

        assertAgreeOn(Shelf.of(new Box(null, 5, 6)));
    }

    @Test
    void writeThatReplacesAllValuesOfAnOlderClass_isHidden() {
        bothHave(NAILS);
        ann.write(EMPTY);
        bob.write(Labels.of("pins"));

        assertAgreeOn(EMPTY);
    }

    @Test
    void instanceOfAnOlderClass_isShownAfterEditsThatNothingRemoves() {
        bothHave(Labels.of("nails"));
        ann.write(Shelf.of(new Box("nails", 3, 0)));
        bob.write(Labels.of("pins"));

        assertAgreeOn(Shelf.of(new Box("pins", 3, 0)));
    }

    @Test
    void olderCopy_givesTheSameResultAsAConcurrentWrite() {
        ann.write(NAILS);
        ann.write(EMPTY);
        ann.write(NAILS, Shelf.of(new Box("pins", 3, 4)));
        assertAgreeOn(EMPTY);

        ann.write(NAILS, Shelf.of(new Box("pins", 5, 6)));
        assertAgreeOn(Shelf.of(new Box("pins", 5, 6)));
    }

    record Stocked(Optional<Box> spare) {
        Stocked {
            spare = spare.or(() -> Optional.of(new Box("nails", 3, 4)));
        }
    }

    @Test
    void editOfARecordThatAConstructorHasSupplied_storesItWhole() {
        Stocked edited = new Stocked(Optional.of(new Box("pins", 3, 4)));
        ann.updateOrCreate(Stocked.class, it -> edited);

        assertAgreeOn(edited);
    }

    record Cellar(
            String name, Shelf shelf, @MergeAs(Kind.TEXT) String notes) {}

    record House(Optional<Cellar> cellar) {}

    @Test
    void changeAtAnyDepth_hidesTheRecordThatWasRemoved() {
        bothHave(new House(Optional.of(new Cellar("north", EMPTY, "dry"))));
        ann.write(new House(Optional.empty()));
        bob.write(new House(Optional.of(new Cellar("north", NAILS, "dry and cold"))));

        assertAgreeOn(new House(Optional.empty()));
    }

    @Test
    void restore_showsAndHidesARecordWhoseFieldsAreTheSame() {
        bothHave(Labels.of("nails"));
        ann.write(new Labels(Map.of(), Optional.empty()));
        bob.update(it -> it.at("spare", "label").assign("pins"));
        bob.update(it -> it.at("boxes", "a", "label").assign("pins"));
        Replica whole = copyOf(madrid);
        assertAgreeOn(EMPTY);
        Replica removed = copyOf(madrid);

        restore(dublin, whole);
        assertAgreeOn(Labels.of("pins"));
        restore(dublin, removed);
        assertAgreeOn(EMPTY);
    }

    static Replica copyOf(Replica replica) {
        Replica copy = Replica.builder("copy").open();
        replica.deltasSince(copy.version()).forEach(copy::receive);
        return copy;
    }

    @Test
    void listener_hearsOfARemovalThatTakesNoField() {
        Replica oslo = Replica.builder("oslo").listenerExecutor(Runnable::run).open();
        ReplicatedDocument eve = oslo.document("shared");
        ann.write(Labels.of("nails"));
        dublin.deltasSince(oslo.version()).forEach(oslo::receive);
        eve.update(it -> it.at("spare", "label").assign("pins"));
        ann.update(it -> it.at("spare").remove());
        List<Object> heard = new ArrayList<>();
        eve.onChange(heard::add);

        dublin.deltasSince(oslo.version()).forEach(oslo::receive);

        assertTrue(eve.read(Shelf.class).spare().isEmpty());
        assertEquals(1, heard.size());
    }

    record Crate(@Nullable String label, Set<String> tools) {}

    record Crates(@MergeByKey Map<String, Crate> all) {}

    @Test
    void recordThatLosesNoRegister_staysWithTheAddition() {
        bothHave(new Crates(Map.of("a", new Crate(null, Set.of("saw")), "b", new Crate("old", Set.of("saw")))));
        ann.write(new Crates(Map.of()));
        bob.write(new Crates(
                Map.of("a", new Crate(null, Set.of("saw", "axe")), "b", new Crate("old", Set.of("saw", "axe")))));

        assertAgreeOn(new Crates(Map.of("a", new Crate(null, Set.of("axe")))));
    }

    @Test
    void recordWhoseRegistersAreEditedOneByOne_stays_andCanThenHoldANull() {
        bothHave(NAILS);
        ann.write(EMPTY);
        bob.write(Shelf.of(new Box("pins", 3, 4)));
        bob.write(Shelf.of(new Box("pins", 5, 6)));
        assertAgreeOn(Shelf.of(new Box("pins", 5, 6)));

        ann.write(Shelf.of(new Box(null, 5, 6)));

        assertAgreeOn(Shelf.of(new Box(null, 5, 6)));
    }
}
