// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.document;

import java.util.ArrayList;
import java.util.BitSet;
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
 * {@linkplain Rebase Rebases} the edit of a set, a list or a map. A removal takes the source of an item and its copies, see {@link
 * ItemViews}. A new item follows the source of the one before it. Unseen items stay where they are.
 */
final class RebasedItems {

    private final Rebase rebase;
    private final CollectionItems items;
    private final List<Object> stored;
    private final List<Object> shown;
    private final List<Object> edited;
    private final ItemViews views;

    /* for each edited item, the index of the shown one, or a negative number if it is new */
    private final int[] origins;

    /* the shown items that the edit keeps, and those of them that it leaves unchanged */
    private final BitSet kept = new BitSet();
    private final BitSet unchanged = new BitSet();

    private final boolean movesItems;

    /* by the index of a stored item: the edited item that takes its place, and the new ones that follow it */
    private final Map<Integer, Integer> occupants = new HashMap<>();
    private final Map<Integer, List<Object>> followers = new HashMap<>();
    private final Set<Object> newKeys = new HashSet<>();

    private RebasedItems(
            Rebase rebase,
            CollectionItems items,
            List<Object> stored,
            List<Object> shown,
            List<Object> edited,
            ItemViews views) {
        this.rebase = rebase;
        this.items = items;
        this.stored = stored;
        this.shown = shown;
        this.edited = edited;
        this.views = views;
        origins = items.originsOf(keysOf(edited), keysOf(shown));
        for (int index = 0; index < origins.length; index++) {
            if (origins[index] >= 0) {
                kept.set(origins[index]);
                unchanged.set(origins[index], Contents.areSame(shown.get(origins[index]), edited.get(index)));
            }
        }
        int[] ofKept = IntStream.of(origins).filter(origin -> origin >= 0).toArray();
        movesItems = IntStream.range(1, ofKept.length).anyMatch(index -> ofKept[index] < ofKept[index - 1]);
    }

    static Rebased of(
            Rebase rebase,
            CollectionItems items,
            Object stored,
            Object shown,
            Object edited,
            UnaryOperator<@Nullable Object> view) {
        List<Object> storedItems = items.in(stored);
        List<Object> shownItems = items.in(shown);
        List<Object> editedItems = items.in(edited);
        if (storedItems == null || shownItems == null || editedItems == null) {
            return Rebased.asGiven(shown, edited);
        }
        ItemViews views = new ItemViews(items, storedItems, shownItems, view);
        views.match(shown, editedItems, rebase.isCurrent());
        RebasedItems edit = new RebasedItems(rebase, items, storedItems, shownItems, editedItems, views);
        if (views.untraced().anyMatch(index -> !edit.unchanged.get(index))) {
            throw rebase.refusal();
        }
        edit.place();
        return edit.values();
    }

    private List<Object> keysOf(List<Object> some) {
        return some.stream().map(items::keyOf).toList();
    }

    private int sourceOfEdited(int index) {
        return origins[index] < 0 ? ItemViews.NONE : views.sourceOf(origins[index]);
    }

    /* Finds the place of each edited item. To store an order, the kept items exchange their places. */
    private void place() {
        IntStream ofKept =
                IntStream.range(0, origins.length).map(this::sourceOfEdited).filter(source -> source >= 0);
        /* In a LIST, a move is a removal and an insertion, which would undo a concurrent removal. */
        boolean mayMove = movesItems || items.form().kind() != Kind.LIST;
        boolean storesOrder = rebase.isCurrent() ? mayMove && rebase.extent() != Rebase.Extent.NOTHING : movesItems;
        int[] places = (storesOrder && items.isOrdered() ? ofKept.sorted() : ofKept).toArray();
        int last = IntStream.range(0, stored.size())
                        .filter(index -> views.shownAs(index) != ItemViews.NONE)
                        .findFirst()
                        .orElse(0)
                - 1;
        int placed = 0;
        int next = 0; // the shown item that a new one may replace
        for (int index = 0; index < origins.length; index++) {
            if (sourceOfEdited(index) >= 0) {
                last = places[placed++];
                occupants.put(last, index);
            } else if (origins[index] < 0
                    || (rebase.extent() == Rebase.Extent.VALUES
                            && views.untraced().findAny().isEmpty())) {
                if (!storesOrder && next < shown.size() && !kept.get(next) && views.sourceOf(next) >= 0) {
                    last = views.sourceOf(next++);
                }
                followers.computeIfAbsent(last, _ -> new ArrayList<>()).add(edited.get(index));
                newKeys.add(items.keyOf(edited.get(index)));
            }
            next = origins[index] < 0 ? next : origins[index] + 1;
        }
    }

