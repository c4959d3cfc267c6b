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
import org.crdt4j.crdt.WireInput;
import org.crdt4j.crdt.WireOutput;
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
        return new Format<>();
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

    /** Writes one number for the kind and the optional parts, then the node and the parts. */
    final class Format<N, V> implements WireFormat<TreeOperation<N, V>> {

        private static final int WITH_PARENT = 1;
        private static final int WITH_NAME = 2;
        private static final int RENAME = 4;
        private static final int REMOVE = 5;

        private Format() {}

        @Override
        public void write(TreeOperation<N, V> operation, WireOutput out) {
            if (operation instanceof Move<N, V> move) {
                out.writeCount((move.parent.isPresent() ? WITH_PARENT : 0) + (move.name.isPresent() ? WITH_NAME : 0));
                out.writeKey(move.node);
                move.parent.ifPresent(out::writeKey);
                move.name.ifPresent(out::writeValue);
            } else if (operation instanceof Rename<N, V> rename) {
                out.writeCount(RENAME);
                out.writeKey(rename.node);
                out.writeValue(rename.name);
            } else if (operation instanceof OrderedMove<N, V> ordered) {
                /* Older releases refuse another number as damage, but keep an object that has a mark. */
                out.writeCount(REMOVE);
                out.writeMark();
                ordered.write(out);
            } else {
                out.writeCount(REMOVE);
                out.writeKey(operation.node());
            }
        }

        @Override
        @SuppressWarnings("unchecked")
        public TreeOperation<N, V> read(WireInput in) {
            long kind = in.readCount();
            if (kind > REMOVE) {
                throw WireInput.corrupt("no operation of a tree: " + kind);
            }
            if (kind == REMOVE) {
                N removed = (N) in.readKeyOrMark();
                return removed == null ? OrderedMove.read(in) : new Remove<>(removed);
            }
            N node = (N) in.readKey();
            if (kind == RENAME) {
                return new Rename<>(node, (V) in.readValue());
            }
            Optional<N> parent = (kind & WITH_PARENT) == 0 ? Optional.empty() : Optional.of((N) in.readKey());
            Optional<V> name = (kind & WITH_NAME) == 0 ? Optional.empty() : Optional.of((V) in.readValue());
            return new Move<>(node, parent, name);
        }
    }
}
