// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRecord;
import org.crdt4j.replica.ReplicatedTable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A form is saved whole or not at all: its shown record has to be unchanged, and a conditional save overwrites no colleague. */
final class SavedFormsTest {

    record Line(int id, String text, boolean done) {}

    @MergeAs(Kind.DOCUMENT)
    record Address(String street, String city) {}

    record Order(
            String status,
            @MergeAs(Kind.COUNTER) int calls,
            Optional<Address> address,
            @MergeByKey Map<String, String> notes,
            @MergeById("id") List<Line> lines) {

        Order withStatus(String other) {
            return new Order(other, calls + 1, address, notes, lines);
        }

        Order at(@Nullable String street, String city) {
            return new Order(status, calls, Optional.ofNullable(street).map(it -> new Address(it, city)), notes, lines);
        }

        Order with(Map<String, String> other) {
            return new Order(status, calls, address, other, lines);
        }

        Order with(Line... other) {
            return new Order(status, calls, address, notes, List.of(other));
        }
    }

    private static final Line TEA = new Line(1, "tea", false);
    private static final Order SHOWN =
            new Order("new", 0, Optional.of(new Address("Elm", "Cork")), Map.of("door", "red"), List.of(TEA));

    private final Replica replica = Replica.builder("here").open();
    private int orders;

    private ReplicatedRecord<Order> after(Order ofColleague) {
        ReplicatedRecord<Order> order =
                replica.table("order", Integer.class, Order.class).at(++orders);
        order.create(SHOWN);
        order.save(SHOWN, ofColleague);
        return order;
    }

    private void assertSaved(Order ofColleague, Order form, Order result) {
        ReplicatedRecord<Order> order = after(ofColleague);
        assertTrue(order.saveIfUnchanged(SHOWN, form));
        assertEquals(Optional.of(result), order.find());
    }

    private void assertRefused(Order ofColleague, Order form) {
        ReplicatedRecord<Order> order = after(ofColleague);
        var version = replica.version();
        assertFalse(order.saveIfUnchanged(SHOWN, form));
        assertEquals(version, replica.version());
    }

    @Test
    void conditionalSave_mergesWithChangesOfOtherRegisters_andOfCounters() {
        assertSaved(
                SHOWN.withStatus("paid").withStatus("new"),
                SHOWN.withStatus("sent"),
                SHOWN.withStatus("").withStatus("").withStatus("sent"));
        assertSaved(SHOWN.at("Oak", "Cork"), SHOWN.at("Elm", "Vigo"), SHOWN.at("Oak", "Vigo"));
        assertSaved(
                SHOWN.with(Map.of()),
                SHOWN.with(Map.of("door", "red", "dog", "big")),
                SHOWN.with(Map.of("dog", "big")));
        assertSaved(
                SHOWN.with(new Line(1, "tea", true)),
                SHOWN.with(new Line(1, "milk", false)),
                SHOWN.with(new Line(1, "milk", true)));
    }

    @Test
    void conditionalSave_writesNothingIfItWouldOverwriteARegisterAtAnyDepth() {
        assertRefused(SHOWN.withStatus("paid"), SHOWN.withStatus("sent").at("Oak", "Cork"));
        assertRefused(SHOWN.at("Oak", "Cork"), SHOWN.at("Ash", "Cork"));
        assertRefused(SHOWN.with(Map.of("door", "blue")), SHOWN.with(Map.of()));
        assertRefused(SHOWN.with(TEA, new Line(2, "jam", false)), SHOWN.with(TEA, new Line(2, "salt", false)));
    }

    @Test
    void conditionalSave_neitherEditsWhatIsGone_norRemovesWhatHasChanged() {
        assertRefused(SHOWN.with(), SHOWN.with(new Line(1, "tea", true)));
        assertRefused(SHOWN.with(new Line(1, "tea", true)), SHOWN.with());
        assertRefused(SHOWN.at(null, ""), SHOWN.at("Oak", "Cork"));
        assertRefused(SHOWN.at("Oak", "Cork"), SHOWN.at(null, ""));

        ReplicatedRecord<Order> deleted = after(SHOWN);
        deleted.delete();
        assertFalse(deleted.saveIfUnchanged(SHOWN, SHOWN.withStatus("sent")));
        assertEquals(Optional.empty(), deleted.find());
    }

    @Test
    void conditionalSave_withItsArgumentsExchanged_isAnUndo_alsoInATransaction() {
        Order sent = SHOWN.withStatus("sent");
        ReplicatedRecord<Order> order = after(sent);

        replica.update(tx -> {
            assertTrue(order.within(tx).saveIfUnchanged(sent, SHOWN));
            assertFalse(order.within(tx).saveIfUnchanged(sent, SHOWN));
        });

        assertEquals(Optional.of(SHOWN), order.find());
    }

