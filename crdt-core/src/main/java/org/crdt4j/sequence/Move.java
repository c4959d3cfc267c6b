// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.MutableCausalContext;
import org.jspecify.annotations.Nullable;

/**
 * Says that elements were removed only to be put back under new names.
 *
 * <p>It is stored as a <i>note</i> of three removed elements, which every release passes on. They are left children of the first copy, the
 * last copy and the first original. The copies have greater numbers of the same author, so no edit can make such elements.
 *
 * @param note the name of the first element of the note
 * @param originals the old names
 * @param copy the first new name
 */
record Move(Dot note, Names.Range originals, Dot copy) {

    /** The number of elements of a note. */
    static final int NOTE = 3;

    /** Returns the move whose note begins at an index of some ascending spans, if any. */
    static @Nullable Move at(List<Span> spans, int index) {
        Span head = spans.get(index);
        Dot first = parentOf(head, head, 0);
        if (first == null
                || first.counter() < head.first() + NOTE
                || !first.replica().equals(head.origin())) {
            return null;
        }
        Dot last = parentOf(spans.get(index + 1), head, 1);
        Dot original = parentOf(spans.get(index + 2), head, 2);
        if (last == null || original == null || !last.replica().equals(head.origin())) {
            return null;
        }
        long length = last.counter() - first.counter() + 1;
        return length < 1 || length > Integer.MAX_VALUE
                ? null
                : new Move(head.name(), new Names.Range(original.replica(), original.counter(), (int) length), first);
    }

    private static @Nullable Dot parentOf(Span part, Span head, int offset) {
        boolean fits = part.left() && part.isRemoved() && part.length() == 1 && part.first() == head.first() + offset;
        Dot parent = fits && part.origin().equals(head.origin()) ? part.parent() : null;
        return parent != null && parent.counter() <= Authors.MAX_NUMBER ? parent : null;
    }

    /** Returns the elements of the note. */
    List<Span> spans() {
        Dot lastCopy = new Dot(copy.replica(), copies().last());
        return List.of(part(0, copy), part(1, lastCopy), part(2, originals.name()));
    }

    private Span part(int offset, Dot parent) {
        return new Span(note.replica(), note.counter() + offset, 1, parent, true, null);
    }

    CausalContext noteNames() {
        return CausalContext.ofInterval(note.replica(), note.counter(), note.counter() + NOTE - 1);
    }

    CausalContext copyNames() {
        return CausalContext.ofInterval(copy.replica(), copy.counter(), copies().last());
    }

    CausalContext originalNames() {
        return CausalContext.ofInterval(originals.origin(), originals.first(), originals.last());
    }

    private Names.Range copies() {
        return new Names.Range(copy.replica(), copy.counter(), originals.length());
    }

    /** Returns the copies of those originals that are in a range, which overlaps them. */
    Names copiesOf(Names.Range range) {
        long low = Math.max(range.first(), originals.first());
        int count = (int) (Math.min(range.last(), originals.last()) - low) + 1;
        return Names.of(copy.replica(), copy.counter() + low - originals.first(), count);
    }

    /** Adds the copies of those originals that are among some names. */
    void addCopiesOf(CausalContext names, MutableCausalContext copies) {
        long shift = copy.counter() - originals.first();
        for (long low = originals.first(); low <= originals.last(); ) {
            long high = names.alikeUntil(originals.origin(), low, originals.last());
            if (names.covers(originals.origin(), low)) {
                copies.addInterval(copy.replica(), low + shift, high + shift);
            }
            low = high + 1;
        }
    }
}
