// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest edits of one user, for undo and redo. Edits of other users are kept: undoing an insert removes what remains of it, and undoing
 * a removal inserts the same content again.
 *
 * <p>{@link Editable#recordIn} records steps; {@link Editable#undo} and {@link Editable#redo} use them. Typing a word is one step, and so
 * are adjacent deletions. A history belongs to one text or list, and is neither replicated nor stored. Thread-safe.
 */
public final class History {

    private static final int STEPS = 100;

    private final int most;
    private final Deque<Step> done = new ArrayDeque<>();
    private final Deque<Step> undone = new ArrayDeque<>();

    /** Creates a history of the latest 100 steps. */
    public History() {
        this(STEPS);
    }

    /**
     * Creates a history with a given capacity.
     *
     * @param most the number of steps to keep; each holds the text that it removed
     * @throws IllegalArgumentException if that is less than 1
     */
    public History(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("a history has at least 1 step, not " + most);
        }
        this.most = most;
    }

    /**
     * Returns whether there is a step to undo.
     *
     * @return whether there is
     */
    public synchronized boolean canUndo() {
        return !done.isEmpty();
    }

    /**
     * Returns whether a step was undone after the last edit, and can be redone.
     *
     * @return whether there is
     */
    public synchronized boolean canRedo() {
        return !undone.isEmpty();
    }

    /** Discards all steps. */
    public synchronized void clear() {
        done.clear();
        undone.clear();
    }

    /** Records an edit. */
    synchronized void add(Step step) {
        if (step.isEmpty()) {
            return;
        }
        undone.clear();
        Step last = done.peekLast();
        if (last == null || !last.takes(step)) {
            push(step);
        }
    }

    private void push(Step step) {
        done.addLast(step);
        if (done.size() > most) {
            done.removeFirst();
        }
    }

    /** Undoes the latest step that still has an effect, and returns whether there was one. */
    synchronized boolean undo(EditableCrdt<?, ?> live) {
        Step reverse = revertLast(done, live);
        if (reverse != null) {
            undone.addLast(reverse);
        }
        return reverse != null;
    }

    /** Redoes the step that was undone last, and returns whether there was one. */
    synchronized boolean redo(EditableCrdt<?, ?> live) {
        Step reverse = revertLast(undone, live);
        if (reverse != null) {
            push(reverse);
        }
        return reverse != null;
    }

    private @Nullable Step revertLast(Deque<Step> steps, EditableCrdt<?, ?> live) {
        while (!steps.isEmpty()) {
            Step step = steps.removeLast();
            Step reverse = new Step();
            Names.Renaming renamed = new Names.Renaming();
            try {
                step.revert(live, reverse, renamed);
            } finally {
                if (!renamed.isEmpty()) {
                    Stream.of(done, undone, List.of(reverse))
                            .flatMap(some -> some.stream())
                            .forEach(other -> other.rename(renamed));
                }
            }
            if (!reverse.isEmpty()) {
                return reverse;
            }
        }
        return null;
    }
}
