// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;
import java.util.Objects;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.CausalType;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.TextChange;

/**
 * A text that several replicas edit at once (sequence CRDT, replicated string).
 *
 * <p>An inserted character stays between the two beside which it was typed, whatever others do meanwhile. Concurrent inserts at one place are both
 * there, one after the other: neither words nor paragraphs are mixed, also where they were typed backwards. A removal takes away the characters
 * that its author saw; what is typed between them concurrently stays. A {@link #removeAll removal of the whole text} also leaves what is typed
 * concurrently, at the beginning.
 *
 * <p>Indexes count UTF-16 units, as those of {@link String} do. No surrogate pair is ever torn: an index within one, and text with half a pair, are
 * refused.
 *
 * <p>Deltas may come in any order, late, twice and with gaps: a character waits for the one on which it hangs. An insert or a removal takes O(1)
 * beside the last one, else O(size / 1,000); joining a whole state O(n log n), for n stretches that were typed or removed in one go. Of a removed
 * character its name stays until a {@linkplain #compact compaction} finds it unused. Not thread-safe.
 *
 * <p>Weidner, Kleppmann, "The Art of the Fugue: Minimizing Interleaving in Collaborative Text Editing", 2023.
 */
public final class Text extends OrderedCrdt<TextChange> {

    private static final CausalType<Text, SequenceStore, TextChange> TYPE = new CausalType<>(
            "text",
            SequenceStore.empty(Content.TEXT),
            Text::new,
            new SequenceFormat(Content.TEXT),
            new DeltaFormat(Content.TEXT));

    /**
     * An empty text.
     *
     * @param replicaContext its surroundings
     */
    public Text(ReplicaContext replicaContext) {
        this(replicaContext, TYPE.bottomStore());
    }

    Text(ReplicaContext replicaContext, SequenceStore store) {
        super(replicaContext, store);
    }

    /**
     * The type.
     *
     * @return its descriptor
     */
    public static CausalType<Text, SequenceStore, TextChange> type() {
        return TYPE;
    }

    /**
     * The length.
     *
     * @return how many UTF-16 units there are
     */
    public int length() {
        return order().length();
    }

    /**
     * A UTF-16 unit.
     *
     * @param index where, from 0
     * @return the unit there
     * @throws IndexOutOfBoundsException if there is none
     */
    public char charAt(int index) {
        Objects.checkIndex(index, length());
        return order().charAt(index);
    }

    /**
     * A part of the text.
     *
     * @param start where it begins
     * @param end where it ends
     * @return the units from {@code start} up to, and not including, {@code end}
     * @throws IndexOutOfBoundsException if there is no such part
     */
    public String substring(int start, int end) {
        Objects.checkFromToIndex(start, end, length());
        return new String((char[]) order().units(start, end));
    }

    /** The text now. Takes O(length). */
    @Override
    public String value() {
        return substring(0, length());
    }

    /**
     * Inserts text.
     *
     * @param index before which unit, or the length for the end
     * @param text what to insert
     * @return the delta; it says nothing if there is nothing to insert
     * @throws IndexOutOfBoundsException if there is no such place
     * @throws IllegalArgumentException if the place is within a surrogate pair, or the text has half of one
     */
    public Causal<SequenceStore> insert(int index, CharSequence text) {
        checkPlace(index);
        return insertUnits(index, unitsOf(text));
    }

    /**
     * Adds text at the end.
     *
     * @param text what to add
     * @return the delta; it says nothing if there is nothing to add
     * @throws IllegalArgumentException if the text has half a surrogate pair
     */
    public Causal<SequenceStore> append(CharSequence text) {
        return insert(length(), text);
    }

    /**
     * Removes a part of the text.
     *
     * @param start where it begins
     * @param end where it ends
     * @return the delta; it says nothing if the part is empty
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair
     */
    public Causal<SequenceStore> delete(int start, int end) {
        checkPart(start, end);
        return removeUnits(start, end);
    }

    /**
     * Puts text in place of a part.
     *
     * @param start where the part begins
     * @param end where it ends
     * @param text what comes in its place
     * @return the delta of both changes
     * @throws IndexOutOfBoundsException if there is no such part
     * @throws IllegalArgumentException if one end is within a surrogate pair, or the text has half of one
     */
    public Causal<SequenceStore> replace(int start, int end, CharSequence text) {
        checkPart(start, end);
        char[] units = unitsOf(text);
        return inOneDelta(() -> {
            removeUnits(start, end);
            insertUnits(start, units);
        });
    }

