// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.Objects;

/** A part of a string that shares its characters, so that an edit in a long run of text does not copy the run. Immutable. */
final class Slice implements CharSequence {

    private final String whole;
    private final int start;
    private final int end;

    private Slice(String whole, int start, int end) {
        this.whole = whole;
        this.start = start;
        this.end = end;
    }

    /** Returns a part of a text. One of less than half of its string is copied, so that deleted text does not stay in memory. */
    static CharSequence of(CharSequence text, int from, int to) {
        if (text instanceof Slice slice) {
            return of(slice.whole, slice.start + from, slice.start + to);
        }
        return text instanceof String whole && to - from > whole.length() / 2
                ? new Slice(whole, from, to)
                : text.subSequence(from, to).toString();
    }

    @Override
    public int length() {
        return end - start;
    }

    @Override
    public char charAt(int index) {
        return whole.charAt(start + Objects.checkIndex(index, length()));
    }

    @Override
    public CharSequence subSequence(int from, int to) {
        Objects.checkFromToIndex(from, to, length());
        return whole.substring(start + from, start + to);
    }

    @Override
    public String toString() {
        return whole.substring(start, end);
    }
}
