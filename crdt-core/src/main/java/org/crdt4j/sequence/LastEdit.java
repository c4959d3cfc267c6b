// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

/** Caches where the last edit of an {@link Order} ended. Most edits continue there, and need no search. */
final class LastEdit {

    /** The value of a leaf or an index that is not known. */
    static final int UNKNOWN = -1;

    /* The leaf and the visible run that end at that position; the number of visible elements of the leaf before it; its index. `next` is
     * the name that would continue the run if its last element has no children yet, otherwise the start. */

    int leaf = UNKNOWN;
    int run;
    int shown;
    int index = UNKNOWN;
    long next;

    LastEdit copy() {
        LastEdit copy = new LastEdit();
        copy.set(leaf, run, shown, index, next);
        return copy;
    }

    void set(int atLeaf, int atRun, int shownUpTo, int atIndex, long following) {
        leaf = atLeaf;
        run = atRun;
        shown = shownUpTo;
        index = atIndex;
        next = following;
    }

    void forget() {
        set(UNKNOWN, 0, 0, UNKNOWN, Authors.START);
    }

    /** Advances by the number of inserted elements; negative for removed ones. */
    void move(int by) {
        shown += by;
        index += index == UNKNOWN ? 0 : by;
    }
}
