// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import javax.swing.SwingUtilities;
import javax.swing.event.DocumentEvent;
import javax.swing.event.DocumentListener;
import javax.swing.text.BadLocationException;
import javax.swing.text.Document;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Text;

/** Keeps the document of a Swing editor and a text the same. To be made and used on the event thread. */
final class SwingText implements DocumentListener {

    private final ReplicatedText text;
    private final Document document;
    private String shown;
    private boolean taking;

    SwingText(ReplicatedText text, Document document) {
        this.text = text;
        this.document = document;
        shown = content();
        document.addDocumentListener(this);
        text.onChange(change -> SwingUtilities.invokeLater(this::take));
        take();
    }

    private String content() {
        try {
            return document.getText(0, document.getLength());
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Some systems type an emoji in two halves. */
    private static boolean isWhole(String typed) {
        return typed.codePoints().noneMatch(unit -> Character.getType(unit) == Character.SURROGATE);
    }

    /** Writes what the user has typed. */
    private void give() {
        String typed = content();
        if (!taking && isWhole(typed)) {
            text.edit(shown, typed);
            shown = typed;
        }
    }

    /** Shows what others have typed. Only what differs is replaced, so the caret keeps its place. */
    private void take() {
        String now = text.toString();
        if (!isWhole(content())) {
            return; // the other half comes at once, and this is called again
        }
        taking = true;
        try {
            for (TextChange.Splice splice : Text.difference(content(), now).splices()) {
                document.remove(splice.index(), splice.removed());
                document.insertString(splice.index(), splice.inserted(), null);
            }
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        } finally {
            taking = false;
        }
        shown = content(); // a field of one line shows a space for each line break
    }

    @Override
    public void insertUpdate(DocumentEvent event) {
        give();
    }

    @Override
    public void removeUpdate(DocumentEvent event) {
        give();
    }

    @Override
    public void changedUpdate(DocumentEvent event) {}
}
