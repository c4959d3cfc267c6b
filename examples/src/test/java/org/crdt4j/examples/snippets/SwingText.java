// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import javax.swing.SwingUtilities;
import javax.swing.text.AbstractDocument;
import javax.swing.text.AttributeSet;
import javax.swing.text.BadLocationException;
import javax.swing.text.DocumentFilter;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.replica.ReplicatedText;
import org.crdt4j.sequence.Text;

/** Keeps the document of a Swing editor and a text the same. To be made and used on the event thread. */
final class SwingText extends DocumentFilter {

    private final ReplicatedText text;
    private final AbstractDocument document;

    /* Some systems type an emoji in two halves. The first one waits here. */
    private String firstHalf = "";
    private boolean isShowing;

    SwingText(ReplicatedText text, AbstractDocument document) {
        this.text = text;
        this.document = document;
        document.setDocumentFilter(this);
        text.onChange(change -> SwingUtilities.invokeLater(this::show));
        show();
    }

    @Override
    public void insertString(FilterBypass editor, int offset, String typed, AttributeSet style)
            throws BadLocationException {
        replace(editor, offset, 0, typed, style);
    }

    @Override
    public void remove(FilterBypass editor, int offset, int length) throws BadLocationException {
        replace(editor, offset, length, "", null);
    }

    /** Writes what the user types. The offsets refer to what the editor shows, which may lack the latest changes of others. */
    @Override
    public void replace(FilterBypass editor, int offset, int length, String typed, AttributeSet style)
            throws BadLocationException {
        String inserted = typed == null ? "" : typed;
        if (!isShowing) {
            inserted = firstHalf + inserted;
            firstHalf = inserted.length() == 1 && Character.isHighSurrogate(inserted.charAt(0)) ? inserted : "";
            if (!firstHalf.isEmpty()) {
                return;
            }
            text.replace(document.getText(0, document.getLength()), offset, offset + length, inserted);
        }
        editor.replace(offset, length, asShown(inserted), style);
    }

    /** Shows what others have typed. Only what differs is replaced, so the caret keeps its place. */
    private void show() {
        isShowing = true;
        try {
            String shown = document.getText(0, document.getLength());
            for (TextChange.Splice splice :
                    Text.difference(shown, asShown(text.toString())).splices()) {
                document.replace(splice.index(), splice.removed(), splice.inserted(), null);
            }
        } catch (BadLocationException e) {
            throw new IllegalStateException(e);
        } finally {
            isShowing = false;
        }
    }

    /** A field of one line shows a space for each line break. */
    private String asShown(String part) {
        return Boolean.TRUE.equals(document.getProperty("filterNewlines")) ? part.replace('\n', ' ') : part;
    }
}
