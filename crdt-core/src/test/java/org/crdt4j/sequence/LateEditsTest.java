// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.Passage;
import org.crdt4j.hooks.Stability;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedRichText;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What an office and a ship see when the office compacts after many more deletions than a text keeps in any case. */
class LateEditsTest {

    private final InMemoryStorage disk = new InMemoryStorage();
    private final Replica office =
            Replica.builder("office").parts().id(ReplicaId.of(1)).open();
    private Replica ship = openShip();
    private final ReplicatedRichText inOffice = office.richText("log");
    private final ReplicatedRichText onShip = ship.richText("log");

    private Replica openShip() {
        return Replica.builder("ship").parts().id(ReplicaId.of(2)).storage(disk).open();
    }

    private void exchange() {
        for (int round = 0; round < 3; round++) {
            office.receiveAll(ship.deltasSince(office.version()));
            ship.receiveAll(office.deltasSince(ship.version()));
        }
        assertEquals(inOffice.passages(), ship.richText("log").passages());
    }

    /* without a history, for which the office would keep tombstones */
    private void delete(Replica replica, int from, int to) {
        replica.object("log", RichText.type()).update(text -> text.delete(from, to));
    }

    private void churnAndCompact() {
        for (int round = 0; round < 300; round++) {
            inOffice.insert(1, "-");
            delete(office, 1, 2);
            if (round % 50 == 49) {
                office.parts().compact(Stability.of(office.version(), office.version(), id -> false));
                office.digest();
            }
        }
    }

    @Test
    void textTypedBesideDroppedText_isPutBack_withItsMarksCursorsAndUndo() {
        inOffice.append("Hello big world");
        exchange();
        onShip.append(", at sea");
        onShip.markExactly(20, 23, "link", "map");
        Cursor cursor = onShip.cursor(19);
        delete(office, 9, 15);
        churnAndCompact();
        List<Boolean> areLocal = new ArrayList<>();
        onShip.onChange(change -> areLocal.add(change.local()));

        exchange();

        assertEquals(
                List.of(new Passage("Hello big, at ", Map.of()), new Passage("sea", Map.of("link", "map"))),
                inOffice.passages());
        assertFalse(areLocal.contains(true), "an editor has to show the move");
        assertEquals(13, onShip.indexOf(cursor));
        onShip.undo();
        onShip.undo();
        assertEquals("Hello big", onShip.toString());
    }

    @Test
    void oneComparison_isEnoughToPutTextBack() {
        inOffice.append("Hello big world");
        exchange();
        onShip.append(", at sea");
        delete(office, 9, 15);
        churnAndCompact();

        Deque<byte[]> messages = new ArrayDeque<>(List.of(ship.digest()));
        while (!messages.isEmpty()) {
            List<byte[]> replies = new ArrayList<>();
            office.receive(messages.remove()).replies().forEachRemaining(replies::add);
            replies.forEach(reply -> ship.receive(reply).replies().forEachRemaining(messages::add));
        }

        assertEquals("Hello big, at sea", inOffice.toString());
        assertEquals("Hello big, at sea", onShip.toString());
    }

    @Test
    void textThatWasPutBack_isThereOnceAfterARestart() {
        inOffice.append("Hello big world");
        exchange();
        onShip.append(", at sea");
        delete(office, 9, 15);
        churnAndCompact();
        exchange();

        ship.close();
        ship = openShip();
        exchange();

        assertEquals("Hello big, at sea", inOffice.toString());
    }

    @Test
    void textThatIsDeletedWhileItIsPutBack_staysDeleted() {
        inOffice.append("Hello big world");
        exchange();
        onShip.append(", at sea");
        delete(office, 9, 15);
        churnAndCompact();
        office.receiveAll(ship.deltasSince(office.version()));
        ship.receiveAll(office.deltasSince(ship.version()));
        office.onPush(ship::receive);

        int at = inOffice.toString().indexOf(" sea");
        inOffice.delete(at, at + 4);
        exchange();

        assertEquals("Hello big, at", inOffice.toString());
    }

