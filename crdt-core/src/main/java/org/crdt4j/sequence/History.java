// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.function.Consumer;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.internal.Tentative;

/**
 * The latest edits of one user, for undo and redo. Edits of other users are kept: undoing an insert removes what remains of it, and undoing
 * a removal inserts the same content again.
 *
 * <p>{@link Editable#recordIn} records steps; {@link Editable#undo} and {@link Editable#redo} use them. Typing a word is one step, and so
 * are adjacent deletions. A transaction or a nested update that fails leaves the history as it was. A history belongs to one text
 * or list, and is neither replicated nor stored. Thread-safe.
 */
public final class History {

    private static final int STEPS = 100;

    /* At this length, the log of renamings is applied to all steps and dropped. */
    private static final int MAX_RENAMINGS = 1_000;

    private final int most;

    /* all immutable, so that a rollback only has to put them back */
    private Steps done = Steps.NONE;
    private Steps undone = Steps.NONE;
    private Renamings renamings = Renamings.NONE;

    /* the replica's count of moves when the steps were recorded */
    private int moves;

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

    /** Returns whether there is a step to undo. */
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
        set(Steps.NONE, Steps.NONE, Renamings.NONE);
    }

    private synchronized void set(Steps newDone, Steps newUndone, Renamings newRenamings) {
        done = newDone;
        undone = newUndone;
        renamings = newRenamings;
    }

    /* Ties the next change of this history to the update in which it is made. */
    private void changeWith(ReplicaContext context) {
        if (context instanceof Tentative update) {
            if (moves != update.moves()) { // the dots in the steps may now be those of a restored replica's lost edits
                moves = update.moves();
                clear();
            }
            Steps oldDone = done;
            Steps oldUndone = undone;
            Renamings oldRenamings = renamings;
            update.onRollback(() -> set(oldDone, oldUndone, oldRenamings));
        }
    }

    /** Records an edit. */
    synchronized void add(Step step, ReplicaContext context) {
        if (step.isEmpty()) {
            return;
        }
        changeWith(context);
        step.complete(renamings);
        undone = Steps.NONE;
        done = !done.isEmpty() && step.absorbs(done.last()) ? done.withLast(step) : done.and(step, most);
    }

    /** Undoes the latest step that still has an effect. */
    synchronized void undo(EditableCrdt<?, ?> live, ReplicaContext context) {
        changeWith(context);
        for (boolean hasEffect = false; !hasEffect && !done.isEmpty(); ) {
            hasEffect = revert(done.last(), live, reverse -> {
                done = done.withoutLast();
                undone = reverse.isEmpty() ? undone : undone.and(reverse, most);
            });
        }
    }

    /** Redoes the latest undone step that still has an effect. */
    synchronized void redo(EditableCrdt<?, ?> live, ReplicaContext context) {
        changeWith(context);
        for (boolean hasEffect = false; !hasEffect && !undone.isEmpty(); ) {
            hasEffect = revert(undone.last(), live, reverse -> {
                undone = undone.withoutLast();
                done = reverse.isEmpty() ? done : done.and(reverse, most);
            });
        }
    }

    /* Returns whether the step had an effect. A step that fails before it has one is not used up. */
    private boolean revert(Step step, EditableCrdt<?, ?> live, Consumer<Step> replaceBy) {
        Reversal reversal = new Reversal(step.renamingIn(renamings));
        boolean isComplete = false;
        try {
            reversal.revert(step, live);
            isComplete = true;
        } finally {
            if (isComplete || !reversal.reverse.isEmpty()) {
                reversal.reverse.complete(renamings);
                replaceBy.accept(reversal.reverse);
                log(reversal.own);
            }
        }
        return !reversal.reverse.isEmpty();
    }

    private void log(Renaming renaming) {
        Renamings all = renamings.and(renaming);
        if (all.size() < MAX_RENAMINGS) {
            renamings = all;
        } else {
            set(done.map(step -> step.settled(all)), undone.map(step -> step.settled(all)), Renamings.NONE);
        }
    }
}
