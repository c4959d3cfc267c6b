// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.crdt;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * A position in a dense order: there is always another one between any two. Positions can be compared without any other data. Movable
 * lists and trees order their items with them.
 *
 * <p>A position is a path in a tree like that of Weidner and Kleppmann, "The Art of the Fugue", 2023. Left descendants come before a
 * position and right descendants after it, so concurrent inserts are not interleaved. The positions that one replica adds in a row form a
 * run, and share one step of the path: they ascend on the right side, and descend on the left. Positions also stay short when replicas
 * append in turns, and when one replica inserts again and again between its latest positions.
 */
@InternalApi
public final class PositionPath implements Comparable<PositionPath> {

    /* Three kinds of step keep paths short. No position ends in them: a step with the new event follows, which makes the position unique. They
     * differ from the steps of a run only in how far their number is beyond their first event, so all versions order them alike.
     *
     * A lane is shared by replicas that take turns. Any of them may count its number up.
     *
     * A ladder belongs to the replica that began it, and has room between its numbers. No other replica chooses a number in it, so what the
     * owner inserts between two neighbours stays together.
     *
     * A grid is for a gap that inserts on changing sides have divided many times. Each of them needs at least one more bit, whatever the
     * format. All replicas divide the numbers of a grid, and so come close to that. See Cells for how their rows stay together. */

    private static final long LANE = 1L << 48;
    private static final long LADDER_FOOT = 1L << 60;
    private static final long LADDER_TOP = 1L << 62;
    private static final long GRID = LADDER_TOP;

    /* A grid takes more bytes than a run, so only paths beyond this length begin one. */
    private static final int DEEP = 16;

    /* the usual distance between two numbers in a ladder, which can be halved this many times */
    private static final long RUNG = 1L << 32;

    /* A path below a neighbour is longer than the neighbour's, so paths would grow with every round of moves. Beyond these lengths the
     * shortest path in the gap is taken instead. It may be interleaved with concurrent ones, so items in a row are allowed more, beyond
     * the steps that their neighbours share. */
    private static final int LONG = 2;
    private static final int LONG_IN_A_ROW = 64;

    /* the distance of such a path's number from its neighbour's, if nothing limits it; beyond the events of a run */
    private static final long STRIDE = 1L << 30;

    /* an item is in a row if its neighbour is by the replica's previous event on the object, or at most this much earlier */
    private static final int ROW = 2;

    /**
     * A step of a path.
     *
     * @param right whether it leads to the right
     * @param first the event that began the run
     * @param number in a run, the number of the event that created this position
     */
    private record Step(boolean right, Dot first, long number) implements Comparable<Step> {

        /** Returns the first step of a run. */
        static Step of(boolean right, Dot event) {
            return new Step(right, event, event.counter());
        }

        Step numbered(long other) {
            return new Step(right, first, other);
        }

        boolean isBy(ReplicaId replica) {
            return first.replica().equals(replica);
        }

        boolean isLane() {
            return isBeyondFirst(LANE, 2 * LANE);
        }

        boolean isLadder() {
            return isBeyondFirst(LADDER_FOOT, LADDER_TOP);
        }

        boolean isGrid() {
            return isBeyondFirst(GRID + 1, GRID + Cells.END - 1);
        }

        /** Returns the number of this step of a grid, as {@link Cells} counts. */
        long cell() {
            return number - first.counter() - GRID;
        }

        boolean isInRunOf(Step other) {
            return right == other.right && first.equals(other.first);
        }

        private boolean isBeyondFirst(long least, long most) {
            return first.counter() < LANE && number - first.counter() >= least && number - first.counter() <= most;
        }

        @Override
        public int compareTo(Step other) {
            if (right != other.right) {
                return right ? 1 : -1;
            }
            int byRun = first.compareTo(other.first);
            int byNumber = Long.compare(number, other.number);
            return byRun != 0 ? byRun : right ? byNumber : -byNumber;
        }
    }

