// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import org.crdt4j.causality.DotStore.Owner;
import org.jspecify.annotations.Nullable;

/**
 * Adjacent runs of an {@link Order}, stored in columns, with the units of the visible ones. The elements of a run have consecutive names,
 * and each but the first is the right child of the previous one.
 */
final class Leaf {

    /* Only the holder of `key` may edit this leaf. The units are in a gap buffer. The numbers of all elements are between `least` and
     * `greatest`, so a search without an index can skip most leaves. */

    /* A buffer of up to this many units is not worth shrinking. */
    private static final int SMALL_BUFFER = 64;

    final Owner key;
    int id;
    final Content content;

    /* for each run: its first name; the nearest element whose right subtree contains it; its parent if it is a left child, otherwise the
     * start; its length, negative if it is removed */
    private long[] names;
    private long[] unders;
    private long[] leftOfs;
    private int[] lengths;
    private int size;

    private Object units;
    private int gap;
    private int shown;
    private long least = Long.MAX_VALUE;
    private long greatest;

    Leaf(Owner key, int id, Content content, int room) {
        this.key = key;
        this.id = id;
        this.content = content;
        names = new long[room];
        unders = new long[room];
        leftOfs = new long[room];
        lengths = new int[room];
        units = content.make(0);
    }

    private Leaf(Owner key, Leaf other) {
        this.key = key;
        id = other.id;
        content = other.content;
        names = other.names.clone();
        unders = other.unders.clone();
        leftOfs = other.leftOfs.clone();
        lengths = other.lengths.clone();
        size = other.size;
        units = content.slice(other.units, 0, Content.length(other.units));
        gap = other.gap;
        shown = other.shown;
        least = other.least;
        greatest = other.greatest;
    }

    Leaf copy(Owner editor) {
        return new Leaf(editor, this);
    }

    int size() {
        return size;
    }

    /** Returns the number of visible elements. */
    int shown() {
        return shown;
    }

    long name(int run) {
        return names[run];
    }

    long under(int run) {
        return unders[run];
    }

    long leftOf(int run) {
        return leftOfs[run];
    }

    int length(int run) {
        return Math.abs(lengths[run]);
    }

    boolean isRemoved(int run) {
        return lengths[run] < 0;
    }

    boolean has(int run, long name) {
        long offset = name - names[run];
        return offset >= 0 && offset < Math.abs(lengths[run]);
    }

    boolean isFull() {
        return size > content.mostRuns || shown > content.mostUnits;
    }

    /** Returns the run that contains an element, or -1. */
    int find(long name) {
        for (int run = 0; run < size; run++) {
            if (has(run, name)) {
                return run;
            }
        }
        return -1;
    }

    /** Returns whether this leaf may contain an element with a given number. */
    boolean mayHave(long number) {
        return number >= least && number <= greatest;
    }

    /** Returns the lowest present name in a range, or {@code high + 1} if there is none. */
    long firstOf(long low, long high) {
        long first = high + 1;
        if (Authors.numberOf(low) <= greatest && Authors.numberOf(high) >= least) {
            for (int run = 0; run < size; run++) {
                if (names[run] < first && names[run] + length(run) > low) {
                    first = Math.max(low, names[run]);
                }
            }
        }
        return first;
    }

    /** Returns the number of visible elements in a range of runs, whose end is exclusive. */
    int shownBetween(int from, int to) {
        int between = 0;
        for (int run = from; run < to; run++) {
            between += Math.max(0, lengths[run]);
        }
        return between;
    }

    /** Returns the nearest visible run before a given one, or -1. */
    int visibleBefore(int run) {
        int before = run - 1;
        while (before >= 0 && lengths[before] < 0) {
            before--;
        }
        return before;
    }

    /** Returns the run of the visible element at an index in the upper 32 bits, and its offset in the lower. */
    long runAt(int unit) {
        int left = unit;
        int run = 0;
        while (left >= lengths[run]) {
            left -= Math.max(0, lengths[run++]);
        }
        return (long) run << Integer.SIZE | left;
    }

    char charAt(int unit) {
        char[] characters = (char[]) units;
        return characters[unit < gap ? unit : unit + characters.length - shown];
    }

    Object valueAt(int unit) {
        Object[] values = (Object[]) units;
        return values[unit < gap ? unit : unit + values.length - shown];
    }

