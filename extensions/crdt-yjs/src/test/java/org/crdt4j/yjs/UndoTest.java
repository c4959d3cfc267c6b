// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;

final class UndoTest {

    private final YDocument document = new YDocument(1);

    @Test
    void undo_leavesWhatOthersHaveDone() {
        YDocument other = new YDocument(2);
        document.text("notes").insert(0, "Hello Dublin");
        document.rememberEdits(10);
        document.text("notes").delete(0, 6);
        document.text("notes").format(0, 6, Map.of("bold", true));
        other.apply(document.encode());
        other.text("notes").insert(6, "!");
        document.apply(other.encode());
        assertTrue(document.undo());
        assertEquals(
                List.of(new YText.Run("Dublin!", Map.of())),
                document.text("notes").runs());
        assertTrue(document.undo());
        assertEquals("Hello Dublin!", document.text("notes").value());
        assertFalse(document.undo());
        assertTrue(document.redo());
        assertEquals("Dublin!", document.text("notes").value());
        document.text("notes").insert(0, "> ");
        assertFalse(document.redo());
    }

    @Test
    void valueThatOthersHaveSet_stays() {
        YMap meta = document.map("meta");
        meta.put("a", 1);
        document.rememberEdits(10);
        meta.put("a", 2);
        assertTrue(document.undo());
        assertEquals(1, meta.get("a"));
        assertTrue(document.redo());
        assertEquals(2, meta.get("a"));
        YDocument other = new YDocument(2);
        other.apply(document.encode());
        other.map("meta").put("a", 3);
        document.apply(other.encode());
        document.undo();
        assertEquals(3, meta.get("a"));
    }

    @Test
    void sharedTypeThatOthersHaveWrittenInto_stays() {
        document.rememberEdits(10);
        document.update(() -> {
            document.map("cards").putMap("used").putText("title").insert(0, "new");
            document.map("cards").putMap("unused").putText("title").insert(0, "new");
        });
        YDocument other = new YDocument(2);
        other.apply(document.encode());
        titleOfUsed(other).insert(3, " door");
        document.apply(other.encode());

        assertTrue(document.undo());
        assertEquals(" door", titleOfUsed(document).value());
        assertNull(document.map("cards").get("unused"));
        assertTrue(document.redo());
        assertEquals("new door", titleOfUsed(document).value());
        assertNotNull(document.map("cards").get("unused"));
    }

    private static YText titleOfUsed(YDocument document) {
        YMap card = (YMap) Objects.requireNonNull(document.map("cards").get("used"));
        return (YText) Objects.requireNonNull(card.get("title"));
    }

    @Test
    void editsInAReplica_canBeUndone() {
        try (Replica replica = Replica.builder("dublin").open()) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page").rememberingEdits(10);
            page.update(edited -> edited.text("notes").insert(0, "Hello"));
            page.update(edited -> edited.text("notes").delete(1, 4));
            page.update(YDocument::undo);
            assertEquals("Hello", page.read(read -> read.text("notes").value()));
        }
    }

    @Test
    void undoingThatFails_canBeRepeated() {
        document.rememberEdits(10);
        document.text("notes").insert(0, "Hello");
        assertThrows(
                ArithmeticException.class,
                () -> document.update(() -> {
                    assertTrue(document.undo());
                    throw new ArithmeticException();
                }));
        assertEquals("Hello", document.text("notes").value());
        assertTrue(document.undo());
        assertEquals("", document.text("notes").value());
    }

    @Test
    void randomEdits_areUndoneAndRedone() {
        for (int seed = 1; seed <= Scale.of(100); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            YDocument edited = Described.open(new YDocument(1));
            edited.store.itemsInABlock = 4;
            RandomEdits.make(edited, random);
            edited.rememberEdits(100);
            List<String> states = new ArrayList<>(List.of(Described.of(edited)));
            for (int i = 0; i < 15; i++) {
                byte[] before = edited.encode();
                RandomEdits.make(edited, random);
                if (!java.util.Arrays.equals(before, edited.encode())) {
                    states.add(Described.of(edited));
                }
            }
            int at = states.size() - 1;
            for (int i = 0; i < 60; i++) {
                boolean isUndo = i < 5 || random.nextInt(5) < (i < 30 ? 3 : 2);
                boolean isDone = isUndo ? edited.undo() : edited.redo();
                String message = "seed " + seed + ", step " + i;
                String now = Described.of(edited);
                /* States between edits that cancel each other out are equal. */
                int to = at;
                while (isDone
                        && to >= 0
                        && to < states.size()
                        && (to == at || !states.get(to).equals(now))) {
                    to += isUndo ? -1 : 1;
                }
                at = Math.min(Math.max(to, 0), states.size() - 1);
                assertEquals(states.get(at), now, message);
            }
            for (int i = 0; i < 100; i++) {
                edited.undo();
            }
            assertEquals(states.get(0), Described.of(edited), "seed " + seed);
            YDocument copy = Described.open(new YDocument(2));
            copy.apply(edited.encode());
            assertEquals(Described.of(edited), Described.of(copy));
        }
    }
}
