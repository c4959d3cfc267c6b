// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.RepairDots;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.Revival;
import org.crdt4j.causality.RevivalSurvivors;
import org.jspecify.annotations.Nullable;

/** Brings back the expired elements of a text or list, in the order of an earlier store; see {@link SequenceStore#revived}. */
final class SequenceRevival {

    /* A deletion drops the elements to which concurrent inserts were attached, and the copies of another replica do not know these inserts.
     * Only a store from before shows where they belong. So the elements that are out of order are moved, by copying them too. The
     * copies of the leader are never moved, and a replica's move of its own element causes no further move, so this ends. */

    private static final int ABSENT = -1;

    private final SequenceStore present;
    private final Order earlier;
    private final Revival revival;
    private final RepairDots events;

    /* the names of the visible elements of both stores */
    private final List<Dot> now;
    private final List<Dot> then;

    /* the earlier names, but only one for an element of which the earlier store had several copies */
    private final Set<Dot> distinct;

    /* the replica whose copies the other elements are arranged around; null if there are no copies yet */
    private final @Nullable ReplicaId leader;

    private final RevivalSurvivors survivors;
    private final boolean precedesDeletion;

    /* whether an earlier element has expired, or has given way to the copy of another replica */
    private final boolean isDisplaced;

    SequenceRevival(SequenceStore present, SequenceStore earlier, Revival revival, RepairDots events) {
        this.present = present;
        this.earlier = earlier.order();
        this.revival = revival;
        this.events = events;
        now = names(present.order());
        then = names(this.earlier);
        survivors = new RevivalSurvivors(now, revival, events);
        precedesDeletion = then.stream().anyMatch(revival.expired()::covers);
        Map<Dot, Dot> chosen = new HashMap<>();
        for (Dot name : then) {
            chosen.merge(
                    survivors.originalOf(name), name, (one, other) -> other.equals(survivors.of(other)) ? other : one);
        }
        distinct = new HashSet<>(chosen.values());
        isDisplaced = distinct.stream().anyMatch(this::isDisplaced);
        leader = now.stream()
                .filter(name -> name.equals(survivors.of(name)) && survivors.isRestored(name))
                .map(Dot::replica)
                .min(Comparator.naturalOrder())
                .orElse(null);
    }

    private static List<Dot> names(Order order) {
        List<Dot> names = new ArrayList<>(order.length());
        for (int leaf = 0; leaf < order.leaves(); leaf++) {
            for (int index = 0; index < order.leaf(leaf).size(); index++) {
                Run run = order.run(leaf, index);
                for (int offset = 0; offset < run.length() && !run.removed(); offset++) {
                    names.add(run.dot(offset));
                }
            }
        }
        return names;
    }

    private boolean isDisplaced(Dot name) {
        Dot survivor = survivors.of(name);
        if (survivor == null) {
            return survivors.isLost(name)
                    || (revival.restores() && revival.expired().covers(name));
        }
        return !survivor.equals(name)
                && (revival.expired().covers(name)
                        || survivor.replica().id() != name.replica().id());
    }

    /** Returns the delta of the elements. */
    SequenceStore elements() {
        List<Span> inserted = isDisplaced ? insert(anchors()) : List.of();
        CausalContext dropped = survivors.dropped();
        if (!dropped.isEmpty()) {
            events.next(); // like any removal from a sequence, this one needs an event that shows which replicas have
            // it
        }
        return SequenceStore.of(new Elements(present.content(), inserted, dropped), present.content(), true);
    }

    /* returns the present index of each earlier element that stays in its place, and ABSENT for the others */
    private int[] anchors() {
        Map<Dot, Integer> indexes = new HashMap<>();
        now.forEach(name -> indexes.put(name, indexes.size()));
        int[] places = then.stream()
                .map(name -> distinct.contains(name) ? survivors.of(name) : null)
                .mapToInt(survivor -> survivor == null ? ABSENT : Objects.requireNonNull(indexes.get(survivor)))
                .toArray();
        int[] anchors = new int[places.length];
        Arrays.fill(anchors, ABSENT);
        anchors = extended(anchors, places, this::isFixed);
        anchors = extended(anchors, places, name -> !isOwn(name) && survivors.isCopy(name));
        return extended(anchors, places, name -> true);
    }

    /* adds as many of the selected elements as possible, each only between the anchors that were around it */
    private int[] extended(int[] anchors, int[] places, Predicate<Dot> isSelected) {
        int[] between = new int[places.length];
        int high = Integer.MAX_VALUE;
        for (int at = places.length - 1; at >= 0; at--) {
            high = anchors[at] >= 0 ? anchors[at] : high;
            boolean fits = places[at] >= 0 && places[at] < high && isSelected.test(now.get(places[at]));
            between[at] = fits ? places[at] : anchors[at];
        }
        int low = 0;
        for (int at = 0; at < places.length; at++) {
            low = Math.max(low, anchors[at]);
            between[at] = between[at] >= low ? between[at] : ABSENT;
        }
        return increasing(between);
    }

    private static int[] increasing(int[] numbers) {
        int[] kept = new int[numbers.length];
        Arrays.fill(kept, ABSENT);
        IncreasingSubsequence.longestIn(numbers).stream().forEach(at -> kept[at] = numbers[at]);
        return kept;
    }

    private List<Span> insert(int[] anchors) {
        Order order = present.order().copy();
        List<Span> spans = new ArrayList<>();
        int next = 0;
        for (int from = 0, to; from < anchors.length; from = to) {
            to = from + 1;
            if (anchors[from] >= 0) {
                next = anchors[from] + 1;
            } else if (needsCopy(from)) {
                while (to < anchors.length && anchors[to] < 0 && needsCopy(to)) {
                    to++;
                }
                spans.add(insert(order, next + order.length() - now.size(), from, to));
            }
        }
        return spans;
    }

    private boolean needsCopy(int at) {
        Dot survivor = survivors.of(then.get(at));
        return distinct.contains(then.get(at))
                && (survivor == null ? survivors.isLost(then.get(at)) : isMovable(survivor));
    }

    private boolean isFixed(Dot name) {
        return name.replica().equals(leader) && survivors.isRestored(name);
    }

    /* After the deletion, the inserts of other replicas may be out of order in the earlier store too. */
    private boolean isMovable(Dot name) {
        return (isOwn(name) && !isFixed(name)) || (precedesDeletion && !survivors.isCopy(name));
    }

    private boolean isOwn(Dot name) {
        return name.replica().id() == revival.author().id();
    }

    private Span insert(Order order, int index, int from, int to) {
        Dot first = survivors.copy(then.get(from));
        then.subList(from + 1, to).forEach(survivors::copy);
        Object units = earlier.units(from, to);
        Anchor anchor = new Inserter(order).insert(index, order.nameOf(first.replica(), first.counter()), units);
        Dot parent = order.authors().dotOrStart(anchor.parent());
        return new Span(first.replica(), first.counter(), to - from, parent, anchor.isLeft(), units);
    }

    /** Returns the present name of an element; null if it is absent. Includes the copies once {@link #elements} was called. */
    @Nullable
    Dot survivorOf(Dot name) {
        return survivors.of(name);
    }

    /** Returns the present name of the first of some earlier elements that is not absent; null if all are. */
    @Nullable
    Dot firstSurvivor(IntStream earlierIndexes) {
        return earlierIndexes
                .mapToObj(at -> survivors.of(then.get(at)))
                .filter(Objects::nonNull)
                .findFirst()
                .orElse(null);
    }
}