    void copyUnits(int from, int to, Object target, int at) {
        int before = Math.max(0, Math.min(to, gap) - from);
        int hole = Content.length(units) - shown;
        System.arraycopy(units, from, target, at, before);
        System.arraycopy(units, from + before + hole, target, at + before, to - from - before);
    }

    /** Adds a run at the end. */
    void append(long name, int length, long under, long leftOf) {
        if (size > 0 && continues(size - 1, name, length, under, leftOf)) {
            lengths[size - 1] += length;
        } else {
            open(size, 1);
            set(size - 1, name, length, under, leftOf);
        }
        note(name, Math.abs(length));
    }

    /** Inserts a run before an element, without its units, and returns the run that now contains it. */
    int insert(int at, int offset, long name, int length, long under, long leftOf) {
        note(name, Math.abs(length));
        if (offset > 0) {
            open(at + 1, 2);
            set(at + 1, name, length, under, leftOf);
            int rest = lengths[at] < 0 ? lengths[at] + offset : lengths[at] - offset;
            set(at + 2, names[at] + offset, rest, names[at] + offset - 1, Authors.START);
            lengths[at] -= rest;
            return at + 1;
        }
        if (at > 0 && continues(at - 1, name, length, under, leftOf)) {
            lengths[at - 1] += length;
            joinWithNext(at - 1);
            return at - 1;
        }
        open(at, 1);
        set(at, name, length, under, leftOf);
        joinWithNext(at);
        return at;
    }

    /** Extends a visible run. */
    void extend(int run, int by) {
        lengths[run] += by;
        greatest = Math.max(greatest, Authors.numberOf(names[run]) + lengths[run] - 1);
    }

    /** Removes elements of a visible run; {@code before} is the number of visible elements before them. */
    void remove(int run, int offset, int count, int before) {
        if (gap == before + count) {
            gap = before;
            content.clear(units, before, before + count);
        } else {
            moveGap(before);
            int hole = Content.length(units) - shown;
            content.clear(units, before + hole, before + hole + count);
        }
        shown -= count;
        int after = lengths[run] - offset - count;
        if (offset > 0 && after == 0 && isRestOf(run, run + 1, true)) {
            lengths[run] -= count;
            startEarlier(run + 1, count);
        } else if (offset == 0 && after > 0 && isRestOf(run - 1, run, true)) {
            lengths[run - 1] -= count;
            startLater(run, count);
        } else {
            cutOut(run, offset, count, after);
        }
        if (Content.length(units) > SMALL_BUFFER && shown < Content.length(units) / 4) {
            trim();
        }
    }

    private void startEarlier(int run, int by) {
        names[run] -= by;
        unders[run] -= by;
        lengths[run] -= by;
    }

    private void startLater(int run, int by) {
        names[run] += by;
        unders[run] = names[run] - 1;
        lengths[run] -= by;
    }

    private void cutOut(int run, int offset, int count, int after) {
        long name = names[run];
        int removed = run;
        if (after > 0) {
            open(run + 1, 1);
            set(run + 1, name + offset + count, after, name + offset + count - 1, Authors.START);
        }
        if (offset > 0) {
            removed++;
            open(removed, 1);
            set(removed, name + offset, 0, name + offset - 1, Authors.START);
            lengths[run] = offset;
        }
        lengths[removed] = -count;
        joinWithNext(removed);
        joinWithNext(removed - 1);
    }

    private boolean continues(int run, long name, int length, long under, long leftOf) {
        return names[run] + Math.abs(lengths[run]) == name
                && under == name - 1
                && leftOf == Authors.START
                && lengths[run] < 0 == length < 0
                && (long) Math.abs(lengths[run]) + Math.abs(length) <= Integer.MAX_VALUE;
    }

    /* returns whether a run continues the previous one; `areUnlike` requires exactly one of them to be removed */
    private boolean isRestOf(int run, int next, boolean areUnlike) {
        return run >= 0
                && next < size
                && names[run] + Math.abs(lengths[run]) == names[next]
                && unders[next] == names[next] - 1
                && leftOfs[next] == Authors.START
                && (lengths[run] < 0 != lengths[next] < 0) == areUnlike;
    }

