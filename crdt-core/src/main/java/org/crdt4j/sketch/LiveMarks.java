// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sketch;

import java.util.HashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Marks that are edited in place until a snapshot is taken; the next edit then copies the registers once. Not thread-safe. */
final class LiveMarks {

    /* Either few or all is in use: all once it exists, and few until then. shared means that a delta uses the same registers. snapshot and
     * estimate, if known, match the current marks. */

    private static final long UNKNOWN = -1;

    private final Shape shape;
    private final Set<Integer> few = new HashSet<>();
    private @Nullable Registers all;
    private boolean shared;
    private @Nullable Marks snapshot;
    private long estimate = UNKNOWN;

    LiveMarks(Shape shape) {
        this.shape = shape;
    }

    /** Returns an editable copy of the marks of a delta. */
    static LiveMarks of(Marks marks) {
        LiveMarks live = new LiveMarks(marks.shape());
        live.all = marks.all();
        live.shared = true;
        for (int mark : marks.few()) {
            live.few.add(mark);
        }
        live.snapshot = marks;
        return live;
    }

    /** Adds other marks and returns whether that changed anything. */
    boolean add(Marks marks) {
        if (!shape.equals(marks.shape())) {
            throw new IllegalArgumentException("marks of a " + marks.shape().typeName() + " cannot be joined to a "
                    + shape.typeName() + ": give all replicas the same parameters");
        }
        boolean grew = false;
        for (int mark : marks.few()) {
            grew |= mark(mark);
        }
        Registers theirs = marks.all();
        if (theirs != null) {
            grew |= merge(theirs);
        }
        if (grew) {
            snapshot = null;
            estimate = UNKNOWN;
        }
        return grew;
    }

    /**
     * Takes back some marks, in a time that depends only on their number. Does nothing and returns false if they are registers, or have made
     * this object change to registers.
     *
     * @param original has all marks of this object, except for those that are new among the added ones
     */
    boolean revert(Marks added, LiveMarks original) {
        Registers theirs = original.all;
        if (added.hasRegisters() || (all == null) != (theirs == null)) {
            return false;
        }
        for (int mark : added.few()) {
            if (all != null && theirs != null) {
                edited(all).revert(mark, theirs);
            } else if (!original.few.contains(mark)) {
                few.remove(mark);
            }
        }
        snapshot = null;
        estimate = UNKNOWN;
        return true;
    }

    private boolean mark(int mark) {
        if (all != null) {
            return edited(all).mark(mark);
        }
        if (!few.add(mark)) {
            return false;
        }
        if (few.size() > shape.limit()) {
            spread();
        }
        return true;
    }

    /* Received registers represent more marks than are kept individually, so they are always new if there are no registers here. */
    private boolean merge(Registers theirs) {
        boolean fresh = all == null;
        boolean grew = edited(all == null ? spread() : all).merge(theirs);
        return grew || fresh;
    }

    private Registers spread() {
        Registers spread = shape.newRegisters();
        few.forEach(spread::mark);
        few.clear();
        all = spread;
        shared = false;
        return spread;
    }

    private Registers edited(Registers present) {
        if (!shared) {
            return present;
        }
        Registers copy = present.copy();
        all = copy;
        shared = false;
        return copy;
    }

    /** Returns whether a bit is set; only called for filters. */
    boolean has(int bit) {
        return all == null ? few.contains(bit) : ((BitRegisters) all).has(bit);
    }

    /** Returns the estimated number of elements. */
    long estimate() {
        if (estimate == UNKNOWN) {
            estimate = all == null ? shape.estimate(few.size()) : all.estimate();
        }
        return estimate;
    }

    /**
     * Returns the marks as an immutable value. Takes O(1) if they are registers or unchanged, otherwise O(n log n) for n individual marks.
     */
    Marks snapshot() {
        Marks taken = snapshot;
        if (taken == null) {
            shared = true;
            taken = all == null ? Marks.of(shape, few.stream().mapToInt(Integer::intValue)) : Marks.of(shape, all);
            snapshot = taken;
        }
        return taken;
    }

    void check() {
        boolean sound = all == null ? few.size() <= shape.limit() : few.isEmpty() && all.isReachable();
        if (!sound || !few.stream().allMatch(shape::isMark)) {
            throw new IllegalStateException("marks that no " + shape.typeName() + " can have");
        }
    }
}