    @Test
    void operationBasedText_typedBesideRecentlyDeletedText_staysInPlace() {
        var here = office.operations("note", OpText.type());
        var there = ship.operations("note", OpText.type());
        here.update(text -> text.insert(0, "Hello big world"));
        exchange();
        there.update(text -> text.insert(15, ", at sea"));
        here.update(text -> text.delete(9, 15));
        assertTrue(office.compact(List.of(office.version())));
        assertTrue(office.compact(List.of(office.version())));

        exchange();

        assertEquals("Hello big, at sea", here.read(OpText::value));
        assertEquals("Hello big, at sea", there.read(OpText::value));
    }

    @Test
    void operationBasedText_dropsManyTombstones() {
        var note = office.operations("note", OpText.type());
        note.update(text -> text.insert(0, "ab"));
        for (int round = 0; round < 8 * Tombstones.RECENT; round++) {
            note.update(text -> text.insert(1, "-"));
            note.update(text -> text.insert(1, "+"));
            note.update(text -> text.delete(1, 3));
        }
        long before = office.explain("note").orElseThrow().bytes();

        assertTrue(office.compact(List.of(office.version())));

        long after = office.explain("note").orElseThrow().bytes();
        assertTrue(after < before / 2, after + " of " + before + " bytes");
    }

    @Test
    void markThatEndsAtDroppedText_reachesEverybody() {
        inOffice.append("Head. Tail. Draft");
        exchange();
        onShip.mark(6, 11, "bold", true);
        delete(office, 11, 17);
        churnAndCompact();

        exchange();

        assertEquals(
                List.of(new Passage("Head. ", Map.of()), new Passage("Tail.", Map.of("bold", true))),
                inOffice.passages());
    }

    @Test
    void importedText_getsItsPlaceAndItsMarks_withoutItsAuthor(@TempDir Path directory) {
        inOffice.append("Hello big world");
        exchange();
        onShip.append(", at sea");
        onShip.markExactly(20, 23, "link", "map");
        ship.exportTo(directory.resolve("ship"));
        delete(office, 9, 15);
        churnAndCompact();

        office.importFrom(directory.resolve("ship"));

        assertEquals(
                List.of(new Passage("Hello big, at ", Map.of()), new Passage("sea", Map.of("link", "map"))),
                inOffice.passages());
    }

    @Test
    void importedMark_thatEndsAtDroppedText_isShownWithoutItsAuthor(@TempDir Path directory) {
        inOffice.append("Head. Tail. Draft");
        exchange();
        onShip.mark(6, 11, "bold", true);
        ship.exportTo(directory.resolve("ship"));
        delete(office, 11, 17);
        churnAndCompact();

        office.importFrom(directory.resolve("ship"));

        assertEquals(
                List.of(new Passage("Head. ", Map.of()), new Passage("Tail.", Map.of("bold", true))),
                inOffice.passages());
    }

    @Test
    void cursorInDeletedText_keepsItsPlace() {
        inOffice.append("one two three");
        Cursor cursor = Cursor.parse(inOffice.cursor(10).toString());
        delete(office, 7, 13);
        churnAndCompact();

        inOffice.insert(0, "zero ");

        assertEquals(12, inOffice.indexOf(cursor));
    }

    @Test
    void removedComments_leaveNothing_andAnUndoStillRestoresTheLast() {
        inOffice.append("Hello");
        exchange();
        for (int number = 0; number < 50; number++) {
            onShip.markExactly(0, 5, "comment-" + number, number);
            onShip.unmark(0, 5, "comment-" + number);
        }
        exchange();

        assertTrue(office.compact(List.of(ship.version())));
        exchange();

        int marks = ship.object("log", RichText.type())
                .read(text -> text.state().store().marks().size());
        assertEquals(1, marks, "the notice of the removal");
        assertTrue(onShip.undo());
        assertEquals(List.of(new Passage("Hello", Map.of("comment-49", 49))), onShip.passages());
    }
}
