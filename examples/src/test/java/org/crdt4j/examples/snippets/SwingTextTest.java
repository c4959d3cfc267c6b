// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;

import javax.swing.SwingUtilities;
import javax.swing.text.BadLocationException;
import javax.swing.text.Document;
import javax.swing.text.PlainDocument;
import javax.swing.text.Position;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Cursor;
import org.junit.jupiter.api.Test;

/** The binding to Swing in docs/guide/text.md. */
final class SwingTextTest {

    private static String contentOf(Document document) {
        try {
            return document.getText(0, document.getLength());
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        }
    }

    private final Replica one = Replica.builder("one").open();
    private final Replica other = Replica.builder("other").open();
    private final PlainDocument mine = new PlainDocument();
    private final PlainDocument theirs = new PlainDocument();

    @Test
    void whatIsTypedInOneEditor_isShownInTheOther() throws Exception {
        one.onPush(other::receive);
        other.onPush(one::receive);
        one.text("notes").append("red door");
        Position[] caret = new Position[1];
        SwingUtilities.invokeAndWait(() -> {
            new SwingText(one.text("notes"), mine);
            new SwingText(other.text("notes"), theirs);
        });
        SwingUtilities.invokeAndWait(() -> {
            try {
                caret[0] = theirs.createPosition(4);
                mine.insertString(0, "a ", null); // the other editor does not show it yet
                theirs.insertString(3, "dish", null);
                mine.remove(6, 1);
            } catch (BadLocationException e) {
                throw new IllegalStateException(e);
            }
        });
        SwingUtilities.invokeAndWait(() -> {});

        assertEquals("a reddish oor", contentOf(mine));
        assertEquals("a reddish oor", contentOf(theirs));
        assertEquals("a reddish ".length(), caret[0].getOffset());
    }

    @Test
    void editor_passesItsOffsets_whereAComparisonWouldGuessWrong() throws Exception {
        ReplicatedText notes = one.text("notes");
        notes.append("very good");
        Cursor word = notes.cursorBefore(0);
        SwingUtilities.invokeAndWait(() -> {
            new SwingText(notes, mine);
            one.text("notes").append("!"); // the editor does not show it yet
            insert(mine, 0, "very ");
        });
        SwingUtilities.invokeAndWait(() -> {});

        assertEquals("very very good!", contentOf(mine));
        assertEquals("very ".length(), notes.indexOf(word));
    }

    @Test
    void documentThatHasSomethingElse_showsTheText() throws Exception {
        one.text("notes").append("red door");
        SwingUtilities.invokeAndWait(() -> {
            insert(mine, 0, "Type here");
            new SwingText(one.text("notes"), mine);
        });

        assertEquals("red door", contentOf(mine));
        assertEquals("red door", one.text("notes").toString());
    }

    @Test
    void emojiTypedInTwoHalves_isWrittenAsAWhole() throws Exception {
        SwingUtilities.invokeAndWait(() -> {
            new SwingText(one.text("notes"), mine);
            insert(mine, 0, "ok ");
            insert(mine, 3, "\uD83D");
            assertEquals("ok ", one.text("notes").toString());
            insert(mine, mine.getLength(), "\uDE00");
        });

        assertEquals("ok \uD83D\uDE00", one.text("notes").toString());
    }

    @Test
    void fieldOfOneLine_leavesTheLineBreaksInTheText() throws Exception {
        mine.putProperty("filterNewlines", true); // as JTextField does
        one.text("notes").append("red\ndoor");
        SwingUtilities.invokeAndWait(() -> {
            new SwingText(one.text("notes"), mine);
            insert(mine, 8, "s");
        });
        SwingUtilities.invokeAndWait(() -> {});

        assertEquals("red doors", contentOf(mine));
        assertEquals("red\ndoors", one.text("notes").toString());
    }

    private static void insert(Document document, int offset, String typed) {
        try {
            document.insertString(offset, typed, null);
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        }
    }
}
