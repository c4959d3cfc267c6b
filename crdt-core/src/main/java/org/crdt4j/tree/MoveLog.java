// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.internal.BinarySearch;
import org.crdt4j.tree.Forest.Step;
import org.jspecify.annotations.Nullable;

/**
 * The operations in order, and the forest that results from them.
 *
 * <p>An operation has first <i>arrived</i>, is then <i>applied</i> as a step that can be undone, and is <i>truncated</i> when no earlier one can
 * arrive. For example, x and y are at the top, and this replica has moved x below y at time 2. Then a move of y below x arrives with time 1. The log
 * undoes the step of time 2, applies the arrived move, and tries the undone one again. That would now create a cycle, so it stays in the log without
 * an effect. The other replica gets the same tree, because it applies the same operations in the same order.
 */
final class MoveLog<N, V> {

    /* The forest has the effect of all steps, in their order. Arrived operations are not applied until the next query. Then the steps after
     * the earliest arrived operation are undone, from the last one, the arrived operations are inserted, and all steps are redone. So the
     * result does not depend on how many operations are applied at once, only the time does. */

    /* a truncation copies the log and the tree, so an automatic one waits until it drops this fraction of the log */
    private static final int PATIENCE = 16;

    private Forest<N, V> forest = new Forest<>();
    private List<Step<N, V>> steps = new ArrayList<>();
    private List<LoggedOperation<N, V>> arrived = new ArrayList<>();
    private TruncationPoint truncation = TruncationPoint.NONE;
    private @Nullable BaseTree<N, V> base = BaseTree.empty();
    private @Nullable TreeState<N, V> state;
    private @Nullable Consumer<TreeChange<N, V>> observer;
    private Author author = new Author(null);

    /** Returns the author of the next operation, who knows all arrived ones. */
    Author author() {
        settle();
        return author;
    }

    void setAuthor(Author newAuthor) {
        author = newAuthor;
        author.noteTruncated(truncation.dots());
        steps.forEach(step -> author.note(step.logged()));
    }

    /** Returns the forest after applying all arrived operations. */
    Forest<N, V> forest() {
        settle();
        return forest;
    }

    /** Adds an operation; refuses it if it is earlier than the truncated ones. */
    void add(LoggedOperation<N, V> operation) {
        if (!truncation.covers(operation.stamp())) {
            arrived.add(operation);
        }
    }

    /** Sets the observer of the changes that later operations make. */
    void observe(@Nullable Consumer<TreeChange<N, V>> newObserver) {
        settle();
        observer = newObserver;
    }

    /** Applies the arrived operations, and reports what changed. */
    void settle() {
        if (arrived.isEmpty()) {
            return;
        }
        if (observer == null) {
            applyArrived();
            return;
        }
        ChangeCollector<N, V> changes = new ChangeCollector<>(forest);
        forest.noteIn(changes);
        applyArrived();
        forest.noteIn(null);
        TreeChange<N, V> change = changes.report();
        if (change != null) {
            observer.accept(change);
        }
    }

    private void applyArrived() {
        List<LoggedOperation<N, V>> unseen = arrived;
        arrived = new ArrayList<>();
        unseen.sort(null);
        state = null;
        int from = indexOf(unseen.get(0).stamp());
        List<Step<N, V>> after = from == steps.size() ? List.of() : undoFrom(from);
        forest.applyMany(after.size() + unseen.size(), () -> redoMerged(after, unseen));
    }

    private void redoMerged(List<Step<N, V>> after, List<LoggedOperation<N, V>> unseen) {
        int next = 0;
        for (LoggedOperation<N, V> each : unseen) {
            while (next < after.size() && after.get(next).logged().compareTo(each) <= 0) {
                redo(after.get(next++));
            }
            if (steps.isEmpty() || last().compareTo(each.stamp()) < 0) {
                redo(forest.stepOf(each));
                author.note(each);
            }
        }
        while (next < after.size()) {
            redo(after.get(next++));
        }
    }

    /** Returns the time of the latest operation, which may be a truncated one. */
    HybridTimestamp latestTime() {
        settle();
        Stamp latest = steps.isEmpty() ? truncation.last() : last();
        return latest == null ? HybridTimestamp.ZERO : latest.time();
    }

    boolean hasOperationsOf(ReplicaId author) {
        settle();
        return truncation.dots().get(author) > 0
                || steps.stream()
                        .anyMatch(step -> step.logged().stamp().dot().replica().equals(author));
    }

    private Stamp last() {
        return steps.get(steps.size() - 1).logged().stamp();
    }

    private List<Step<N, V>> undoFrom(int from) {
        List<Step<N, V>> tail = steps.subList(from, steps.size());
        List<Step<N, V>> undone = new ArrayList<>(tail);
        for (int index = undone.size() - 1; index >= 0; index--) {
            forest.undo(undone.get(index));
        }
        tail.clear();
        return undone;
    }

    /** Undoes and drops the latest operations of a replica, which another log lacks. Returns false if they are not the last steps. */
    boolean revertTo(MoveLog<N, V> original, ReplicaId replica, long count) {
        settle();
        if (count > steps.size()) {
            return false;
        }
        List<Step<N, V>> undone = undoFrom(steps.size() - (int) count);
        undone.forEach(forest::forget);
        author = original.author().copy();
        state = null;
        return undone.stream()
                .allMatch(step -> step.logged().stamp().dot().replica().equals(replica));
    }

    private void redo(Step<N, V> step) {
        forest.apply(step);
        steps.add(step);
    }

