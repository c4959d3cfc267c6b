// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.tree;

import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import org.crdt4j.tree.TreeOperation.Move;
import org.crdt4j.tree.TreeOperation.Rename;
import org.jspecify.annotations.Nullable;

/**
 * The specification: all operations, by time and dot, are applied one after the other to an empty tree. Operations that would create a
 * cycle or need a node that does not exist are skipped. Independent of replicas and of late arrival.
 *
 * <p>Children are in the order in which they came, until a move brings a position to their parent. From then on the parent has a list of anchors,
 * and its children are sorted by the index of their anchor in that list, and then by the levels of their position.
 */
final class Replay {

    static final String TOP = "(top)";
    static final String TRASH = "(trash)";

    private record Place(String parent, @Nullable String name, Stamp since, ChildPosition<String> position) {}

    private final Map<String, Place> places = new HashMap<>();
    private final Map<String, List<String>> anchors = new HashMap<>();

    private Replay() {}

    static List<TreeNode<String, String>> value(Collection<Made> operations) {
        Replay replay = new Replay();
        operations.stream().sorted(Comparator.comparing(Made::stamp)).forEach(replay::apply);
        return replay.value();
    }

    private void apply(Made made) {
        TreeOperation<String, String> operation = made.operation();
        String node = operation.node();
        Place old = places.get(node);
        if (operation instanceof OrderedMove<String, String> move) {
            apply(move, made.stamp());
        } else if (operation instanceof Move<String, String> move) {
            String parent = move.parent().orElse(TOP);
            if (exists(parent) && !isWithin(parent, node)) {
                String name = move.name().orElse(old == null ? null : old.name);
                if (old != null && old.parent.equals(parent)) {
                    places.put(node, new Place(parent, name, old.since, old.position));
                } else {
                    places.put(node, new Place(parent, name, made.stamp(), ChildPosition.ofAnchor(node)));
                    appendAnchor(parent, node);
                }
            }
        } else if (old != null && operation instanceof Rename<String, String> rename) {
            places.put(node, new Place(old.parent, rename.name(), old.since, old.position));
        } else if (old != null && !old.parent.equals(TRASH)) {
            places.put(node, new Place(TRASH, old.name, made.stamp(), old.position));
        }
    }

    private void apply(OrderedMove<String, String> move, Stamp stamp) {
        String parent = move.parent().orElse(TOP);
        if (!exists(parent)) {
            return;
        }
        ChildPosition<String> position = move.position().by(stamp.dot());
        anchors.putIfAbsent(parent, new ArrayList<>(childrenOf(parent, byParent())));
        addAnchors(parent, move.anchors());
        appendAnchor(parent, position.anchor());
        if (!isWithin(parent, move.node())) {
            Place old = places.get(move.node());
            places.put(
                    move.node(), new Place(parent, move.name().orElse(old == null ? null : old.name), stamp, position));
        }
    }

    private void addAnchors(String parent, List<String> listed) {
        List<String> known = anchors.get(parent);
        for (int index = 0; index < listed.size(); index++) {
            if (!known.contains(listed.get(index))) {
                known.add(index == 0 ? 0 : known.indexOf(listed.get(index - 1)) + 1, listed.get(index));
            }
        }
    }

    private void appendAnchor(String parent, @Nullable String anchor) {
        List<String> known = anchors.get(parent);
        if (known != null && anchor != null && !known.contains(anchor)) {
            known.add(anchor);
        }
    }

    private boolean exists(String parent) {
        return parent.equals(TOP) || places.containsKey(parent);
    }

    private Map<String, List<String>> byParent() {
        return places.keySet().stream().collect(Collectors.groupingBy(node -> places.get(node).parent));
    }

    private List<String> childrenOf(String parent, Map<String, List<String>> byParent) {
        List<String> known = anchors.get(parent);
        Comparator<Place> order = known == null
                ? Comparator.comparing(Place::since)
                : Comparator.<Place>comparingInt(place -> known.indexOf(place.position.anchor()))
                        .thenComparing(Place::position, ChildPosition::compareLevels);
        return byParent.getOrDefault(parent, List.of()).stream()
                .sorted(Comparator.comparing(places::get, order))
                .toList();
    }

    private boolean isWithin(String inner, String outer) {
        String at = inner;
        while (!at.equals(outer)) {
            Place place = places.get(at);
            if (place == null) {
                return false;
            }
            at = place.parent;
        }
        return true;
    }

    private List<TreeNode<String, String>> value() {
        Map<String, List<String>> byParent = byParent();
        List<TreeNode<String, String>> value = new ArrayList<>();
        List<String> pile = new ArrayList<>(List.of(TOP));
        while (!pile.isEmpty()) {
            String node = pile.remove(pile.size() - 1);
            Place place = places.get(node);
            if (place != null) {
                Optional<String> parent = place.parent.equals(TOP) ? Optional.empty() : Optional.of(place.parent);
                value.add(new TreeNode<>(node, parent, Optional.ofNullable(place.name)));
            }
            List<String> below = childrenOf(node, byParent);
            for (int index = below.size() - 1; index >= 0; index--) {
                pile.add(below.get(index));
            }
        }
        return value;
    }
}
