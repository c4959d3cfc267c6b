// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;
import org.crdt4j.crdt.PositionPath;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.jspecify.annotations.Nullable;

/**
 * A position in a dense order: there is always another one between any two. Positions can be compared without any other data.
 *
 * <p>A position is a path in a tree like that of Weidner and Kleppmann, "The Art of the Fugue", 2023, so concurrent inserts are not
 * interleaved.
 */
public final class Position implements Comparable<Position> {

    /* Trees use the same paths, so the path is in a lower package. This class is its name in the API of lists. */
    private final PositionPath path;

    private Position(PositionPath path) {
        this.path = path;
    }

    /** Returns a new position between two others. See {@link PositionPath#between}. */
    static Position between(@Nullable Position left, @Nullable Position right, Dot event, long previous) {
        return new Position(PositionPath.between(
                left == null ? null : left.path, right == null ? null : right.path, event, previous));
    }

    @Override
    public int compareTo(Position other) {
        return path.compareTo(other.path);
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
        WireFormat<PositionPath> paths = PositionPath.format();
        return new WireFormat<>() {
            @Override
            public void write(Position position, WireOutput out) {
                paths.write(position.path, out);
            }

            @Override
            public Position read(WireInput in) {
                return new Position(paths.read(in));
            }
        };
    }
}
