// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** A part that its constructor refuses is left out, and the rest of the document can be read and written. */
final class HiddenPartsTest extends TwoWriters {

    @MergeAs(Kind.DOCUMENT)
    record Stay(String guest, int from, int to) {
        Stay {
            if (guest == null || from > to) {
                throw new IllegalArgumentException("no valid stay");
            }
        }
    }

    record Hotel(
            String name,
            @MergeByKey Map<String, Stay> rooms,
            Optional<Stay> suite,
            @MergeById("guest") List<Stay> waiting) {

        static Hotel of(String name, Stay stay) {
            return new Hotel(name, Map.of("1", stay, "2", OTHER), Optional.of(stay), List.of(stay, OTHER));
        }

        static Hotel without(String name) {
            return new Hotel(name, Map.of("2", OTHER), Optional.empty(), List.of(OTHER));
        }
    }

    private static final Stay OTHER = new Stay("Bob", 1, 2);
    private static final FieldPath ROOM = FieldPath.of(Kind.DOCUMENT, "rooms", "1");
    private static final FieldPath SUITE = FieldPath.of(Kind.DOCUMENT, "suite");
    private static final FieldPath WAITING = FieldPath.of(Kind.DOCUMENT, "waiting", "Ann");

    private void mergeToAnInvalidStay() {
        bothHave(Hotel.of("Inn", new Stay("Ann", 1, 9)));
        ann.write(Hotel.of("Inn", new Stay("Ann", 6, 9)));
        bob.write(Hotel.of("Inn", new Stay("Ann", 1, 4)));
        exchange();
    }

    @Test
    void remainderOfARemoval_isHidden_andANewRecordTakesItsPlace() {
        bothHave(Hotel.of("Inn", new Stay("Ann", 1, 9)));
        ann.write(Hotel.without("Inn"));
        bob.write(Hotel.of("Inn", new Stay("Ann", 1, 5)));
        assertAgreeOn(Hotel.without("Inn"));
        assertEquals(Set.of(ROOM, SUITE), ann.hiddenParts(Hotel.class).keySet());
        assertTrue(ann.hiddenParts(Hotel.class).toString().contains("has removed this"));

        ann.write(Hotel.of("Inn", new Stay("Eve", 0, 0)));
        assertAgreeOn(Hotel.of("Inn", new Stay("Eve", 0, 0)));
        assertEquals(Map.of(), bob.hiddenParts(Hotel.class));
    }

    @Test
    void remainderOfAnEditByPath_isHidden_andANewRecordTakesItsPlace() {
        bothHave(Hotel.of("Inn", new Stay("Ann", 1, 9)));
        ann.write(Hotel.without("Inn"));
        bob.update(it -> List.of(ROOM, SUITE, WAITING)
                .forEach(path ->
                        it.at(path.names().toArray(String[]::new)).at("to").assign(5)));
        assertAgreeOn(Hotel.without("Inn"));

        Hotel later = Hotel.of("Inn", new Stay("Ann", 0, 0));
        ann.write(later);
        assertAgreeOn(later);
    }

    @Test
    void instanceThatLacksMostComponents_isKeptIfTheyPrecedeItsOwn() {
        record End(int to) {}
        record Ends(Optional<End> suite) {}
        ann.write(new Ends(Optional.of(new End(5))));

        assertThrows(
                IllegalStateException.class,
                () -> ann.updateOrCreate(Hotel.class, it -> Hotel.of("Inn", new Stay("Ann", 1, 9))));
        assertEquals(new Ends(Optional.of(new End(5))), ann.read(Ends.class));
    }

    @Test
    void remainderOfSeveralEdits_isHidden_andANewRecordTakesItsPlace() {
        @MergeAs(Kind.DOCUMENT)
        record Address(String street, String city, String country) {
            Address {
                Objects.requireNonNull(street);
                Objects.requireNonNull(city);
                Objects.requireNonNull(country);
            }
        }
        @MergeAs(Kind.DOCUMENT)
        record Person(Optional<Address> home) {}
        bothHave(new Person(Optional.of(new Address("Quay", "Cork", "IE"))));
        ann.write(new Person(Optional.empty()));
        bob.write(new Person(Optional.of(new Address("Mall", "Cork", "IE"))));
        bob.write(new Person(Optional.of(new Address("Mall", "Bray", "IE"))));
        assertAgreeOn(new Person(Optional.empty()));

        Person moved = new Person(Optional.of(new Address("Sol", "Vigo", "ES")));
        ann.write(moved);
        assertAgreeOn(moved);
    }

    @Test
    void instanceThatLacksANewComponent_isCompletedByAWriteThatKeepsItsValues() {
        EarlierStay stay = new EarlierStay(1, 9);
        ann.write(new EarlierHotel(Map.of("1", stay), Optional.of(stay)));
        ann.write(Hotel.of("Inn", new Stay("Ann", 1, 9)));

        assertAgreeOn(Hotel.of("Inn", new Stay("Ann", 1, 9)));
    }