    private final List<Step> path;

    private PositionPath(List<Step> path) {
        this.path = path;
    }

    /**
     * Returns a new position between two others.
     *
     * @param left the position before it, null for the start
     * @param right the position after it, null for the end
     * @param event a new event
     * @param previous the number of the same replica's previous event on this object
     */
    public static PositionPath between(
            @Nullable PositionPath left, @Nullable PositionPath right, Dot event, long previous) {
        long latest = Math.max(ownNumber(left, event), ownNumber(right, event));
        boolean isInRow = latest >= 0 && previous - latest <= ROW && !isRowEnded(left, right, event);
        PositionPath next = isInRow ? nextInGrid(left, right, event) : null;
        if (next != null) {
            return next;
        }
        PositionPath found = attached(left, right, event);
        int shared = sharedSteps(left, right);
        boolean continuesRun = !found.last().first.equals(event);
        if (isInRow ? !continuesRun && found.path.size() > shared + LONG_IN_A_ROW : found.path.size() > LONG) {
            PositionPath shorter = shortest(left, right, found, event);
            if (shorter != null) {
                return shorter;
            }
        }
        /* Inserts that have used up a grid without passing their other neighbour are all on one side, and need no further one. */
        return found.path.size() <= DEEP || continuesRun || isAtEndOfGrid(left, shared) || isAtEndOfGrid(right, shared)
                ? found
                : found.inNewGrid(event);
    }

    /**
     * Returns whether another replica has attached one neighbour below the other, deep in a path. A new position cannot be attached to the
     * replica's own then, so a longer path would not keep a row together.
     */
    private static boolean isRowEnded(@Nullable PositionPath left, @Nullable PositionPath right, Dot event) {
        if (left == null || right == null) {
            return false;
        }
        PositionPath lower = right.isBelow(left, true) ? right : left.isBelow(right, false) ? left : null;
        return lower != null && lower.path.size() > DEEP && !lower.last().isBy(event.replica());
    }

    /**
     * Returns a position with another number in the earliest step that has room, or null if none is as short as one that was found. A deep
     * one may have one step more, since a run leaves no room between its positions.
     */
    private static @Nullable PositionPath shortest(
            @Nullable PositionPath left, @Nullable PositionPath right, PositionPath found, Dot event) {
        Step end = Step.of(found.last().right, event);
        int most = found.path.size() > DEEP ? found.path.size() + 1 : found.path.size();
        for (int depth = sharedSteps(left, right); depth + 2 <= most; depth++) {
            boolean isGrid = right != null
                    && depth < right.path.size()
                    && right.path.get(depth).isGrid();
            PositionPath shorter = right != null && isGrid ? right.halfway(depth, false, left, end) : null;
            if (shorter == null && left != null) {
                shorter = left.halfway(depth, true, right, end);
            }
            if (shorter == null && right != null) {
                shorter = right.halfway(depth, false, left, end);
            }
            if (shorter != null) {
                return shorter;
            }
        }
        return null;
    }

    /** Returns the number of first steps that two positions share. No other number in these steps lies between them. */
    private static int sharedSteps(@Nullable PositionPath one, @Nullable PositionPath other) {
        if (one == null || other == null) {
            return 0;
        }
        int most = Math.min(one.path.size(), other.path.size());
        int shared = 0;
        while (shared < most && one.path.get(shared).equals(other.path.get(shared))) {
            shared++;
        }
        return shared;
    }

    /** Returns whether a position is at one of the ends of a grid that lies beyond some shared steps. */
    private static boolean isAtEndOfGrid(@Nullable PositionPath position, int shared) {
        Step parent = position == null || position.path.size() - 2 < shared ? null : position.parent();
        return parent != null && parent.isGrid() && Math.min(parent.cell(), Cells.END - parent.cell()) < Cells.MIN_GAP;
    }

