// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.PositionPath;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * The position of a node among ordered children. Positions with the same anchor are compared level by level; {@link ChildOrder} has the order
 * of the anchors.
 *
 * @param anchor the node, put there without a position, whose place this position follows; null if it precedes all such places
 * @param levels empty for the anchor's own place. There are several only between two positions with equal paths
 */
record ChildPosition<N>(@Nullable N anchor, List<Level> levels) {

    private static final WireFormat<PositionPath> PATH = PositionPath.format();

    ChildPosition {
        levels = List.copyOf(levels);
    }

    /** A path, and the operation that put a node there, which orders equal paths. */
    record Level(PositionPath path, Dot operation) implements Comparable<Level> {

        @Override
        public int compareTo(Level other) {
            int byPath = path.compareTo(other.path);
            return byPath != 0 ? byPath : operation.compareTo(other.operation);
        }
    }

    /**
     * A position as an operation has it, which lacks the dot of that operation.
     *
     * @param above the position without its last level
     * @param path the path of the last level
     */
    record Draft<N>(ChildPosition<N> above, PositionPath path) {

        ChildPosition<N> by(Dot operation) {
            List<Level> all = new ArrayList<>(above.levels);
            all.add(new Level(path, operation));
            return new ChildPosition<>(above.anchor, all);
        }

        void write(WireOutput out) {
            above.write(out);
            PATH.write(path, out);
        }

        static <N> Draft<N> read(WireInput in) {
            return new Draft<>(ChildPosition.read(in), PATH.read(in));
        }
    }

    static <N> ChildPosition<N> ofAnchor(N id) {
        return new ChildPosition<>(id, List.of());
    }

    /** Returns a new position between those of two neighbours; null stands for the start or the end. */
    static <N> Draft<N> between(@Nullable ChildPosition<N> left, @Nullable ChildPosition<N> right, Author author) {
        N anchor = left == null ? null : left.anchor;
        List<Level> lower = left == null ? List.of() : left.levels;
        List<Level> upper = right != null && Objects.equals(anchor, right.anchor) ? right.levels : List.of();
        int depth = 0;
        while (depth < lower.size()
                && depth < upper.size()
                && lower.get(depth).path.equals(upper.get(depth).path)) {
            if (!lower.get(depth).equals(upper.get(depth))) {
                upper = List.of(); // every position below the left one's level precedes the right one
            }
            depth++;
        }
        PositionPath path = author.pathBetween(pathAt(lower, depth), pathAt(upper, depth));
        return new Draft<>(new ChildPosition<>(anchor, lower.subList(0, depth)), path);
    }

    private static @Nullable PositionPath pathAt(List<Level> levels, int depth) {
        return depth < levels.size() ? levels.get(depth).path : null;
    }

    /** Returns the draft with which another operation takes this path again; null for an anchor's own place. */
    @Nullable
    Draft<N> again() {
        int last = levels.size() - 1;
        return last < 0
                ? null
                : new Draft<>(new ChildPosition<>(anchor, levels.subList(0, last)), levels.get(last).path);
    }

    /** Compares this position with another one that has the same anchor. */
    int compareLevels(ChildPosition<N> other) {
        int common = Math.min(levels.size(), other.levels.size());
        for (int depth = 0; depth < common; depth++) {
            int byLevel = levels.get(depth).compareTo(other.levels.get(depth));
            if (byLevel != 0) {
                return byLevel;
            }
        }
        return Integer.compare(levels.size(), other.levels.size());
    }

    void write(WireOutput out) {
        Ids.writeOptional(anchor, out);
        out.writeSize(levels.size());
        for (Level level : levels) {
            PATH.write(level.path, out);
            out.writeDot(level.operation.replica(), level.operation.counter());
        }
    }

    static <N> ChildPosition<N> read(WireInput in) {
        N anchor = Ids.readOptional(in);
        List<Level> levels = new ArrayList<>();
        for (int left = in.readSize(); left > 0; left--) {
            levels.add(new Level(PATH.read(in), in.readDot(Dot::new)));
        }
        return new ChildPosition<>(anchor, levels);
    }
}
