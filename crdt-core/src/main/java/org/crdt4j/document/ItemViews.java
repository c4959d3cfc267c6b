// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.IntStream;
import org.crdt4j.internal.Contents;
import org.jspecify.annotations.Nullable;

/**
 * Finds the stored item behind each one that a constructor has shown. If the record has no equal item, the constructor is asked what it
 * makes of the stored one alone. A stored item is the <i>source</i> of a shown one, a <i>copy</i> of a source that the constructor has merged
 * with it, or <i>unseen</i>: left out by the constructor, or added since.
 */
final class ItemViews {

    static final int NONE = -1;

    private final CollectionItems items;
    private final List<Object> stored;
    private final List<Object> shown;
    private final UnaryOperator<@Nullable Object> view;

    /* the keys of what the constructor shows without any stored item */
    private final Set<Object> supplied = new HashSet<>();

    /* for each stored item, the key under which it is shown; null if it is left out even when it is alone */
    private final List<@Nullable Object> keys = new ArrayList<>();

    /* for each shown item, the index of its source; for each stored item, the index of the shown one for which it stands */
    private final int[] sources;
    private final int[] shownAs;

    /* the shown items that come from stored ones, although it is not known from which */
    private final BitSet untraced = new BitSet();

    ItemViews(CollectionItems items, List<Object> stored, List<Object> shown, UnaryOperator<@Nullable Object> view) {
        this.items = items;
        this.stored = stored;
        this.shown = shown;
        this.view = view;
        sources = new int[shown.size()];
        shownAs = new int[stored.size()];
        Arrays.fill(shownAs, NONE);
    }

    /**
     * Finds the sources and the copies.
     *
     * @param whole the set, the list or the map of the shown items
     * @param edited further items, with which the constructor can be asked
     */
    void match(Object whole, List<Object> edited, boolean isCurrent) {
        Objects.requireNonNullElse(viewOf(List.of()), List.of()).forEach(item -> supplied.add(hashKeyOf(item)));
        Map<Object, Integer> indexes = new HashMap<>();
        for (int index = 0; index < shown.size(); index++) {
            indexes.putIfAbsent(hashKeyOf(shown.get(index)), index);
        }
        List<Object> sought = new ArrayList<>();
        for (Object item : stored) {
            Object image = indexes.containsKey(hashKeyOf(item)) ? item : imageOf(item);
            sought.add(items.keyOf(image == null ? item : image));
            if (image != null && !indexes.containsKey(hashKeyOf(image)) && items.has(whole, image)) {
                image = equivalentOf(image);
            }
            keys.add(image == null ? null : hashKeyOf(image));
        }
        findSources(sought, edited);
        for (int index = 0; index < sources.length; index++) {
            if (sources[index] >= 0) {
                shownAs[sources[index]] = index;
            }
        }
        findCopies(indexes);
        if (isCurrent) {
            pairTheRest();
        }
    }

    /* Returns the shown item that a set or a map with a comparator takes for another one. */
    private Object equivalentOf(Object item) {
        Object alone = view.apply(items.valueOf(List.of(item)));
        return shown.stream()
                .filter(any -> alone != null && items.has(alone, any) && !supplied.contains(hashKeyOf(any)))
                .findFirst()
                .orElse(item);
    }

    /* Of several equal items, a constructor that keeps the end of a list shows the last ones. */
    private void findSources(List<Object> sought, List<Object> edited) {
        List<Object> wanted = new ArrayList<>(shown.stream().map(items::keyOf).toList());
        boolean isReversed = items.mayHaveEqualKeys() && stored.size() > shown.size() && keepsTheEnd(edited);
        if (isReversed) {
            Collections.reverse(wanted);
            Collections.reverse(sought);
        }
        int[] found = items.originsOf(wanted, sought);
        for (int index = 0; index < found.length; index++) {
            int source = isReversed && found[index] >= 0 ? sought.size() - 1 - found[index] : found[index];
            sources[isReversed ? found.length - 1 - index : index] = source;
        }
    }

    /* Returns whether further items change the view at the end of the list, and not at its start. */
    private boolean keepsTheEnd(List<Object> edited) {
        List<Object> further = joined(edited, stored.subList(0, 1));
        List<Object> present = viewOf(stored);
        return Contents.areSame(present, viewOf(joined(further, stored)))
                && !Contents.areSame(present, viewOf(joined(stored, further)));
    }

