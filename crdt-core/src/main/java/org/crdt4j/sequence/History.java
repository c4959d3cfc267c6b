// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The latest edits of one person, to be undone and redone. What others do meanwhile stays: to undo an insert removes what is left of it, to undo a
 * removal inserts the same again where it was.
 *
 * <p>{@link Text#recordIn} fills it, {@link Text#undo} and {@link Text#redo} use it, and so do the methods of these names of lists and of {@link RichText}.
 * What is typed on without a space is one step, and so are deletions side by side. It belongs to one text or list, is not sent to others, and ends with the
 * process. Thread-safe.
 */
public final class History {

    private static final int STEPS = 100;

    private final int most;
    private final Deque<Step> done = new ArrayDeque<>();
    private final Deque<Step> undone = new ArrayDeque<>();

    /** A history of the latest 100 steps. */
    public History() {
        this(STEPS);
    }

    /**
     * A history.
     *
     * @param most how many steps are kept; each also keeps the text that it has removed
     * @throws IllegalArgumentException if that is less than 1
     */
    public History(int most) {
        if (most < 1) {
            throw new IllegalArgumentException("a history has at least 1 step, not " + most);
        }
        this.most = most;
    }

    /**
     * Whether there is a step to be undone.
     *
     * @return whether there is
     */
    public synchronized boolean canUndo() {
        return !done.isEmpty();
    }

    /**
     * Whether there is a step to be redone: one that was undone after the last edit.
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

    /** Takes note of an edit. */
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

    /** Undoes the latest step of which something is left, and says whether there was one. */
    synchronized boolean undo(Step.Reverter live) {
        Step reverse = revertLast(done, live);
        if (reverse != null) {
            undone.addLast(reverse);
        }
        return reverse != null;
    }

    /** Redoes what was undone last, and says whether there was something. */
    synchronized boolean redo(Step.Reverter live) {
        Step reverse = revertLast(undone, live);
        if (reverse != null) {
            push(reverse);
        }
        return reverse != null;
    }

    private @Nullable Step revertLast(Deque<Step> steps, Step.Reverter live) {
        while (!steps.isEmpty()) {
            Step step = steps.removeLast();
            Step reverse = new Step();
            for (Iterator<Step.Change> changes = step.reversed(); changes.hasNext(); ) {
                Names.Renaming renaming = live.revert(changes.next(), reverse);
                if (renaming != null) {
                    Stream.of(done, undone, List.of(step, reverse))
                            .flatMap(some -> some.stream())
                            .forEach(other -> other.rename(renaming));
                }
            }
            if (!reverse.isEmpty()) {
                return reverse;
            }
        }
        return null;
    }
}