    @Test
    void instanceThatLacksMostComponents_isKeptIfTheyFollowItsOwn() {
        record Name(String name) {}
        record Names(Optional<Name> owner) {}
        @MergeAs(Kind.DOCUMENT)
        record Person(String name, String mail, String phone) {
            Person {
                Objects.requireNonNull(mail);
            }
        }
        record People(Optional<Person> owner) {}
        ann.write(new Names(Optional.of(new Name("Ann"))));

        assertThrows(
                IllegalStateException.class,
                () -> ann.updateOrCreate(
                        People.class, it -> new People(Optional.of(new Person("Bob", "b@example.org", "112")))));
    }

    @Test
    void editOfAnOlderCopy_leavesARemainderToo() {
        Hotel copy = Hotel.of("Inn", new Stay("Ann", 1, 9));
        ann.write(copy);
        ann.write(Hotel.without("Inn"));
        ann.write(copy, Hotel.of("Inn", new Stay("Ann", 1, 5)));
        assertAgreeOn(Hotel.without("Inn"));

        ann.write(copy);
        assertAgreeOn(copy);
    }

    @Test
    void refusedMerge_isHidden_andKeptByAWriteOfTheRest() {
        mergeToAnInvalidStay();
        assertAgreeOn(Hotel.without("Inn"));
        assertEquals(Set.of(ROOM, SUITE, WAITING), ann.hiddenParts(Hotel.class).keySet());
        assertTrue(ann.hiddenParts(Hotel.class).values().stream().allMatch(why -> why.contains("no valid stay")));

        ann.write(new Hotel("Lodge", Map.of(), Optional.empty(), List.of()));
        ann.update(it -> List.of(ROOM, SUITE, WAITING)
                .forEach(path ->
                        it.at(path.names().toArray(String[]::new)).at("to").assign(7)));

        Stay repaired = new Stay("Ann", 6, 7);
        assertAgreeOn(new Hotel("Lodge", Map.of("1", repaired), Optional.of(repaired), List.of(repaired)));
    }

    @Test
    void refusedMerge_isReplacedByARecordThatIsWrittenInItsPlace() {
        mergeToAnInvalidStay();
        ann.write(Hotel.of("Inn", new Stay("Ann", 0, 3)));

        assertAgreeOn(Hotel.of("Inn", new Stay("Ann", 0, 3)));
    }

    @Test
    void readerOfAComponent_noticesTheRemovalOfAHiddenPart() {
        mergeToAnInvalidStay();
        Function<Document, ?> rooms = Policy.of(Hotel.class).readerOf("rooms");
        Object before = ann.read(rooms);
        assertEquals(before, bob.read(rooms));

        ann.update(it -> it.at("rooms", "1").remove());
        assertNotEquals(before, ann.read(rooms));
    }

    @MergeAs(Kind.DOCUMENT)
    record Dish(@Nullable String name, int price) {}

    record Menu(@MergeByKey Map<String, Dish> dishes, Optional<Dish> special) {
        static Menu of(Dish dish) {
            return new Menu(Map.of("a", dish), Optional.of(dish));
        }
    }

    @Test
    void remainderThatItsConstructorAccepts_isHidden_andAVersionWithFewerComponentsReplacesIt() {
        bothHave(Menu.of(new Dish("Soup", 5)));
        ann.write(new Menu(Map.of(), Optional.empty()));
        bob.write(Menu.of(new Dish("Stew", 5)));
        assertAgreeOn(new Menu(Map.of(), Optional.empty()));

        ann.write(EarlierMenu.of("Pie"));
        assertAgreeOn(Menu.of(new Dish("Pie", 0)));
    }

    record EarlierDish(String name) {}

    record EarlierMenu(@MergeByKey Map<String, EarlierDish> dishes, Optional<EarlierDish> special) {
        static EarlierMenu of(String name) {
            return new EarlierMenu(Map.of("a", new EarlierDish(name)), Optional.of(new EarlierDish(name)));
        }
    }

    /* Releases up to 0.4.0 write the same fields for a price of zero. */
    @Test
    void recordThatIsAddedAgainWithoutAField_isShownBesideAnEdit() {
        bothHave(Menu.of(new Dish("Soup", 5)));
        ann.write(new EarlierMenu(Map.of(), Optional.empty()));
        ann.write(EarlierMenu.of("Stew"));
        bob.write(Menu.of(new Dish("Stew", 5)));

        assertAgreeOn(Menu.of(new Dish("Stew", 0)));
    }

    @Test
    void jsonThatLeavesOutAFieldBesideAnEdit_hidesNothing() {
        bothHave(Menu.of(new Dish("Soup", 5)));
        Map<String, String> soup = Map.of("name", "Soup");
        ann.write(Map.of("dishes", Map.of("a", soup), "special", soup));
        bob.write(Menu.of(new Dish("Stew", 5)));

        assertAgreeOn(Menu.of(new Dish("Stew", 0)));
    }

