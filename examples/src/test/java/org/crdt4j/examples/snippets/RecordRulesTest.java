// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRecord;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** What docs/guide/records.md says about constructors, accessors and deletions. */
final class RecordRulesTest {

    private final Replica dublin = Replica.builder("dublin").open();
    private final Replica madrid = Replica.builder("madrid").open();

    record Tidy(String name, @Nullable UUID id) {
        Tidy {
            name = name.strip();
            id = id == null ? UUID.randomUUID() : id;
        }
    }

    record Escaped(String text) {
        Escaped {
            text = text.replace("&", "&amp;");
        }
    }

    record Stay(int from, int to) {
        Stay {
            if (from > to) {
                throw new IllegalArgumentException("the stay ends before it begins");
            }
        }
    }

    record Checked(@MergeAs(Kind.COUNTER) int units) {
        Checked {
            if (units < 0) {
                throw new IllegalArgumentException("the units are negative");
            }
        }
    }

    record Clamped(@MergeAs(Kind.COUNTER) int units) {
        Clamped {
            units = Math.max(0, units);
        }
    }

    record Card(String number) {
        @Override
        public String number() {
            return "****" + number.substring(4);
        }
    }

    record Unmodifiable(@MergeAs(Kind.LIST) List<String> notes) {
        Unmodifiable {
            notes = List.copyOf(notes);
        }
    }

    record Modifiable(@MergeAs(Kind.LIST) List<String> notes) {
        Modifiable {
            notes = new ArrayList<>(notes);
        }
    }

    record Revenue(@MergeAs(Kind.COUNTER) BigDecimal amount) {}

    record WithoutId(String title) {}

    record WithId(String id, String title) {}

    @AfterEach
    void close() {
        dublin.close();
        madrid.close();
    }

    @Test
    void constructorThatTrimsAndFillsIn_givesEveryReplicaTheSameRecord() {
        var written = new Tidy(" Ann ", null);
        share(written, Tidy.class);
        assertEquals(Optional.of(written), at(madrid, Tidy.class).find());
    }

    @Test
    void constructorThatChangesItsOwnResult_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> share(new Escaped("a & b"), Escaped.class));
    }

    @Test
    void constructorThatComparesComponents_canRefuseAMerge_whichSaveRepairs() {
        share(new Stay(1, 10), Stay.class);
        editAtBoth(Stay.class, new Stay(8, 10), new Stay(1, 5));
        assertThrows(IllegalStateException.class, () -> at(dublin, Stay.class).find());

        at(dublin, Stay.class).save(new Stay(8, 10), new Stay(8, 12));
        assertEquals(Optional.of(new Stay(8, 12)), at(dublin, Stay.class).find());
    }

    @Test
    void constructorThatChecksACounter_canRefuseAMerge() {
        share(new Checked(1), Checked.class);
        editAtBoth(Checked.class, new Checked(0), new Checked(0));
        assertThrows(
                IllegalStateException.class, () -> at(dublin, Checked.class).find());
    }

    @Test
    void constructorThatClampsACounter_acceptsEveryMerge() {
        share(new Clamped(1), Clamped.class);
        editAtBoth(Clamped.class, new Clamped(0), new Clamped(0));
        assertEquals(Optional.of(new Clamped(0)), at(dublin, Clamped.class).find());

        at(dublin, Clamped.class).update(it -> new Clamped(it.units() + 1));
        assertEquals(Optional.of(new Clamped(1)), at(dublin, Clamped.class).find());
    }

    @Test
    void accessorThatMasks_doesNotChangeWhatIsStored() {
        share(new Card("41112222"), Card.class);
        assertEquals("41112222", madrid.document("record").toMap().get("number"));
    }

    @Test
    void unmodifiableCopy_isSavedAsANewList() {
        share(new Unmodifiable(List.of("moss")), Unmodifiable.class);
        Unmodifiable shown = at(dublin, Unmodifiable.class).find().orElseThrow();
        assertThrows(UnsupportedOperationException.class, () -> shown.notes().add("rain"));

        var edited = new Unmodifiable(List.of("moss", "rain"));
        at(dublin, Unmodifiable.class).save(shown, edited);
        exchange();
        assertEquals(Optional.of(edited), at(madrid, Unmodifiable.class).find());
    }

    @Test
    void modifiableCopy_thatIsChangedBeforeSave_isRefused() {
        share(new Modifiable(List.of("moss")), Modifiable.class);
        Modifiable shown = at(dublin, Modifiable.class).find().orElseThrow();
        shown.notes().add("rain");

        var edited = new Modifiable(shown.notes());
        assertThrows(
                IllegalArgumentException.class,
                () -> at(dublin, Modifiable.class).save(shown, edited));

        Modifiable unchanged = at(dublin, Modifiable.class).find().orElseThrow();
        assertEquals(List.of("moss"), unchanged.notes());
        at(dublin, Modifiable.class).save(unchanged, edited);
        exchange();
        assertEquals(
                List.of("moss", "rain"),
                at(madrid, Modifiable.class).find().orElseThrow().notes());
    }

    @Test
    void decimalCounter_isRefused() {
        assertThrows(IllegalArgumentException.class, () -> share(new Revenue(BigDecimal.ONE), Revenue.class));
    }

    @Test
    void deletedRecord_comesBack_ifAllItsRegistersAreRewritten() {
        share(new WithoutId("Roof"), WithoutId.class);
        at(dublin, WithoutId.class).delete();
        at(madrid, WithoutId.class).update(_ -> new WithoutId("Door"));
        exchange();
        assertEquals(
                Optional.of(new WithoutId("Door")), at(dublin, WithoutId.class).find());
    }

    @Test
    void deletedRecord_staysDeleted_ifItHasAComponentThatNeverChanges() {
        share(new WithId("t1", "Roof"), WithId.class);
        at(dublin, WithId.class).delete();
        at(madrid, WithId.class).update(it -> new WithId(it.id(), "Door"));
        exchange();
        assertEquals(Optional.empty(), at(dublin, WithId.class).find());
        assertEquals(Optional.empty(), at(madrid, WithId.class).find());
    }

    private static <R extends Record> ReplicatedRecord<R> at(Replica replica, Class<R> type) {
        return replica.record("record", type);
    }

    private <R extends Record> void share(R record, Class<R> type) {
        at(dublin, type).create(record);
        exchange();
    }

    private <R extends Record> void editAtBoth(Class<R> type, R inDublin, R inMadrid) {
        at(dublin, type).update(_ -> inDublin);
        at(madrid, type).update(_ -> inMadrid);
        exchange();
    }

    private void exchange() {
        dublin.deltasSince(madrid.version()).forEach(madrid::receive);
        madrid.deltasSince(dublin.version()).forEach(dublin::receive);
    }
}