    /** Replaces the steps that an event has begun below a neighbour by the centre of a new grid. */
    private PositionPath inNewGrid(Dot event) {
        Step parent = parent();
        boolean beginsParent = parent != null && parent.first.equals(event);
        boolean isRenumbered = parent != null && !beginsParent && (parent.isLane() || parent.isLadder());
        return isRenumbered || event.counter() >= LANE
                ? this
                : branch(
                        path.size() - (beginsParent ? 2 : 1),
                        last().numbered(event.counter() + GRID + Cells.END / 2),
                        last());
    }

    /** Returns a position in a grid beside this one. All replicas begin the same grid there, and its path does without the last step. */
    private PositionPath inGridInPlaceOfLast(boolean right, Step end) {
        int depth = path.size() - 1;
        Dot first = last().first;
        long cell = Cells.inMiddle(0, Cells.END, rankOf(end.first.replica(), depth));
        return branch(depth, new Step(right, first, first.counter() + GRID + cell), end);
    }

    /** Continues a row beside the replica's latest position, if that is in a grid with room and in a cell of its own. */
    private static @Nullable PositionPath nextInGrid(
            @Nullable PositionPath left, @Nullable PositionPath right, Dot event) {
        boolean isRight = ownNumber(left, event) > ownNumber(right, event);
        PositionPath latest = Objects.requireNonNull(isRight ? left : right);
        int depth = latest.path.size() - 2;
        if (depth < 0 || !latest.path.get(depth).isGrid() || latest.rankOf(event.replica(), depth) == Cells.RANKS) {
            return null;
        }
        PositionPath limit = isRight ? right : left;
        long cell = Cells.beside(latest.path.get(depth).cell(), latest.boundInGrid(depth, isRight, limit));
        return latest.inCell(depth, cell, Step.of(isRight, event));
    }

    /** Returns the cell up to which a grid of this position is free on one side. */
    private long boundInGrid(int depth, boolean right, @Nullable PositionPath limit) {
        Step own = path.get(depth);
        Step other = stepBeside(depth, limit);
        return other != null && other.isGrid() ? other.cell() : own.right == right ? Cells.END : 0;
    }

    private @Nullable PositionPath inCell(int depth, long cell, Step end) {
        Step own = path.get(depth);
        return cell == Cells.NONE ? null : branch(depth, own.numbered(own.first.counter() + GRID + cell), end);
    }

    /** Returns the rank of a replica among the latest authors of the steps up to a grid, which is the same for all positions in it. */
    private int rankOf(ReplicaId replica, int depth) {
        List<ReplicaId> authors = new ArrayList<>(Cells.RANKS);
        for (int at = depth; at >= 0 && authors.size() < Cells.RANKS; at--) {
            ReplicaId author = path.get(at).first.replica();
            if (author.equals(replica)) {
                return authors.size();
            } else if (!authors.contains(author)) {
                authors.add(author);
            }
        }
        return Cells.RANKS;
    }

    /** Returns the step of another position that is in the same run as a step of this one; null if there is none. */
    private @Nullable Step stepBeside(int depth, @Nullable PositionPath other) {
        return other != null
                        && other.path.size() > depth
                        && other.path.get(depth).isInRunOf(path.get(depth))
                        && sharedSteps(this, other) >= depth
                ? other.path.get(depth)
                : null;
    }

