// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.math.BigInteger;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Subscription;
import org.junit.jupiter.api.Test;

final class YDocumentTest {

    private final YDocument document = new YDocument(1);

    private static void exchange(YDocument one, YDocument other) {
        one.apply(other.updateSince(one.stateVector()));
        other.apply(one.updateSince(other.stateVector()));
    }

    @Test
    void concurrentEdits_areAllKept() {
        YDocument other = new YDocument(2);
        document.text("notes").insert(0, "Dublin");
        exchange(document, other);
        document.text("notes").insert(0, "In ");
        other.text("notes").insert(6, ", Ireland");
        exchange(document, other);
        assertEquals("In Dublin, Ireland", document.text("notes").value());
        assertEquals("In Dublin, Ireland", other.text("notes").value());
        assertEquals(document.value(), other.value());
    }

    @Test
    void text_hasAttributesAndEmbeds() {
        YText text = document.text("notes");
        text.insert(0, "Hello Dublin");
        text.format(6, 6, Map.of("bold", true));
        text.insertEmbed(5, Map.of("image", "a.png"), Map.of());
        assertEquals(
                List.of(
                        new YText.Run("Hello", Map.of()),
                        new YText.Run(Map.of("image", "a.png"), Map.of()),
                        new YText.Run(" ", Map.of()),
                        new YText.Run("Dublin", Map.of("bold", true))),
                text.runs());
        assertEquals("Hello\ufffc Dublin", text.value());
        text.format(0, text.length(), java.util.Collections.singletonMap("bold", null));
        text.delete(5, 1);
        assertEquals(List.of(new YText.Run("Hello Dublin", Map.of())), text.runs());
    }

    @Test
    void arraysAndMaps_holdValuesAndSharedTypes() {
        YArray tasks = document.array("tasks");
        tasks.insertAll(0, Arrays.asList(1, null, 2.5, "x", true, List.of(1), Map.of("a", 1)));
        YMap task = tasks.insertMap(1);
        task.put("done", false);
        task.putText("title").insert(0, "Tidy up");
        task.put("large", BigInteger.TWO.pow(62));
        task.put("time", 1L << 45);
        assertEquals("Tidy up", ((YText) task.get("title")).value());
        assertEquals((double) (1L << 45), task.get("time"));
        assertEquals(
                Map.of("done", false, "title", "Tidy up", "large", BigInteger.TWO.pow(62), "time", (double) (1L << 45)),
                tasks.get(1) instanceof YMap map ? map.value() : null);
        assertNull(tasks.get(2));
        tasks.delete(1, 6);
        assertEquals(List.of(1, Map.of("a", 1)), tasks.value());
        assertTrue(task.isDeleted());
        assertThrows(IllegalStateException.class, () -> task.put("done", true));
        assertNull(document.map("meta").get("nothing"));
    }

    @Test
    void pages_areXml() {
        YXmlFragment page = document.xml("prosemirror");
        YXmlElement heading = page.insertElement(0, "heading");
        heading.setAttribute("level", 2);
        YText text = heading.insertText(0);
        text.insert(0, "Salt & pepper");
        text.format(0, 4, Map.of("strong", Map.of()));
        assertEquals("<heading level=\"2\"><strong>Salt</strong> &amp; pepper</heading>", page.value());
        assertEquals(List.of(heading), page.children());
        assertEquals(page.get(0), heading);
        assertEquals(2, heading.attribute("level"));
    }

    @Test
    void throwingEdits_changeNothing() {
        document.text("notes").insert(0, "Dublin");
        document.map("meta").put("a", 1);
        byte[] before = document.encode();
        List<YChange> changes = new ArrayList<>();
        document.onChange(changes::add);
        assertThrows(
                ArithmeticException.class,
                () -> document.update(() -> {
                    document.text("notes").insert(6, "!");
                    document.text("notes").delete(0, 3);
                    document.map("meta").put("a", 2);
                    document.map("meta").put("b", 3);
                    throw new ArithmeticException();
                }));
        assertArrayEquals(before, document.encode());
        assertEquals(Map.of("notes", "Dublin", "meta", Map.of("a", 1)), document.value());
        assertEquals(List.of(), changes);
    }

    @Test
    void randomEditsThatAreTakenBack_leaveNothing() {
        for (int seed = 1; seed <= Scale.of(200); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            YDocument edited = Described.open(new YDocument(1));
            edited.store.itemsInABlock = 4;
            for (int i = 0; i < 12; i++) {
                RandomEdits.make(edited, random);
                String before = Described.of(edited);
                byte[] vector = edited.stateVector();
                assertThrows(
                        ArithmeticException.class,
                        () -> edited.update(() -> {
                            RandomEdits.make(edited, random);
                            RandomEdits.make(edited, random);
                            throw new ArithmeticException();
                        }));
                assertEquals(before, Described.of(edited), "seed " + seed);
                assertArrayEquals(vector, edited.stateVector(), "seed " + seed);
                YDocument copy = Described.open(new YDocument(2));
                copy.apply(edited.encode());
                assertEquals(before, Described.of(copy), "seed " + seed);
            }
        }
    }

    @Test
    void changes_areReportedInOrder_alsoThoseOfListeners() {
        YDocument follower = new YDocument(2);
        document.onChange(change -> {
            if (document.text("notes").length() == 1) {
                document.text("notes").insert(1, "b");
            }
        });
        Subscription following = document.onChange(change -> follower.apply(change.update()));
        document.text("notes").insert(0, "a");
        following.close();
        assertEquals("ab", follower.text("notes").value());
        assertFalse(follower.isNews(document.encode()));
        document.text("notes").insert(0, "c");
        assertEquals("ab", follower.text("notes").value());
    }

    @Test
    void sharedTypes_areOfOneKind() {
        document.text("notes");
        assertThrows(IllegalArgumentException.class, () -> document.map("notes"));
    }

    @Test
    void halfACharacter_isRefused() {
        YText text = document.text("notes");
        text.insert(0, "a\ud83d\ude00b");
        assertThrows(IllegalArgumentException.class, () -> text.insert(2, "x"));
        assertThrows(IllegalArgumentException.class, () -> text.delete(0, 2));
        assertThrows(IllegalArgumentException.class, () -> text.format(2, 1, Map.of("bold", true)));
        assertEquals("a\ud83d\ude00b", text.value());
        assertThrows(IndexOutOfBoundsException.class, () -> text.insert(5, "x"));
    }

    @Test
    void valuesThatJavaScriptLacks_areRefused() {
        YMap map = document.map("meta");
        assertThrows(IllegalArgumentException.class, () -> map.put("a", new Object()));
        assertThrows(IllegalArgumentException.class, () -> map.put("a", Long.MAX_VALUE));
        assertThrows(IllegalArgumentException.class, () -> map.put("a", Map.of(1, 2)));
        assertThrows(
                IllegalArgumentException.class,
                () -> document.text("notes").insert(0, "x", Map.of("bold", BigInteger.ONE)));
        assertEquals(Map.of(), map.value());
    }

    @Test
    void forgedName_isLeft() {
        document.text("notes").insert(0, "a");
        YDocument forger = new YDocument(1);
        forger.text("notes").insert(0, "abc");
        document.apply(forger.encode());
        document.text("notes").insert(0, "x");
        forger.text("notes").insert(0, "y");
        exchange(document, forger);
        assertEquals(document.value(), forger.value());
    }
}
