// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
import org.crdt4j.error.IncompatibleTypeException;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;
import org.crdt4j.tree.ChildPosition.Draft;
import org.jspecify.annotations.Nullable;

/**
 * An operation that puts a node at a position among the children of a parent, whether the node already exists or not. Methods such as {@link
 * MovableTree#addAfter} and {@link MovableTree#moveBefore} prepare it. Immutable.
 *
 * @param <N> the ids of the nodes
 * @param <V> the names of the nodes
 */
@DefaultSerializer(CrdtSerializer.class)
@com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
@SuppressWarnings("serial") // the serial form is written, and no field
public final class OrderedMove<N, V> implements TreeOperation<N, V>, Serializable {

    private static final int NUMBER = 6;

    private final Move<N, V> move;
    private final Draft<N> position;

    /* the children that the author saw, if they were not ordered yet */
    private final List<N> anchors;

    OrderedMove(Move<N, V> move, Draft<N> position, List<N> anchors) {
        this.move = move;
        this.position = position;
        this.anchors = List.copyOf(anchors);
    }

    /** Returns what an operation moves, with or without a position; null if it is a rename or a removal. */
    static <N, V> @Nullable Move<N, V> moveOf(TreeOperation<N, V> operation) {
        if (operation instanceof Move<N, V> plain) {
            return plain;
        }
        return operation instanceof OrderedMove<N, V> ordered ? ordered.move : null;
    }

    @Override
    public N node() {
        return move.node();
    }

    /**
     * Returns the new parent of the node.
     *
     * @return its id; empty for the top
     */
    public Optional<N> parent() {
        return move.parent();
    }

    /**
     * Returns the new name of the node.
     *
     * @return the name; empty if it keeps the current one
     */
    public Optional<V> name() {
        return move.name();
    }

    Draft<N> position() {
        return position;
    }

    List<N> anchors() {
        return anchors;
    }

    /** Writes what follows the mark of a later format. */
    void write(WireOutput out) {
        out.writeCount(NUMBER);
        out.writeKey(move.node());
        Ids.writeOptional(move.parent().orElse(null), out);
        out.writeCount(move.name().isPresent() ? 1 : 0);
        move.name().ifPresent(out::writeValue);
        position.write(out);
        Ids.writeAll(anchors, out);
    }

    @SuppressWarnings("unchecked") // the application chooses the class of its names
    static <N, V> OrderedMove<N, V> read(WireInput in) {
        long number = in.readCount();
        if (number != NUMBER) {
            throw new IncompatibleTypeException("the operation " + number
                    + " of a tree, which this version of crdt4j does not know: update crdt4j at this replica");
        }
        N node = Ids.read(in);
        Optional<N> parent = Optional.ofNullable(Ids.readOptional(in));
        Optional<V> name = in.readFlag() ? Optional.of((V) in.readValue()) : Optional.empty();
        return new OrderedMove<>(new Move<>(node, parent, name), Draft.read(in), Ids.readAll(in));
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof OrderedMove<?, ?> other
                && move.equals(other.move)
                && position.equals(other.position)
                && anchors.equals(other.anchors);
    }

    @Override
    public int hashCode() {
        return Objects.hash(move, position);
    }

    @Override
    public String toString() {
        return "OrderedMove[node=" + node() + ", parent=" + parent() + ", name=" + name() + "]";
    }

    private Object writeReplace() {
        return SerialForm.of(this);
    }
}
