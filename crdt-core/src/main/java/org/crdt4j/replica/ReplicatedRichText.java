// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Map;
import org.crdt4j.crdt.Passage;
import org.crdt4j.crdt.RichTextChange;
import org.crdt4j.sequence.RichText;

/**
 * A handle of a text whose parts have marks, such as bold, links and comments, and that several people edit at once. Indexes count UTF-16 units.
 * Thread-safe. See {@link RichText}.
 */
public final class ReplicatedRichText extends EditHandle<RichText, List<Passage>, RichTextChange> {

    ReplicatedRichText(ReplicatedObject<RichText, ?, RichTextChange> object) {
        super(object);
    }

    /**
     * Inserts text.
     *
     * @param index before which unit, or the length for the end
     * @param text what to insert
     * @throws IndexOutOfBoundsException if there is no such place
     * @throws IllegalArgumentException if the place is within a surrogate pair, or the text has half of one
     */
    public void insert(int index, CharSequence text) {
        String inserted = text.toString();
        change(live -> live.insert(index, inserted));
    }

    /**
     * Adds text at the end.
     *
     * @param text what to add
     * @throws IllegalArgumentException if the text has half a surrogate pair
     */
    public void append(CharSequence text) {
        String added = text.toString();
        change(live -> live.append(added));
    }

    /**
     * Removes a part of the text.
     *
     * @param start where it begins
     * @param end where it ends
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public void delete(int start, int end) {
        change(live -> live.delete(start, end));
    }

    /**
     * Replaces a range. The new text gets the marks of the first replaced character; a link only if the last one has it too.
     *
     * @param start the index of the first unit
     * @param end the index after the last unit
     * @param text the replacement
     * @throws IndexOutOfBoundsException if the range is invalid
     * @throws IllegalArgumentException if one end is within a surrogate pair, or if the text contains half of one
     */
    public void replace(int start, int end, CharSequence text) {
        String inserted = text.toString();
        change(live -> live.replace(start, end, inserted));
    }

    /**
     * Applies the changes that were made in a copy of the plain text, as {@link ReplicatedText#edit} does. Unchanged text keeps its marks.
     *
     * @param before the original copy
     * @param after the changed copy
     * @throws IllegalArgumentException if the text contains half a surrogate pair
     */
    public void edit(String before, String after) {
        change(live -> live.edit(before, after));
    }

    /**
     * Marks a part of the text, and what is typed right after it, as is usual for bold.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the mark is about
     * @param value what it says
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair, or if the codec does not know the class of the value
     */
    public void mark(int start, int end, String name, Object value) {
        change(live -> live.mark(start, end, name, value));
    }

    /**
     * Marks a part of the text, and not what is typed right after it, as is usual for links and comments.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the mark is about; comments that may overlap need a name each
     * @param value what it says
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair, or if the codec does not know the class of the value
     */
    public void markExactly(int start, int end, String name, Object value) {
        change(live -> live.markExactly(start, end, name, value));
    }

    /**
     * Takes the marks of a name away from a part of the text, and from what is typed right after it.
     *
     * @param start where it begins
     * @param end where it ends
     * @param name what the marks are about
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public void unmark(int start, int end, String name) {
        change(live -> live.unmark(start, end, name));
    }

    /**
     * The text in parts that have the same marks.
     *
     * @return the parts now
     */
    public List<Passage> passages() {
        return current();
    }

    /**
     * The marks of a character.
     *
     * @param index where, from 0
     * @return the values by their names
     * @throws IndexOutOfBoundsException if there is none
     */
    public Map<String, Object> marksAt(int index) {
        return object().ask(live -> live.marksAt(index));
    }

    /**
     * The length.
     *
     * @return how many UTF-16 units there are now
     */
    public int length() {
        return object().ask(RichText::length);
    }

    /** The text now, without its marks. */
    @Override
    public String toString() {
        return object().ask(RichText::text);
    }
}
