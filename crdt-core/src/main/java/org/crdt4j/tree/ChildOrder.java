// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.Comparator;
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
import org.jspecify.annotations.Nullable;

/**
 * The ordered children of one parent, and its anchors. An anchor is the place of a node that was put there without a position. It stays when the
 * node leaves, so the positions that follow it keep their meaning.
 *
 * @param <N> the ids of the nodes
 * @param <C> the children
 */
final class ChildOrder<N, C> {

    /* Each anchor has a label, by which keys are compared. Labels never leave this replica: a state has only the order of the anchors. */

    private static final ReplicaId LABELLER = ReplicaId.of(0);

    private final Map<N, PositionPath> labels = new HashMap<>();
    private final NavigableMap<PositionPath, N> anchors = new TreeMap<>();
    private final NavigableSet<C> children;
    private boolean isSuspended;

    ChildOrder(Comparator<C> byKey) {
        children = new TreeSet<>(byKey);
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

    boolean contains(C child) {
        return children.contains(child);
    }

    /** Adds a child that has its key, and returns the one that follows it; null if it is the last, or if sorting is suspended. */
    @Nullable
    C add(C child) {
        if (isSuspended) {
            return null;
        }
        children.add(child);
        return children.higher(child);
    }

    void remove(C child) {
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