    /**
     * Does to this text what was changed in a copy of it, as a form gives it back. What others have changed since the copy was made stays.
     *
     * @param before the copy as it was
     * @param after the copy as it is now
     * @return the delta of all changes; it says nothing if there is none
     * @throws IllegalArgumentException if the text has half a surrogate pair
     */
    public Causal<SequenceStore> edit(String before, String after) {
        wellFormed(after);
        Edit edit = Edit.ofText(before, WordDifferences.between(before, after), value());
        return inOneDelta(() -> edit.make(new Edit.Changes() {
            @Override
            public void remove(int from, int to) {
                removeUnits(from, to);
            }

            @Override
            public void insert(int index, int from, int to) {
                insertUnits(index, after.substring(from, to).toCharArray());
            }
        }));
    }

    /**
     * What leads from one text to another: for an editor that shows an old copy, so that only what differs is replaced and its caret keeps its place.
     *
     * @param before the one
     * @param after the other
     * @return the changes
     */
    public static TextChange difference(String before, String after) {
        return new TextChange(WordDifferences.between(before, after).stream()
                .map(hunk -> new TextChange.Splice(
                        hunk.otherFrom(), hunk.to() - hunk.from(), after.substring(hunk.otherFrom(), hunk.otherTo())))
                .toList());
    }

    /**
     * A {@link #cursor(int) cursor} at a place in a copy of the text, as a form shows it. Others may have changed the text since the copy was made.
     *
     * @param copy the copy
     * @param index before which of its units, or its length for the end
     * @return the cursor
     * @throws IndexOutOfBoundsException if there is no such place in the copy
     */
    public Cursor cursor(String copy, int index) {
        Cursors.checkPlace(index, copy.length());
        Edit meanwhile = Edit.ofText(copy, List.of(), value());
        return cursor(settled(meanwhile.placeOf(index)));
    }

    /**
     * Removes all characters that are visible here.
     *
     * @return the delta; it says nothing if there is none
     */
    public Causal<SequenceStore> clear() {
        return removeUnits(0, length());
    }

    void checkPart(int start, int end) {
        Order order = order();
        Objects.checkFromToIndex(start, end, order.length());
        checkWhole(order, start);
        checkWhole(order, end);
    }

    /* no edit ends within a pair */
    private static boolean isWithinPair(Order order, int index) {
        return index > 0
                && index < order.length()
                && !order.isEdited(index)
                && Character.isLowSurrogate(order.charAt(index))
                && Character.isHighSurrogate(order.charAt(index - 1));
    }

    @Override
    int settled(int index) {
        return isWithinPair(order(), index) ? index - 1 : index;
    }

    @Override
    void checkPlace(int index) {
        Order order = order();
        Cursors.checkPlace(index, order.length());
        checkWhole(order, index);
    }

    private static void checkWhole(Order order, int index) {
        if (isWithinPair(order, index)) {
            String pair = new String((char[]) order.units(index - 1, index + 1));
            throw new IllegalArgumentException(
                    "index " + index + " is within a surrogate pair: '" + pair + "' can only be changed as a whole");
        }
    }

    private static char[] unitsOf(CharSequence text) {
        if (text.length() == 1) {
            char only = text.charAt(0);
            if (!Character.isSurrogate(only)) {
                return Content.single(only);
            }
        }
        return wellFormed(text).toCharArray();
    }

    static String wellFormed(CharSequence text) {
        String string = text.toString();
        for (int index = 0; index < string.length(); index++) {
            if (Character.isSurrogate(string.charAt(index))) {
                if (!Character.isSupplementaryCodePoint(string.codePointAt(index))) {
                    throw new IllegalArgumentException("half a surrogate pair at index " + index + " of the text");
                }
                index++;
            }
        }
        return string;
    }

    @Override
    TextChange reportOf(List<Splices.Splice> splices) {
        return new TextChange(splices.stream()
                .map(splice ->
                        new TextChange.Splice(splice.index(), splice.removed(), new String((char[]) splice.inserted())))
                .toList());
    }
}
