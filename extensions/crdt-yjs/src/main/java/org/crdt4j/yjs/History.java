// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The last local edits, for undo and redo. */
final class History {

    private final Store store;
    private final int most;
    private final Deque<Step> toUndo = new ArrayDeque<>();
    private final Deque<Step> toRedo = new ArrayDeque<>();
    private final RestoredElements copies = new RestoredElements();

    /* The effects of undo or redo in the open transaction; discarded if that is rolled back. */
    private @Nullable Deque<Step> source;
    private int taken;
    private final List<RestoredElements.Copy> made = new ArrayList<>();

    /**
     * One transaction.
     *
     * @param inserted the elements that it wrote
     * @param deleted the older elements that it deleted, from left to right
     */
    record Step(Map<ClientItems, Ranges> inserted, List<Removed> deleted) {}

    History(Store store, int most) {
        this.store = store;
        this.most = most;
    }

    boolean undo() {
        return take(toUndo);
    }

    boolean redo() {
        return take(toRedo);
    }

    /* Skips steps that no longer have an effect, because of edits by others. */
    private boolean take(Deque<Step> steps) {
        if (source != null) {
            throw new IllegalStateException("only one undo or redo is allowed in an update(...)");
        }
        source = steps;
        for (Step step : steps) {
            taken++;
            new Reversal(store, copies, made).reverse(step);
            if (!store.transaction.isEmpty()) {
                return true;
            }
        }
        return false;
    }

    /** Records the changes of a transaction, before the deleted content is dropped. */
    void record(Transaction transaction) {
        Step step = new Step(transaction.written(), Removed.of(transaction));
        Deque<Step> from = source;
        for (int i = 0; i < taken && from != null; i++) {
            from.pop();
        }
        made.clear();
        if (from == null) {
            toRedo.clear();
        }
        Deque<Step> to = from == toUndo ? toRedo : toUndo;
        to.push(step);
        if (to.size() > most) {
            to.removeLast();
        }
        forget();
    }

    /** Discards the open step, after the transaction was rolled back or changed nothing. */
    void forget() {
        source = null;
        taken = 0;
        copies.removeAll(made);
        made.clear();
    }
}