    /* returns the index of the first step that is not earlier */
    private int indexOf(Stamp stamp) {
        if (steps.isEmpty() || last().compareTo(stamp) < 0) {
            return steps.size();
        }
        return BinarySearch.countLeading(steps, step -> step.logged().stamp().compareTo(stamp) < 0);
    }

    int size() {
        settle();
        return steps.size();
    }

    /** Like {@link #truncate}, for the operations that are older than the latest one by some time. Waits until that is worthwhile. */
    void truncateOlderThan(Duration age, VersionVector stable) {
        settle();
        if (steps.isEmpty() || last().time().millis() < age.toMillis()) {
            return;
        }
        HybridTimestamp before = HybridTimestamp.of(last().time().millis() - age.toMillis(), 0);
        if (steps.get(steps.size() / PATIENCE).logged().stamp().time().compareTo(before) < 0) {
            truncate(stable, before);
        }
    }

    /** Drops the first operations, as long as they are stable, not after a time, and leave no gap in the events of their authors. */
    void truncate(VersionVector stable, HybridTimestamp latest) {
        settle();
        Map<ReplicaId, Long> dropped = new HashMap<>();
        int count = 0;
        while (count < steps.size()
                && steps.get(count).logged().stamp().time().compareTo(latest) <= 0
                && isNext(steps.get(count).logged().stamp().dot(), stable, dropped)) {
            count++;
        }
        if (count > 0) {
            Stamp cut = steps.get(count - 1).logged().stamp();
            truncate(count, new TruncationPoint(cut, truncation.dots().join(VersionVector.copyOf(dropped))));
        }
    }

    private boolean isNext(Dot dot, VersionVector stable, Map<ReplicaId, Long> dropped) {
        long before = dropped.getOrDefault(dot.replica(), truncation.dots().get(dot.replica()));
        if (!stable.covers(dot) || dot.counter() != before + 1) {
            return false;
        }
        dropped.put(dot.replica(), dot.counter());
        return true;
    }

    private void truncate(int count, TruncationPoint newTruncation) {
        List<Step<N, V>> dropped = steps.subList(0, count);
        dropped.forEach(forest::forget);
        dropped.clear();
        truncation = newTruncation;
        base = null;
        state = null;
    }

    TreeState<N, V> state() {
        settle();
        TreeState<N, V> known = state;
        if (known == null) {
            known = new TreeState<>(
                    truncation, base(), steps.stream().map(Step::logged).toList());
            state = known;
        }
        return known;
    }

    private BaseTree<N, V> base() {
        BaseTree<N, V> known = base;
        if (known == null) {
            List<Step<N, V>> undone = undoFrom(0);
            known = BaseTrees.of(forest);
            undone.forEach(this::redo);
            base = known;
        }
        return known;
    }

    /** Adds the operations of a state that was not truncated later than this log. Returns whether any of them was new. */
    boolean addAll(TreeState<N, V> other) {
        settle();
        truncation.checkAfter(other.truncation());
        List<LoggedOperation<N, V>> unseen = unseenOf(other.log());
        arrived.addAll(unseen);
        return !unseen.isEmpty();
    }

    private List<LoggedOperation<N, V>> unseenOf(List<LoggedOperation<N, V>> operations) {
        List<LoggedOperation<N, V>> unseen = new ArrayList<>();
        for (LoggedOperation<N, V> each : operations) {
            if (truncation.covers(each.stamp())) {
                continue;
            }
            int index = indexOf(each.stamp());
            LoggedOperation<N, V> mine = index < steps.size() ? steps.get(index).logged() : null;
            if (mine != null && mine.compareTo(each) == 0) {
                TreeState.checkSame(mine, each);
            } else {
                unseen.add(each);
            }
        }
        if (!unseen.isEmpty() && !steps.isEmpty()) {
            Set<Dot> names = new HashSet<>();
            unseen.forEach(each -> names.add(each.stamp().dot()));
            for (Step<N, V> step : steps) {
                if (names.contains(step.logged().stamp().dot())) {
                    throw TreeState.twice(step.logged().stamp().dot());
                }
            }
        }
        return unseen;
    }

    /** Replaces this log with a state that contains all of its operations and was truncated later. */
    void replaceWith(TreeState<N, V> joined) {
        forest = BaseTrees.forestOf(joined.base());
        steps = new ArrayList<>();
        truncation = joined.truncation();
        base = joined.base();
        forest.applyMany(joined.log().size(), () -> joined.log().forEach(each -> redo(forest.stepOf(each))));
        state = joined;
        setAuthor(author.withoutOperations());
    }

    TruncationPoint truncation() {
        return truncation;
    }

    void checkInvariants() {
        settle();
        long references = 0;
        Stamp before = truncation.last();
        for (Step<N, V> step : steps) {
            Stamp stamp = step.logged().stamp();
            if ((before != null && before.compareTo(stamp) >= 0)
                    || truncation.dots().covers(stamp.dot())) {
                throw new IllegalStateException(stamp + " is in the log after " + before);
            }
            before = stamp;
            TreeOperation.Move<N, V> move = OrderedMove.moveOf(step.logged().operation());
            references += move != null && move.parent().isPresent() ? 2 : 1;
        }
        forest.checkInvariants(references);
        MoveLog<N, V> again = new MoveLog<>();
        again.replaceWith(state());
        if (!BaseTrees.of(again.forest).equals(BaseTrees.of(forest))) {
            throw new IllegalStateException("the tree is not what its operations make of the tree before them");
        }
    }
}
