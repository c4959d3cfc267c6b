// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.codec.Codec;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.error.CorruptDataException;
import org.junit.jupiter.api.Test;

class CursorTest {

    private static final String FACE = "\uD83D\uDE00";

    private final Text alice = text(new ReplicaId(-1, 3));
    private final Text bob = text(ReplicaId.of(2));

    private static Text text(ReplicaId replica) {
        return new Text(ReplicaContext.of(replica, new HybridClock(() -> Instant.EPOCH)));
    }

    private void exchange() {
        alice.join(bob.state());
        bob.join(alice.state());
        assertEquals(alice.value(), bob.value());
    }

    /** The text with a cursor in it. */
    private static String shown(Text text, Cursor cursor) {
        return new StringBuilder(text.value()).insert(text.indexOf(cursor), '|').toString();
    }

    @Test
    void cursor_staysAfterTheCharacterBeforeIt() {
        alice.append("Hello world");
        exchange();
        Cursor cursor = alice.cursor(5);

        bob.insert(0, "> ");
        bob.insert(7, ",");
        alice.delete(8, 11);
        exchange();

        assertEquals("> Hello|, wo", shown(alice, cursor));
        assertEquals("> Hello|, wo", shown(bob, cursor));
    }

    @Test
    void selection_coversWhatItCovered() {
        alice.append("a red door");
        exchange();
        Cursor start = alice.cursorBefore(2);
        Cursor end = alice.cursor(5);

        bob.insert(5, "dish");
        bob.insert(2, "big ");
        exchange();

        assertEquals("red", alice.substring(alice.indexOf(start), alice.indexOf(end)));
    }

    @Test
    void cursorsAtTheEnds_stayThere() {
        Cursor start = alice.cursor(0);
        Cursor end = alice.cursorBefore(0);

        bob.append("text");
        exchange();

        assertEquals("|text", shown(alice, start));
        assertEquals("text|", shown(alice, end));
    }

    @Test
    void cursorInRemovedText_standsWhereItWas_alsoAfterACompaction() {
        alice.append("one two three");
        exchange();
        Cursor cursor = alice.cursor(10);
        Cursor other = alice.cursorBefore(10);
        bob.delete(7, 13);
        bob.insert(0, "zero ");
        exchange();

        assertEquals("zero one two|", shown(alice, cursor));
        assertEquals("zero one two|", shown(alice, other));
        VersionVector seen = VersionVector.parse("ffffffffffffffff.3=1000,2=1000");
        alice.compact(seen);
        alice.compact(seen);

        assertEquals("zero one two|", shown(alice, cursor));
        bob.compact(seen);
        assertEquals("zero one t|wo", shown(bob, cursor), "where it was never used, only the index is left");
        alice.clear();
        assertEquals("|", shown(alice, cursor));
    }

    @Test
    void cursorWithOneNeighbourLeft_staysBesideIt() {
        alice.append("one two three");
        exchange();
        Cursor cursor = alice.cursor(8);
        bob.delete(4, 8);
        bob.insert(0, "zero ");
        exchange();
        VersionVector seen = VersionVector.parse("ffffffffffffffff.3=1000,2=1000");
        alice.compact(seen);
        alice.compact(seen);

        assertEquals("zero one |three", shown(alice, cursor));
    }

    @Test
    void cursorOfTextThatIsStillToCome_findsItsPlaceLater() {
        alice.append("abc");
        Cursor cursor = alice.cursor(2);
        assertEquals("|", shown(bob, cursor));
        bob.append(FACE);
        bob.append(FACE);
        assertEquals(FACE + "|" + FACE, shown(bob, cursor));
        assertEquals("|" + FACE + FACE, shown(bob, alice.cursor(1)), "not within a surrogate pair");

        exchange();

        assertEquals("ab|c", shown(bob, cursor).replace(FACE, ""));
    }

    @Test
    void cursorInACopy_standsAtTheSamePlaceInTheText() {
        alice.append("> one two" + FACE);

        assertEquals("> one| two" + FACE, shown(alice, alice.cursor("one two", 3)));
        assertEquals("> one two|" + FACE, shown(alice, alice.cursor("one two", 7)));
        assertEquals("|> one two" + FACE, shown(alice, alice.cursor("one two", 0)));
        assertEquals("> one| two" + FACE, shown(alice, alice.cursor("> one-1 two", 7)));
        assertEquals("> one two|" + FACE, shown(alice, alice.cursor("> one two" + FACE.charAt(0) + "x", 10)));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.cursor("one", 4));
    }

    @Test
    void placesThatAreNone_areRefused() {
        alice.append("a" + FACE);

        assertThrows(IllegalArgumentException.class, () -> alice.cursor(2));
        assertThrows(IllegalArgumentException.class, () -> alice.cursorBefore(2));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.cursor(4));
        assertThrows(IndexOutOfBoundsException.class, () -> alice.cursorBefore(-1));
    }

    @Test
    void cursor_isReadAsItWasWritten() {
        alice.append("abc");
        for (int index = 0; index <= 3; index++) {
            for (Cursor cursor : List.of(alice.cursor(index), alice.cursorBefore(index))) {
                assertEquals(cursor, Cursor.parse(cursor.toString()));
            }
        }
        assertEquals(
                "1<ffffffffffffffff.3:1,ffffffffffffffff.3:2", alice.cursor(1).toString());
        for (String other :
                List.of("", "1", "1<", "1<a", "1<a:0,", "1<,b:99999999999999999999", "9999999999<,", "1<,,")) {
            assertThrows(CorruptDataException.class, () -> Cursor.parse(other), other);
        }
    }

    /** Each character is there once, so that a cursor can be looked up by it. */
    @Property(tries = 200)
    void cursors_keepTheirPlacesInRandomHistories(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Text> replicas = List.of(text(ReplicaId.of(5)), text(ReplicaId.of(6)), text(ReplicaId.of(7)));
        List<Causal<SequenceStore>> deltas = new ArrayList<>();
        char next = 'A';
        Text first = replicas.get(0);
        first.append("" + next++ + next++);
        replicas.forEach(replica -> replica.join(first.state()));
        Cursor after = first.cursor(1);
        Cursor before = Cursor.parse(first.cursorBefore(1).toString());
        for (int step = 0; step < 40; step++) {
            Text editor = replicas.get(random.nextInt(3));
            int index = random.nextInt(editor.length() + 1);
            deltas.add(
                    index > 0 && random.nextInt(3) == 0 && editor.length() > 3
                            ? editor.delete(index - 1, index)
                            : editor.insert(index, "" + next++ + next++));
            if (random.nextInt(3) == 0) {
                replicas.get(random.nextInt(3)).join(deltas.get(random.nextInt(deltas.size())));
            }
            for (Text replica : replicas) {
                if (replica.value().indexOf('A') >= 0) {
                    assertEquals(replica.value().indexOf('A') + 1, replica.indexOf(after), "seed " + seed);
                }
                if (replica.value().indexOf('B') >= 0) {
                    assertEquals(replica.value().indexOf('B'), replica.indexOf(before), "seed " + seed);
                }
            }
        }
        replicas.forEach(replica -> deltas.forEach(replica::join));
        Codec codec = Codec.standard();
        Text restored = text(ReplicaId.of(9));
        restored.join(codec.decode(Text.type(), codec.encode(Text.type(), first.state())));
        for (Text replica : List.of(replicas.get(1), replicas.get(2), restored)) {
            assertEquals(first.indexOf(after), replica.indexOf(after), "seed " + seed);
            assertEquals(first.indexOf(before), replica.indexOf(before), "seed " + seed);
        }
    }
}