    @Test
    void conditionalSave_succeedsInOneOfManyThreads() {
        ReplicatedRecord<Order> order = after(SHOWN);

        long winners = IntStream.range(0, 32)
                .parallel()
                .filter(user -> order.saveIfUnchanged(SHOWN, SHOWN.withStatus("of " + user)))
                .count();

        assertEquals(1, winners);
        assertEquals(1, order.find().orElseThrow().calls());
    }

    @SuppressWarnings("ArrayRecordComponent") // the test is about records with arrays
    record Logo(int id, byte[] pixels) {}

    @Test
    void conditionalSave_ofAnArrayThatWasChangedInPlace_comparesWhatWasStored() {
        ReplicatedRecord<Logo> logo = replica.record("logo", Logo.class);
        logo.create(new Logo(1, new byte[1]));
        Logo shown = logo.find().orElseThrow();
        shown.pixels()[0] = 1;
        assertTrue(logo.saveIfUnchanged(shown, shown));

        logo.update(_ -> new Logo(1, new byte[] {2}));
        shown.pixels()[0] = 3;

        assertFalse(logo.saveIfUnchanged(shown, shown));
        assertEquals(2, logo.find().orElseThrow().pixels()[0]);
    }

    record Slot(int id, int from, int to) {
        Slot {
            if (from > to) {
                throw new IllegalArgumentException("it ends before it starts");
            }
        }
    }

    record Day(String note, @MergeById("id") List<Slot> slots) {}

    private <R> void assertOlderFormIsRefused(ReplicatedRecord<R> record, R shown, R ofColleague, R edited) {
        record.create(shown);
        record.update(_ -> ofColleague);
        Map<String, Object> stored = record.document().toMap();

        String message = assertThrows(IllegalArgumentException.class, () -> record.save(shown, edited))
                .getMessage();
        assertFalse(record.saveIfUnchanged(shown, edited));
        replica.update(tx -> assertFalse(record.within(tx).saveIfUnchanged(shown, edited)));

        assertTrue(message.contains(record.name()) && message.contains("it ends before it starts"), message);
        assertEquals(stored, record.document().toMap());
        assertEquals(Optional.of(ofColleague), record.find());
        Replica peer = Replica.builder("peer").open();
        replica.deltasSince(peer.version()).forEach(peer::receive);
        assertEquals(Optional.of(ofColleague), record.within(peer).find());
    }

    @Test
    void olderForm_isRefusedIfAConstructorWouldRefuseBothChangesTogether() {
        assertOlderFormIsRefused(
                replica.record("slot", Slot.class), new Slot(1, 1, 9), new Slot(1, 6, 9), new Slot(1, 1, 3));
        assertOlderFormIsRefused(
                replica.record("day", Day.class),
                new Day("", List.of(new Slot(1, 1, 9))),
                new Day("", List.of(new Slot(1, 6, 9))),
                new Day("short", List.of(new Slot(1, 1, 3))));
    }

    record AnySlot(int id, int from, int to) {}

    @Test
    void save_changesAndRepairsARecordThatIsUnreadableAlready() {
        replica.document("slot").write(new AnySlot(1, 6, 3));
        ReplicatedRecord<Slot> slot = replica.record("slot", Slot.class);

        assertTrue(slot.save(new Slot(1, 1, 3), new Slot(1, 1, 4)));
        assertTrue(slot.save(new Slot(1, 1, 4), new Slot(1, 1, 7)));

        assertEquals(Optional.of(new Slot(1, 6, 7)), slot.find());
    }

    record Team(String name, Set<String> members) {
        Team {
            members = new HashSet<>(members);
        }
    }

    @Test
    void changeOfTheShownRecord_isRefusedByEachSave() {
        ReplicatedTable<Integer, Team> teams = replica.table("team", Integer.class, Team.class);
        ReplicatedRecord<Team> team = teams.at(1);
        team.create(new Team("red", Set.of("ann")));

        for (Team shown : List.of(
                team.find().orElseThrow(),
                Objects.requireNonNull(teams.snapshot().get(1)))) {
            shown.members().add("bob");
            Team edited = new Team("blue", shown.members());
            String message = assertThrows(IllegalArgumentException.class, () -> team.save(shown, edited))
                    .getMessage();
            assertTrue(message.contains("Team.members"), message);
            assertThrows(IllegalArgumentException.class, () -> team.saveIfUnchanged(shown, edited));
            assertThrows(IllegalArgumentException.class, () -> team.document().write(shown, edited));
        }

        assertEquals(Optional.of(new Team("red", Set.of("ann"))), team.find());
    }

    @Test
    void savedRecord_isTheShownOneOfTheNextSave() {
        ReplicatedRecord<Team> team = replica.record("team", Team.class);
        team.create(new Team("red", Set.of("ann")));
        Team form = team.find().orElseThrow();

        form.members().add("bob");
        team.save(team.find().orElseThrow(), form);
        team.save(form, new Team("blue", form.members()));

        assertEquals(Optional.of(new Team("blue", Set.of("ann", "bob"))), team.find());
    }
}
