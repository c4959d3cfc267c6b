// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import com.esotericsoftware.kryo.DefaultSerializer;
import java.io.Serializable;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.UnaryOperator;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.crdt.WireFormat;
import org.crdt4j.serial.CrdtSerializer;
import org.crdt4j.serial.SerialForm;
import org.crdt4j.serial.VersionedCrdtSerializer;

/**
 * An operation of a {@link MovableTree} on one node, prepared by the tree's own methods.
 *
 * @param <N> the ids of the nodes
 * @param <V> the names of the nodes
 */
public sealed interface TreeOperation<N, V> extends Reissuable.Operation<TreeOperation<N, V>>
        permits TreeOperation.Move, TreeOperation.Rename, TreeOperation.Remove, OrderedMove {

    /**
     * Returns the node that the operation changes.
     *
     * @return its id
     */
    N node();

    @Override
    @InternalApi
    default TreeOperation<N, V> renamed(UnaryOperator<CausalContext> names) {
        return this;
    }

    /** A move with a name may have added its node. */
    @Override
    @InternalApi
    default List<?> createdKeys() {
        Move<N, V> move = OrderedMove.moveOf(this);
        return move != null && move.name.isPresent() ? List.of(node()) : List.of();
    }

    @Override
    @InternalApi
    default List<?> neededKeys() {
        Move<N, V> move = OrderedMove.moveOf(this);
        return move != null && move.parent.isPresent() ? List.of(node(), move.parent.get()) : List.of(node());
    }

    /**
     * Returns the format of the operations.
     *
     * @param <N> the ids of the nodes
     * @param <V> the names of the nodes
     */
    static <N, V> WireFormat<TreeOperation<N, V>> format() {
        return new OperationFormat<>();
    }

    /**
     * Puts a node at a place, whether it already exists or not.
     *
     * @param <N> the ids of the nodes
     * @param <V> the names of the nodes
     * @param node the node
     * @param parent its new parent; empty for the top
     * @param name its new name; empty to keep the current one
     */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Move<N, V>(N node, Optional<N> parent, Optional<V> name) implements TreeOperation<N, V>, Serializable {

        /** Refuses null. */
        public Move {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(parent, "parent");
            Objects.requireNonNull(name, "name");
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }

    /**
     * Renames a node.
     *
     * @param <N> the ids of the nodes
     * @param <V> the names of the nodes
     * @param node the node
     * @param name its new name
     */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Rename<N, V>(N node, V name) implements TreeOperation<N, V>, Serializable {

        /** Refuses null. */
        public Rename {
            Objects.requireNonNull(node, "node");
            Objects.requireNonNull(name, "name");
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }

    /**
     * Moves a node to the trash.
     *
     * @param <N> the ids of the nodes
     * @param <V> the names of the nodes
     */
    @DefaultSerializer(CrdtSerializer.class)
    @com.esotericsoftware.kryo.kryo5.DefaultSerializer(VersionedCrdtSerializer.class)
    record Remove<N, V>(N node) implements TreeOperation<N, V>, Serializable {

        /** Refuses null. */
        public Remove {
            Objects.requireNonNull(node, "node");
        }

        private Object writeReplace() {
            return SerialForm.of(this);
        }
    }
}
