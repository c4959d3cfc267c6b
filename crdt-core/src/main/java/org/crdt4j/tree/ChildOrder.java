// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.NavigableSet;
import java.util.Objects;
import java.util.TreeMap;
import java.util.TreeSet;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.PositionPath;
import org.crdt4j.tree.Branch.Node;
import org.jspecify.annotations.Nullable;

/**
 * The ordered children of one parent, and its anchors. An anchor is the place of a node that was put there without a position. It stays when the
 * node leaves, so the positions that follow it keep their meaning.
 */
final class ChildOrder<N, V> {

    /* Each anchor has a label, by which keys are compared. Labels never leave this replica: a state has only the order of the anchors. */

    private static final ReplicaId LABELLER = ReplicaId.of(0);

    private final Map<N, PositionPath> labels = new HashMap<>();
    private final NavigableMap<PositionPath, N> anchors = new TreeMap<>();
    private final NavigableSet<Node<N, V>> children = new TreeSet<>(ChildOrder::compare);
    private boolean isSuspended;

    /**
     * A position that can be compared with those of its siblings.
     *
     * @param label the label of its anchor; null if it has none
     */
    record SortKey<N>(@Nullable PositionPath label, ChildPosition<N> position) implements Comparable<SortKey<N>> {

        @Override
        public int compareTo(SortKey<N> other) {
            int byAnchor = (label == null || other.label == null)
                    ? Boolean.compare(label != null, other.label != null)
                    : label.compareTo(other.label);
            return byAnchor != 0 ? byAnchor : position.compareLevels(other.position);
        }
    }

    /**
     * Adds the anchors of a list that are missing, each directly after its predecessor in the list, and the first one at the start.
     *
     * @param added gets the new anchors
     */
    void addAnchors(List<N> ids, List<N> added) {
        PositionPath preceding = null;
        for (N id : ids) {
            PositionPath label = labels.get(id);
            if (label == null) {
                label = addAnchor(id, preceding);
                added.add(id);
            }
            preceding = label;
        }
    }

    /** Adds an anchor that is missing at the end. */
    void appendAnchor(N id) {
        addAnchor(id, anchors.isEmpty() ? null : anchors.lastKey());
    }

    private PositionPath addAnchor(N id, @Nullable PositionPath preceding) {
        PositionPath first = anchors.isEmpty() ? null : anchors.firstKey();
        PositionPath following = preceding == null ? first : anchors.higherKey(preceding);
        PositionPath label =
                PositionPath.between(preceding, following, new Dot(LABELLER, labels.size() + 1L), labels.size());
        labels.put(id, label);
        anchors.put(label, id);
        return label;
    }

    void removeAnchors(List<N> ids) {
        ids.forEach(id -> anchors.remove(labels.remove(id)));
    }

    List<N> anchors() {
        return List.copyOf(anchors.values());
    }

    boolean hasAnchorOf(ChildPosition<N> position) {
        return position.anchor() == null || labels.containsKey(position.anchor());
    }

    /** Returns the key of a position whose anchor is here. */
    SortKey<N> keyOf(ChildPosition<N> position) {
        N anchor = position.anchor();
        return new SortKey<>(anchor == null ? null : Objects.requireNonNull(labels.get(anchor)), position);
    }

    /* Only operations with the same dot have equal keys. */
    private static <N, V> int compare(Node<N, V> one, Node<N, V> other) {
        if (one == other) {
            return 0;
        }
        int byKey = Objects.requireNonNull(one.key()).compareTo(Objects.requireNonNull(other.key()));
        return byKey != 0 ? byKey : Objects.requireNonNull(one.order).compareTo(Objects.requireNonNull(other.order));
    }

    boolean contains(Node<N, V> child) {
        return children.contains(child);
    }

    /** Adds a child that has its key, and returns the one that follows it; null if it is the last, or if sorting is suspended. */
    @Nullable
    Node<N, V> add(Node<N, V> child) {
        if (isSuspended) {
            return null;
        }
        children.add(child);
        return children.higher(child);
    }

    void remove(Node<N, V> child) {
        children.remove(child);
    }

    /** Forgets the children, and takes none until {@link #resume}. Returns false if sorting was suspended already. */
    boolean suspend() {
        boolean wasSorted = !isSuspended;
        isSuspended = true;
        children.clear();
        return wasSorted;
    }

    void resume() {
        isSuspended = false;
    }

    int size() {
        return children.size();
    }
}
