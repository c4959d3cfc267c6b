// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.annotation.InternalApi;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.HybridClock;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.ReplicaContext;
import org.crdt4j.crdt.TextChange;
import org.crdt4j.internal.Contents;
import org.crdt4j.platform.Clocks;
import org.jspecify.annotations.Nullable;

/**
 * Takes texts and lists back to an earlier version by ordinary edits. Elements that both versions have are not touched, so cursors stay and
 * concurrent edits keep their places.
 */
@InternalApi
public final class EarlierVersions {

    /* The names of the elements show where the versions differ. There the values are compared too, since an earlier restore has made copies. */

    private EarlierVersions() {}

    /** Gives a text the value of an earlier version. */
    public static void restore(Text text, Text earlier) {
        for (Splices.Range range : Splices.ranges(text.order(), earlier.order())) {
            int start = range.index();
            String now = text.substring(start, start + range.removed());
            String then = earlier.substring(start, start + range.inserted());
            for (TextChange.Splice splice : Text.difference(now, then).splices()) {
                int at = start + splice.index();
                text.replace(at, at + splice.removed(), splice.inserted());
            }
        }
    }

    /** Gives a list the elements of an earlier version. */
    public static <E> void restore(Sequence<E> list, Sequence<E> earlier) {
        List<E> all = list.value();
        List<E> allEarlier = earlier.value();
        for (Splices.Range range : Splices.ranges(list.order(), earlier.order())) {
            List<E> now = all.subList(range.from(), range.from() + range.removed());
            List<E> then = allEarlier.subList(range.index(), range.index() + range.inserted());
            for (Differences.Hunk hunk : Differences.between(now, then)) {
                int at = range.index() + hunk.otherFrom();
                list.removeRange(at, at + hunk.to() - hunk.from());
                list.addAll(at, then.subList(hunk.otherFrom(), hunk.otherTo()));
            }
        }
    }

    /** Gives a list the items of an earlier version. Those that it still has are moved and set, so they keep their identity. */
    public static <E> void restore(MovableList<E> list, MovableList<E> earlier) {
        int[] indexes = presentIndexes(list, earlier);
        Items<E> before = list.items();
        Set<Integer> kept = Arrays.stream(indexes).boxed().collect(Collectors.toSet());
        for (int index = before.size() - 1; index >= 0; index--) {
            if (!kept.contains(index)) {
                list.remove(index);
            }
        }
        BitSet inOrder = IncreasingSubsequence.longestIn(indexes);
        int place = 0;
        for (int item = 0; item < indexes.length; item++, place++) {
            E value = earlier.get(item);
            if (indexes[item] < 0) {
                String key = earlier.items().key(item);
                list.insert(place, key.equals(value) ? key : null, value); // the item of a KeyOrder keeps its key
                continue;
            }
            int index = list.indexOfKey(before.key(indexes[item]));
            place = inOrder.get(item) ? index : index < place ? place - 1 : place;
            list.move(index, place);
            if (!Contents.areSame(list.get(place), value)) {
                list.set(place, value);
            }
        }
    }

    /* for each earlier item, the index of the same item or of a copy of it; negative if there is none */
    private static <E> int[] presentIndexes(MovableList<E> list, MovableList<E> earlier) {
        Map<Object, Deque<Integer>> newer = new HashMap<>();
        for (int index = 0; index < list.size(); index++) {
            if (earlier.indexOfKey(list.items().key(index)) < 0) {
                newer.computeIfAbsent(Contents.keyOf(list.get(index)), value -> new ArrayDeque<>())
                        .add(index);
            }
        }
        int[] indexes = new int[earlier.size()];
        for (int item = 0; item < indexes.length; item++) {
            int same = list.indexOfKey(earlier.items().key(item));
            Deque<Integer> copies = same < 0 ? newer.get(Contents.keyOf(earlier.get(item))) : null;
            indexes[item] = copies == null || copies.isEmpty() ? same : copies.remove();
        }
        return indexes;
    }

    /** Gives a text the characters and marks of an earlier version. */
    public static void restore(RichText text, RichText earlier) {
        RichStore then = earlier.frozenStore();
        Text plain = new Text(ReplicaContext.of(ReplicaId.of(0), new HybridClock(Clocks.EPOCH), () -> 0), then.text());
        text.edit(live -> restore(live, plain));
        MarkRanges now = MarkRanges.of(text.frozenStore());
        Map<String, List<Stretch>> changes = new TreeMap<>();
        MarkRanges.of(then)
                .forEachPart(
                        0,
                        earlier.length(),
                        (start, end, wanted) -> now.forEachPart(
                                start,
                                end,
                                (from, to, present) -> compare(from, to, present.marks(), wanted.marks(), changes)));
        changes.forEach((name, stretches) -> stretches.forEach(stretch -> stretch.writeTo(text, name)));
    }

    /** A range that is to get the value of a mark, or none if that is null. */
    private record Stretch(int from, int to, @Nullable Mark mark) {

        void writeTo(RichText text, String name) {
            Object value = mark == null ? null : mark.value();
            if (mark == null || value == null) {
                text.unmark(from, to, name);
            } else if (mark.includesEnd()) {
                text.markExactly(from, to, name, value);
            } else {
                text.mark(from, to, name, value);
            }
        }
    }

    private static void compare(
            int from, int to, Map<String, Mark> present, Map<String, Mark> wanted, Map<String, List<Stretch>> changes) {
        Set<String> names = new HashSet<>(present.keySet());
        names.addAll(wanted.keySet());
        for (String name : names) {
            Mark is = present.get(name);
            Mark was = wanted.get(name);
            if (is == null || was == null || !Objects.equals(is.value(), was.value())) {
                List<Stretch> stretches = changes.computeIfAbsent(name, none -> new ArrayList<>());
                Stretch last = stretches.isEmpty() ? null : stretches.get(stretches.size() - 1);
                boolean goesOn = last != null && last.to == from && Objects.equals(last.mark, was);
                stretches.add(new Stretch(goesOn ? stretches.remove(stretches.size() - 1).from : from, to, was));
            }
        }
    }

    /** Returns the events of the marks whose value no character shows any more. */
    public static CausalContext hiddenMarks(RichText text) {
        RichStore store = text.frozenStore();
        Set<Mark> shown = new HashSet<>();
        MarkRanges.of(store)
                .forEachPart(
                        0,
                        text.length(),
                        (from, to, marks) -> shown.addAll(marks.marks().values()));
        MutableCausalContext hidden = new MutableCausalContext();
        store.marks().forEach((key, writes) -> {
            for (MarkWrite write : MarkWrite.under(key, writes)) {
                if (write.mark().value() != null && !shown.contains(write.mark())) {
                    hidden.add(write.dot().replica(), write.dot().counter());
                }
            }
        });
        return hidden.snapshot();
    }
}