    @Test
    void nullBesideAnEdit_hidesNothing() {
        bothHave(Menu.of(new Dish("Soup", 5)));
        ann.write(Menu.of(new Dish(null, 5)));
        bob.write(Menu.of(new Dish("Soup", 6)));

        assertAgreeOn(Menu.of(new Dish(null, 6)));
    }

    record Booking(Stay stay, @Nullable String note) {}

    @Test
    void documentThatIsDeletedBesideAnEdit_isNotFound() {
        bothHave(new Booking(OTHER, "late"));
        ann.delete();
        bob.write(new Booking(OTHER, "early"));
        exchange();

        assertEquals(Optional.empty(), ann.find(Booking.class));
    }

    @Test
    void editThatOnlyClearsAField_leavesNothingBesideADeletion() {
        bothHave(new Booking(OTHER, "late"));
        ann.delete();
        bob.write(new Booking(OTHER, null));
        exchange();

        assertEquals(Map.of(), ann.toMap());
    }

    enum Board {
        BREAKFAST
    }

    enum LaterBoard {
        BREAKFAST,
        FULL
    }

    record Guest(int id, Board board) {
        Guest {
            Objects.requireNonNull(board);
        }
    }

    record Guests(@MergeById("id") List<Guest> all) {}

    record LaterGuest(int id, LaterBoard board) {}

    record LaterGuests(@MergeById("id") List<LaterGuest> all) {}

    @Test
    void itemWithANewerConstant_isHidden_andKeepsItsPlace() {
        LaterGuest newer = new LaterGuest(2, LaterBoard.FULL);
        bothHave(new LaterGuests(List.of(new LaterGuest(1, LaterBoard.BREAKFAST), newer)));
        assertEquals(new Guests(List.of(new Guest(1, Board.BREAKFAST))), bob.read(Guests.class));
        assertTrue(bob.hiddenParts(Guests.class).toString().contains("does not have the constant"));

        assertThrows(IllegalStateException.class, () -> bob.write(new Guests(List.of(new Guest(2, Board.BREAKFAST)))));
        bob.write(new Guests(List.of()));

        assertAgreeOn(new LaterGuests(List.of(newer)));
    }

    @MergeAs(Kind.DOCUMENT)
    record EarlierStay(int from, int to) {}

    record EarlierHotel(@MergeByKey Map<String, EarlierStay> rooms, Optional<EarlierStay> suite) {}

    @Test
    void instanceThatLacksANewComponent_isNeitherAbsentNorOverwritten() {
        EarlierStay stay = new EarlierStay(1, 2);
        ann.write(new EarlierHotel(Map.of("1", stay), Optional.of(stay)));
        dublin.document("stay").write(stay);
        VersionVector written = dublin.version();
        Stay later = new Stay("Bob", 3, 4);

        assertThrows(IllegalStateException.class, () -> dublin.document("stay").find(Stay.class));
        assertEquals(Set.of(ROOM, SUITE), ann.hiddenParts(Hotel.class).keySet());
        assertThrows(
                IllegalStateException.class,
                () -> ann.updateOrCreate(
                        Hotel.class, it -> new Hotel("Inn", Map.of("1", later), Optional.empty(), List.of())));
        assertThrows(
                IllegalStateException.class,
                () -> ann.updateOrCreate(Hotel.class, it -> new Hotel("Inn", Map.of(), Optional.of(later), List.of())));
        assertEquals(written, dublin.version());
    }

    @Test
    void instanceThatLacksANewComponent_isReplacedWithTheWholeDocument() {
        EarlierStay stay = new EarlierStay(1, 2);
        ann.write(new EarlierHotel(Map.of("1", stay), Optional.of(stay)));

        ann.write(Hotel.of("Inn", new Stay("Eve", 3, 4)));

        assertAgreeOn(Hotel.of("Inn", new Stay("Eve", 3, 4)));
    }

    @Test
    void refusedItemThatIsReplacedBesideItsRemoval_isRemoved() {
        mergeToAnInvalidStay();
        ann.write(Hotel.of("Inn", new Stay("Ann", 2, 4)));
        bob.update(it -> it.at("waiting").records(Stay.class, "guest").remove("Ann"));
        exchange();

        assertEquals(List.of(OTHER), ann.read(Hotel.class).waiting());
        assertEquals(Map.of(), ann.hiddenParts(Hotel.class));
    }

    /* Release 0.5.0 wrote these fields when it replaced a refused item. */
    @Test
    void itemThatHasLostOnlyItsId_isRemoved_andCanBeAddedAgain() {
        Hotel hotel = Hotel.of("Inn", new Stay("Ann", 1, 9));
        bothHave(hotel);
        ann.update(it -> it.at("waiting", "Ann", "@id").assignMultiValue("guest"));
        bob.write(Hotel.without("Inn"));
        assertAgreeOn(Hotel.without("Inn"));

        ann.updateOrCreate(Hotel.class, it -> hotel);

        assertAgreeOn(hotel);
    }
}
