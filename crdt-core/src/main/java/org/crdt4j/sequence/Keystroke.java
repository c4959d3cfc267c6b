// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

/** Tells whether an insert or a removal may be a keystroke. Only keystrokes join into one step of a {@link History}. */
enum Keystroke {

    /** Several characters at once, or elements of a list. */
    NONE,

    /** One character that is no whitespace. */
    LETTER,

    /** One character of whitespace. */
    SPACE;

    static Keystroke of(Object units) {
        if (!(units instanceof char[] text) || Character.charCount(Character.codePointAt(text, 0)) != text.length) {
            return NONE;
        }
        return Character.isWhitespace(text[0]) ? SPACE : LETTER;
    }

    /** Returns whether the next key belongs to the same word, which includes the whitespace after it. */
    boolean isContinuedBy(Keystroke next) {
        return this == LETTER ? next != NONE : this == SPACE && next == SPACE;
    }
}