    /** Returns a position on one side of this one that has another number in one of its steps; null if the limit leaves no room there. */
    private @Nullable PositionPath halfway(int depth, boolean right, @Nullable PositionPath limit, Step end) {
        Step own = depth < path.size() ? path.get(depth) : null;
        if (own != null && own.isGrid()) {
            int rank = rankOf(end.first.replica(), depth);
            return inCell(depth, Cells.inMiddle(own.cell(), boundInGrid(depth, right, limit), rank), end);
        } else if (own == null || !own.isBeyondFirst(0, LANE - 1)) {
            return null;
        } else if (depth >= DEEP && depth == path.size() - 1 && !isAtEndOfGrid(this, 0)) {
            PositionPath inGrid = inGridInPlaceOfLast(right, end);
            if (isBetween(inGrid, right, limit)) {
                return inGrid;
            }
        }
        long bound = own.right == right
                ? Math.min(own.number + 2 * STRIDE, own.first.counter() + LANE)
                : Math.max(own.number - 2 * STRIDE, own.first.counter());
        Step other = stepBeside(depth, limit);
        if (other != null) {
            bound = Math.min(other.number, own.first.counter() + LANE);
        }
        long number = own.number + (bound - own.number) / 2;
        PositionPath middle = branch(depth, own.numbered(number), end);
        return number != own.number && isBetween(middle, right, limit) ? middle : null;
    }

    private static PositionPath attached(@Nullable PositionPath left, @Nullable PositionPath right, Dot event) {
        /* a position that is attached to the replica's latest one is not separated from it by concurrent inserts */
        PositionPath found = null;
        if (left != null && ownNumber(left, event) > ownNumber(right, event)) {
            found = left.besideOwn(true, right, event);
        } else if (right != null && ownNumber(right, event) >= 0) {
            found = right.besideOwn(false, left, event);
        }
        if (found == null && left != null) {
            found = left.inLane(true, right, event);
        }
        if (found == null && right != null) {
            found = right.inLane(false, left, event);
        }
        if (found != null) {
            return found;
        }
        if (right != null && (left == null || right.isBelow(left, true))) {
            return right.beginRun(false, event);
        }
        return left == null ? new PositionPath(List.of(Step.of(true, event))) : left.beginRun(true, event);
    }

    /** Returns the number of the event that created a position, or -1 unless it is by the same replica as another event. */
    private static long ownNumber(@Nullable PositionPath position, Dot event) {
        return position != null && position.last().isBy(event.replica()) ? position.last().number : -1;
    }

    /** Returns a position on one side of this one, which the same replica has created; null if the limit leaves no room there. */
    private @Nullable PositionPath besideOwn(boolean right, @Nullable PositionPath limit, Dot event) {
        PositionPath rung = inLadder(right, limit, event);
        if (rung != null && isBetween(rung, right, limit)) {
            return rung;
        }
        if (last().right == right) {
            PositionPath next = branch(path.size() - 1, last().numbered(event.counter()));
            if (isBetween(next, right, limit)) {
                return next;
            }
        }
        if (limit != null && limit.isBelow(this, right)) {
            return null;
        }
        Step parent = parent();
        boolean isZigzag =
                parent != null && parent.isBy(event.replica()) && parent.right == right && last().right != right;
        return isZigzag
                ? beginRunIn((LADDER_FOOT + LADDER_TOP) / 2, right, event)
                : branch(path.size(), Step.of(right, event));
    }

    /**
     * Takes a number in the replica's own ladder, if this position is in one and there is room. The number is close to the older
     * neighbour's, because an insert in the middle is followed by one on the side of the newer neighbour.
     */
    private @Nullable PositionPath inLadder(boolean right, @Nullable PositionPath limit, Dot event) {
        Step own = parent();
        if (own == null || !own.isLadder() || !own.isBy(event.replica())) {
            return null;
        }
        int depth = path.size() - 2;
        long bound = own.first.counter() + (own.right == right ? LADDER_TOP : LADDER_FOOT);
        Step other = limit == null || limit.path.size() <= depth ? null : limit.path.get(depth);
        if (other != null && other.isLadder() && other.first.equals(own.first)) {
            bound = other.number;
        }
        long step = Math.max(-RUNG, Math.min(RUNG, (own.number - bound) / 2));
        return step == 0 ? null : branch(depth, own.numbered(bound + step), Step.of(right, event));
    }

