// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.List;
import java.util.function.Consumer;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.junit.jupiter.api.Test;

/** A write that finds an array changed keeps that change from the other documents which were given the same array. */
@SuppressWarnings("ArrayRecordComponent")
final class SharedValuesTest {

    record Plan(String title, int[] seats) {
        Plan titled(String other) {
            return new Plan(other, seats);
        }

        Plan withSeats(int number) {
            seats[0] = number;
            return this;
        }
    }

    private final Replica here = Replica.builder("here").open();
    private final Replica elsewhere = Replica.builder("elsewhere").open();
    private final ReplicatedDocument ann = here.document("ann");
    private final Plan template = new Plan("", new int[] {5});

    private static int seatsIn(ReplicatedDocument document) {
        return document.read(Plan.class).seats[0];
    }

    private void giveTemplateTo(ReplicatedDocument... documents) {
        for (ReplicatedDocument document : documents) {
            document.write(template);
            assertEquals(template, document.read(Plan.class));
            assertSame(document.read(Plan.class), document.read(Plan.class));
        }
    }

    @Test
    void refilledBuffer_leavesEarlierDocumentsAlone_whereverItIsWritten() {
        List<Consumer<Plan>> writes = List.of(
                here.document("bob")::write,
                elsewhere.document("bob")::write,
                new Document()::write,
                plan -> here.update(all -> all.document("cy").write(plan)),
                plan -> here.mapOf("plans", Document.type()).update("dee", it -> it.write(plan)),
                plan -> here.document("eve").update(it -> it.at("seats").assign(plan.seats)));
        for (Consumer<Plan> write : writes) {
            Plan buffer = new Plan("", new int[] {writes.indexOf(write)});
            ann.write(buffer);
            Plan form = ann.read(Plan.class);
            write.accept(buffer.withSeats(500));

            assertEquals(writes.indexOf(write), seatsIn(ann));
            ann.write(form, form.titled("saved"));
            assertEquals(writes.indexOf(write), seatsIn(ann));
        }
    }

    @Test
    void update_leavesTheOtherDocumentsOfATemplateAlone() {
        ReplicatedDocument bob = elsewhere.document("bob");
        var plans = here.mapOf("plans", Document.type());
        giveTemplateTo(ann, bob, here.document("cy"));
        plans.update("dee", it -> it.write(template));
        assertEquals(template, plans.read("dee", it -> it.read(Plan.class)).orElseThrow());
        Plan form = bob.read(Plan.class);

        ann.updateOrCreate(Plan.class, it -> it.withSeats(6));

        assertEquals(List.of(6, 5, 5), List.of(seatsIn(ann), seatsIn(bob), seatsIn(here.document("cy"))));
        assertEquals(5, plans.read("dee", it -> it.read(Plan.class)).orElseThrow().seats[0]);
        bob.write(form, form.titled("saved"));
        assertEquals(5, seatsIn(bob));
    }

    @Test
    void updateOfAFork_leavesItsOriginAlone() {
        Document origin = new Document();
        origin.write(template);
        Document fork = origin.fork();
        assertEquals(origin.read(Plan.class), fork.read(Plan.class));

        fork.updateOrCreate(Plan.class, it -> it.withSeats(6));

        assertEquals(5, origin.read(Plan.class).seats[0]);
        assertEquals(6, origin.merge(fork).read(Plan.class).seats[0]);
    }

    @Test
    void editOfAForm_isStoredOnceInEachDocumentThatSharesIt() {
        ReplicatedDocument bob = here.document("bob");
        giveTemplateTo(ann, bob);
        for (int seats = 6; seats < 8; seats++) {
            template.withSeats(seats);
            ann.write(template, template);
            bob.write(template, template);
            assertEquals(List.of(seats, seats), List.of(seatsIn(ann), seatsIn(bob)));

            var version = here.version();
            ann.write(template, template);
            assertEquals(version, here.version());
        }
    }

    record Rows(@MergeAs(Kind.LIST) List<int[]> rows) {}

    @Test
    void editThatAListHasAlready_isNotWrittenAgainByALaterSave() {
        ann.write(new Rows(List.of(new int[] {1})));
        Rows form = ann.read(Rows.class);
        ann.write(new Rows(List.of(new int[] {2}, new int[] {3})));
        form.rows.get(0)[0] = 2;

        ann.write(form);
        ann.write(form, form);

        assertEquals(1, ann.read(Rows.class).rows.size());
    }

    @Test
    void failedUpdate_isNoEditOfAnOpenForm() {
        giveTemplateTo(ann);
        Plan form = ann.read(Plan.class);
        assertThrows(
                ArithmeticException.class,
                () -> ann.updateOrCreate(Plan.class, it -> it.withSeats(6).withSeats(Math.toIntExact(Long.MAX_VALUE))));

        ann.write(form, form.titled("saved"));

        assertEquals(5, seatsIn(ann));
    }

    @Test
    void changeInPlace_leavesTheReadsOfUnrelatedDocumentsKept() {
        ReplicatedDocument bob = here.document("bob");
        bob.write(new Plan("", new int[1]));
        Plan read = bob.read(Plan.class);
        giveTemplateTo(ann, here.document("cy"));

        ann.updateOrCreate(Plan.class, it -> it.withSeats(6));

        assertSame(read, bob.read(Plan.class));
    }
}