    private Rebased values() {
        Map<Integer, Rebased> ofSources = new HashMap<>();
        occupants.values().forEach(index -> ofSources.put(sourceOfEdited(index), ofKeptItem(index)));
        List<Object> before = new ArrayList<>();
        List<Object> after = new ArrayList<>(followers.getOrDefault(-1, List.of()));
        List<Object> result = new ArrayList<>(after);
        for (int index = 0; index < stored.size(); index++) {
            Object item = stored.get(index);
            int original = views.shownAs(index);
            Integer occupant = occupants.get(index);
            if (occupant != null) {
                Rebased own = Objects.requireNonNull(ofSources.get(index));
                Rebased arriving = Objects.requireNonNull(ofSources.get(sourceOfEdited(occupant)));
                before.add(Objects.requireNonNull(own.before()));
                after.add(Objects.requireNonNull(arriving.after()));
                result.add(Objects.requireNonNull(arriving.result()));
            } else if (original == ItemViews.NONE) {
                if (items.mayHaveEqualKeys() || !newKeys.contains(items.keyOf(item))) { // otherwise it is added again
                    before.add(item);
                    after.add(item);
                }
            } else if (keepsCopiesOf(original)) {
                List.of(before, after, result).forEach(list -> list.add(item));
            } else {
                before.add(asRemoved(item, shown.get(original)));
            }
            after.addAll(followers.getOrDefault(index, List.of()));
            result.addAll(followers.getOrDefault(index, List.of()));
        }
        return new Rebased(items.valueOf(before), items.valueOf(after), items.valueOf(result));
    }

    /* The content of a copy may count, as when a constructor adds up the numbers of two keys. So may its position in a list. */
    private boolean keepsCopiesOf(int original) {
        boolean isInTheWay = !unchanged.get(original) || (movesItems && items.mayHaveEqualKeys());
        return kept.get(original) && !(isInTheWay && rebase.extent() == Rebase.Extent.VALUES);
    }

    /* A map keeps an entry that has been changed since it was shown. */
    private Object asRemoved(Object item, Object original) {
        boolean isChanged = !rebase.isCurrent()
                && items.form().entries() != null
                && !Contents.areSame(views.imageOf(item), original);
        return isChanged ? items.with(item, items.contentOf(original)) : item;
    }

    /* Returns the edit of the source of an edited item, as three items. */
    private Rebased ofKeptItem(int index) {
        Object source = stored.get(sourceOfEdited(index));
        Object original = shown.get(origins[index]);
        Object item = edited.get(index);
        FieldForm contents = items.contents();
        if (contents == null || (items.ids() != null && !items.keyOf(source).equals(items.keyOf(original)))) {
            return Rebased.asGiven(source, unchanged.get(origins[index]) ? source : item);
        }
        Rebased edit = rebase.of(
                contents, items.contentOf(source), items.contentOf(original), items.contentOf(item), content -> {
                    Object image = views.imageOf(items.with(source, content));
                    return image == null ? null : items.contentOf(image);
                });
        return new Rebased(
                items.with(source, edit.before()), items.with(source, edit.after()), items.with(source, edit.result()));
    }
}