    /** Takes the next number in the outermost lane above this position that has room on one side; null if there is none. */
    private @Nullable PositionPath inLane(boolean right, @Nullable PositionPath limit, Dot event) {
        for (int depth = sharedSteps(this, limit); depth < path.size() - 1; depth++) {
            Step step = path.get(depth);
            if (step.right == right && step.isLane()) {
                PositionPath next = branch(depth, step.numbered(step.number + 1), Step.of(right, event));
                if (isBetween(next, right, limit)) {
                    return next;
                }
            }
        }
        return null;
    }

    /** Begins a run below this position; in a new lane if the replica changes for the second time in a row. */
    private PositionPath beginRun(boolean right, Dot event) {
        Step parent = parent();
        boolean isInTurns = parent != null
                && last().right == right
                && !last().isBy(event.replica())
                && !last().isBy(parent.first.replica());
        return isInTurns ? beginRunIn(LANE, right, event) : branch(path.size(), Step.of(right, event));
    }

    /** Begins a lane or a ladder below this position, and a run in it. */
    private PositionPath beginRunIn(long offset, boolean right, Dot event) {
        Step run = Step.of(right, event);
        return event.counter() < LANE
                ? branch(path.size(), run.numbered(event.counter() + offset), run)
                : branch(path.size(), run);
    }

    private Step last() {
        return path.get(path.size() - 1);
    }

    private @Nullable Step parent() {
        return path.size() < 2 ? null : path.get(path.size() - 2);
    }

    /** Returns the position that has the first steps of this one, and then others. */
    private PositionPath branch(int depth, Step... steps) {
        Step[] all = new Step[depth + steps.length];
        for (int index = 0; index < all.length; index++) {
            all[index] = index < depth ? path.get(index) : steps[index - depth];
        }
        return new PositionPath(List.of(all));
    }

    /** Returns whether a position is on one side of this one, and not as far as a limit. */
    private boolean isBetween(PositionPath middle, boolean right, @Nullable PositionPath limit) {
        int sign = right ? -1 : 1;
        return Integer.signum(compareTo(middle)) == sign
                && (limit == null || Integer.signum(middle.compareTo(limit)) == sign);
    }

    /** Returns whether this is a descendant of another position on one side of it. */
    private boolean isBelow(PositionPath other, boolean right) {
        int length = other.path.size();
        return path.size() > length
                && path.get(length).right == right
                && path.subList(0, length).equals(other.path);
    }

    @Override
    public int compareTo(PositionPath other) {
        int common = Math.min(path.size(), other.path.size());
        for (int index = 0; index < common; index++) {
            Step mine = path.get(index);
            Step theirs = other.path.get(index);
            int byStep = mine == theirs ? 0 : mine.compareTo(theirs);
            if (byStep != 0) {
                return byStep;
            }
        }
        if (path.size() == other.path.size()) {
            return 0;
        }
        return path.size() > common ? (path.get(common).right ? 1 : -1) : (other.path.get(common).right ? -1 : 1);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof PositionPath other && path.equals(other.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return path.toString();
    }

    /** Returns the format of positions. */
    public static WireFormat<PositionPath> format() {
        return new WireFormat<>() {
            @Override
            public void write(PositionPath position, WireOutput out) {
                out.writeSize(position.path.size());
                for (Step step : position.path) {
                    out.writeCount(step.right ? 1 : 0);
                    out.writeDot(step.first.replica(), step.first.counter());
                    out.writeCount(step.number - step.first.counter());
                }
            }

            @Override
            public PositionPath read(WireInput in) {
                int size = in.readSize();
                if (size == 0) {
                    throw WireInput.corrupt("a position without a step");
                }
                List<Step> steps = new ArrayList<>(size);
                for (int left = size; left > 0; left--) {
                    boolean right = in.readFlag();
                    Dot first = in.readDot(Dot::new);
                    long number = first.counter() + in.readCount();
                    if (number < 0) {
                        throw WireInput.corrupt("a position with a number out of range");
                    }
                    steps.add(new Step(right, first, number));
                }
                return new PositionPath(List.copyOf(steps));
            }
        };
    }
}