    private void joinWithNext(int run) {
        if (isRestOf(run, run + 1, false) && (long) length(run) + length(run + 1) <= Integer.MAX_VALUE) {
            lengths[run] += lengths[run + 1];
            System.arraycopy(names, run + 2, names, run + 1, size - run - 2);
            System.arraycopy(unders, run + 2, unders, run + 1, size - run - 2);
            System.arraycopy(leftOfs, run + 2, leftOfs, run + 1, size - run - 2);
            System.arraycopy(lengths, run + 2, lengths, run + 1, size - run - 2);
            size--;
        }
    }

    private void set(int run, long name, int length, long under, long leftOf) {
        names[run] = name;
        lengths[run] = length;
        unders[run] = under;
        leftOfs[run] = leftOf;
    }

    private void open(int at, int count) {
        if (size + count > names.length) {
            int room = Math.max(size + count, Math.min(2 * names.length, content.mostRuns + 2));
            names = Arrays.copyOf(names, room);
            unders = Arrays.copyOf(unders, room);
            leftOfs = Arrays.copyOf(leftOfs, room);
            lengths = Arrays.copyOf(lengths, room);
        }
        System.arraycopy(names, at, names, at + count, size - at);
        System.arraycopy(unders, at, unders, at + count, size - at);
        System.arraycopy(leftOfs, at, leftOfs, at + count, size - at);
        System.arraycopy(lengths, at, lengths, at + count, size - at);
        size += count;
    }

    private void note(long name, int length) {
        long number = Authors.numberOf(name);
        least = Math.min(least, number);
        greatest = Math.max(greatest, number + length - 1);
    }

    /** Moves an element and all that follow it into a new leaf. */
    Leaf takeFrom(int run, int offset, int newId) {
        Leaf rest = new Leaf(key, newId, content, size - run + 2);
        int kept = shownBetween(0, run) + offset;
        int next = run;
        if (offset > 0) {
            long name = names[run] + offset;
            rest.append(name, lengths[run] - offset, name - 1, Authors.START);
            lengths[run] = offset;
            next++;
        }
        for (int index = next; index < size; index++) {
            rest.append(names[index], lengths[index], unders[index], leftOfs[index]);
        }
        size = next;
        moveGap(kept);
        int moved = shown - kept;
        int end = Content.length(units);
        rest.insertUnits(0, units, end - moved, moved);
        content.clear(units, end - moved, end);
        shown = kept;
        least = Long.MAX_VALUE;
        greatest = 0;
        for (int index = 0; index < size; index++) {
            note(names[index], length(index));
        }
        return rest;
    }

    /** Releases unused capacity. */
    void trim() {
        names = Arrays.copyOf(names, size);
        unders = Arrays.copyOf(unders, size);
        leftOfs = Arrays.copyOf(leftOfs, size);
        lengths = Arrays.copyOf(lengths, size);
        moveGap(shown);
        units = content.slice(units, 0, shown);
    }

    /** Inserts units at an index. */
    void insertUnits(int at, @Nullable Object source, int from, int count) {
        if (source == null) {
            return;
        }
        if (shown + count > Content.length(units)) {
            grow(shown + count);
        }
        moveGap(at);
        if (count == 1 && units instanceof char[] characters) {
            characters[gap] = ((char[]) source)[from];
        } else {
            System.arraycopy(source, from, units, gap, count);
        }
        gap += count;
        shown += count;
    }

    private void grow(int needed) {
        int room = Content.length(units);
        int roomier = room == 0 ? needed : Math.max(16, 2 * room);
        int larger = Math.max(needed, Math.min(roomier, content.mostUnits + 1));
        Object copy = content.make(larger);
        System.arraycopy(units, 0, copy, 0, gap);
        int after = shown - gap;
        System.arraycopy(units, room - after, copy, larger - after, after);
        units = copy;
    }

    private void moveGap(int to) {
        if (gap == to) {
            return;
        }
        int hole = Content.length(units) - shown;
        if (to < gap) {
            System.arraycopy(units, to, units, to + hole, gap - to);
            content.clear(units, to, Math.min(gap, to + hole));
        } else {
            System.arraycopy(units, gap + hole, units, gap, to - gap);
            content.clear(units, Math.max(to, gap + hole), to + hole);
        }
        gap = to;
    }
}