    private static List<Object> joined(List<Object> first, List<Object> second) {
        List<Object> all = new ArrayList<>(first);
        all.addAll(second);
        return all;
    }

    /** Returns the indexes of the shown items whose sources are not known, so that they can be neither changed nor removed. */
    IntStream untraced() {
        return untraced.stream();
    }

    /** Returns the index of the stored item behind a shown one, or a negative number if it has been removed since or was never stored. */
    int sourceOf(int shownIndex) {
        return sources[shownIndex];
    }

    /** Returns the index of the shown item of which a stored one is the source or a copy, or {@link #NONE}. */
    int shownAs(int storedIndex) {
        return shownAs[storedIndex];
    }

    /** Returns what the constructor makes of an item alone: null if it leaves it out, and the item itself if it refuses it. */
    @Nullable
    Object imageOf(Object item) {
        List<Object> images = viewOf(List.of(item));
        return images == null
                ? item
                : images.stream()
                        .filter(image ->
                                hashKeyOf(image).equals(hashKeyOf(item)) || !supplied.contains(hashKeyOf(image)))
                        .findFirst()
                        .orElse(null);
    }

    private void findCopies(Map<Object, Integer> indexes) {
        BitSet copies = new BitSet();
        boolean hasOtherItem = false;
        for (int index = 0; index < shownAs.length; index++) {
            if (shownAs[index] == NONE && keys.get(index) != null) {
                copies.set(index, indexes.containsKey(keys.get(index)));
                hasOtherItem |= !copies.get(index);
            }
        }
        /* A constructor that shows only one item also shows two equal ones as one, so these stay if it has left out any other. */
        boolean staysUnseen = shown.size() == 1 && hasOtherItem;
        copies.stream().forEach(index -> {
            int original = Objects.requireNonNull(indexes.get(keys.get(index)));
            if (!items.mayHaveEqualKeys() || (!staysUnseen && mergesCopiesOf(shown.get(original)))) {
                shownAs[index] = original;
            }
        });
    }

    private boolean mergesCopiesOf(Object item) {
        List<Object> ofTwo = viewOf(List.of(item, item));
        if (ofTwo != null) {
            return Contents.areSame(ofTwo, viewOf(List.of(item)));
        }
        List<Object> withCopy = new ArrayList<>(shown); // the constructor wants more items
        withCopy.add(0, item);
        return Contents.areSame(viewOf(withCopy), viewOf(withCopy.subList(1, withCopy.size())));
    }

    /* What a constructor makes of an item may depend on the others, as when it numbers them. The rest is then paired in its order, if the
     * constructor confirms that: it has to give the shown items with these sources, and not without them.
     */
    private void pairTheRest() {
        int[] paired = sources.clone();
        BitSet pairs = new BitSet();
        int next = 0;
        for (int index = 0; index < sources.length; index++) {
            if (sources[index] < 0 && !supplied.contains(hashKeyOf(shown.get(index)))) {
                while (next < shownAs.length && (shownAs[next] != NONE || keys.get(next) == null)) {
                    next++;
                }
                if (next < shownAs.length) {
                    paired[index] = next++;
                    pairs.set(index);
                }
            }
        }
        if (pairs.isEmpty() || giveShown(sources)) {
            return;
        } else if (!giveShown(paired)) {
            untraced.or(pairs);
            return;
        }
        pairs.stream().forEach(index -> {
            sources[index] = paired[index];
            shownAs[paired[index]] = index;
        });
    }

    private boolean giveShown(int[] indexes) {
        List<Object> some = IntStream.of(indexes)
                .filter(index -> index >= 0)
                .mapToObj(stored::get)
                .toList();
        return Contents.areSame(items.valueOf(shown), view.apply(items.valueOf(some)));
    }

    private @Nullable List<Object> viewOf(List<Object> some) {
        Object value = view.apply(items.valueOf(some));
        return value == null ? null : items.in(value);
    }

    private Object hashKeyOf(Object item) {
        return Contents.keyOf(items.keyOf(item));
    }
}
