// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.List;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * A position in a dense order: there is always another one between any two. Positions can be compared without any other data.
 *
 * <p>A position is a path in a tree like that of Weidner and Kleppmann, "The Art of the Fugue", 2023. Left descendants come before a
 * position and right descendants after it, so concurrent inserts are not interleaved. The positions that one replica adds in a row form a
 * run, and share one step of the path: they ascend on the right side, and descend on the left.
 */
public final class Position implements Comparable<Position> {

    /**
     * A step of a path.
     *
     * @param right whether it leads to the right
     * @param first the event that began the run
     * @param number the number of the event that created this position
     */
    private record Step(boolean right, Dot first, long number) implements Comparable<Step> {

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

    private Position(List<Step> path) {
        this.path = path;
    }

    /**
     * Returns a new position between two others.
     *
     * @param left the position before it, null for the start
     * @param right the position after it, null for the end
     * @param event a new event
     */
    static Position between(@Nullable Position left, @Nullable Position right, Dot event) {
        if (left != null && left.last().right && left.isRunOf(event.replica())) {
            Position next = left.inSameRun(event);
            if (right == null || next.compareTo(right) < 0) {
                return next;
            }
        }
        if (right != null && !right.last().right && right.isRunOf(event.replica())) {
            Position next = right.inSameRun(event);
            if (left == null || next.compareTo(left) > 0) {
                return next;
            }
        }
        return right != null && right.isRightBelow(left)
                ? right.below(new Step(false, event, event.counter()))
                : left == null
                        ? new Position(List.of(new Step(true, event, event.counter())))
                        : left.below(new Step(true, event, event.counter()));
    }

    private Step last() {
        return path.get(path.size() - 1);
    }

    private boolean isRunOf(ReplicaId replica) {
        return last().first.replica().equals(replica);
    }

    private Position inSameRun(Dot event) {
        List<Step> steps = new ArrayList<>(path);
        steps.set(steps.size() - 1, new Step(last().right, last().first, event.counter()));
        return new Position(List.copyOf(steps));
    }

    private Position below(Step step) {
        List<Step> steps = new ArrayList<>(path);
        steps.add(step);
        return new Position(List.copyOf(steps));
    }

    private boolean isRightBelow(@Nullable Position other) {
        if (other == null) {
            return true;
        }
        int length = other.path.size();
        return path.size() > length
                && path.get(length).right
                && path.subList(0, length).equals(other.path);
    }

    @Override
    public int compareTo(Position other) {
        int common = Math.min(path.size(), other.path.size());
        for (int index = 0; index < common; index++) {
            int byStep = path.get(index).compareTo(other.path.get(index));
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
        return object instanceof Position other && path.equals(other.path);
    }

    @Override
    public int hashCode() {
        return path.hashCode();
    }

    @Override
    public String toString() {
        return path.toString();
    }

    static WireFormat<Position> format() {
        return new WireFormat<>() {
            @Override
            public void write(Position position, WireOutput out) {
                out.writeSize(position.path.size());
                for (Step step : position.path) {
                    out.writeCount(step.right ? 1 : 0);
                    out.writeDot(step.first.replica(), step.first.counter());
                    out.writeCount(step.number - step.first.counter());
                }
            }

            @Override
            public Position read(WireInput in) {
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
                return new Position(List.copyOf(steps));
            }
        };
    }
}
