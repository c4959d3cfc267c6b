// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.MutableCausalContext;
import org.crdt4j.causality.Reissuable;
import org.crdt4j.sequence.Differences.Hunk;
import org.jspecify.annotations.Nullable;

/**
 * {@linkplain Reissuable Issues} the delta of a text or list again. The parent of an insert may be left out, so each insert goes beside its
 * nearest neighbour that the present state shows. Used once.
 */
final class SequenceReissue {

    private final SequenceStore own;
    private final EditStates<SequenceStore> at;
    private final DeviceEdit edit;
    private final List<Span> inserted = new ArrayList<>();

    /* the order in which the user had the elements, and the present one with the inserts so far */
    private final Order made;
    private Order order;

    SequenceReissue(SequenceStore own, EditStates<SequenceStore> at, DeviceEdit edit) {
        this.own = own;
        this.at = at;
        this.edit = edit;
        made = at.after().order();
        order = at.present().order();
    }

    SequenceStore delta() {
        if (edit.purpose() == DeviceEdit.Purpose.MATCH) {
            match();
            return own.bottom();
        }
        List<Span> spans = own.all().spans();
        CausalContext removed = removedBy(spans);
        if (!own.isPartial() && spans.isEmpty() && !edit.isOnOtherDefaults()) { // a deletion leaves no tombstones
            CausalContext present = CausalContext.of(at.present());
            CausalContext deleted = present.minus(present.minus(edit.names().of(removed)));
            edit.remove(deleted);
            edit.clears(() -> visibleOf(removed));
            return own.bottom();
        }
        CausalContext visible = visibleOf(removed);
        if (own.isPartial() && !edit.isOnOtherDefaults()) { // it names only what its user saw
            edit.takes(() -> visible);
        } else {
            edit.clears(() -> visible);
        }
        spans.stream().filter(span -> edit.isNew(span.name())).forEach(this::insert);
        /* It also names what is gone already, since a deletion that has gone ahead of it may still be refused. */
        CausalContext named = visible.join(edit.known(removed));
        return SequenceStore.of(new Elements(own.content(), inserted, named), own.content(), true);
    }

    /* returns the old names of the earlier elements that the edit has removed */
    private CausalContext removedBy(List<Span> spans) {
        MutableCausalContext removed = new MutableCausalContext(own.all().removedElsewhere());
        spans.stream()
                .filter(span -> span.isRemoved() && !edit.isNew(span.name()))
                .forEach(span -> removed.addAll(span.context()));
        if (!own.isPartial()) {
            removed.addAll(CausalContext.of(at.before().within(edit.changed())).minus(CausalContext.of(own)));
        }
        return removed.snapshot();
    }

    private CausalContext visibleOf(CausalContext removed) {
        List<Names.Range> ranges = new ArrayList<>();
        edit.names()
                .of(removed)
                .forEachInterval((origin, low, high) ->
                        ranges.add(new Names.Range(origin, low, Math.toIntExact(high - low + 1))));
        MutableCausalContext visible = new MutableCausalContext();
        new Names(ranges).visibleIn(order).forEach(range -> add(range, visible));
        if (removed.origins().stream().anyMatch(edit::isDefault)
                && defaultsIn(made).isEmpty()
                && hasNoEditsOfOthers()) {
            defaultsIn(order).forEach(range -> add(range, visible)); // the user wants no defaults here
        }
        return visible.snapshot();
    }

    private static void add(Names.Range range, MutableCausalContext names) {
        names.addInterval(range.origin(), range.first(), range.last());
    }

    private List<Names.Range> defaultsIn(Order some) {
        return Names.in(some, 0, some.length()).ranges().stream()
                .filter(range -> edit.isDefault(range.origin()))
                .toList();
    }

    private boolean hasNoEditsOfOthers() {
        return Names.in(order, 0, order.length()).ranges().stream()
                .allMatch(range ->
                        edit.isDefault(range.origin()) || range.origin().equals(edit.author()));
    }

    /* Other inserts may lie between the elements of a span, so each of its runs gets a place of its own. */
    private void insert(Span span) {
        Object units = span.units();
        if (units == null) {
            return;
        }
        int[] done = {0};
        Names.of(span.origin(), span.first(), span.length()).forEachRun(made, (place, count) -> {
            if (edit.keeps(place != null && !made.isRemoved(place))) {
                int index = place == null ? order.length() : indexFor(place, count);
                Dot first = edit.add(new Dot(span.origin(), span.first() + done[0]), count);
                insert(index, first, own.content().slice(units, done[0], done[0] + count));
            }
            done[0] += count;
        });
    }

    private void insert(int index, Dot first, Object units) {
        order = inserted.isEmpty() ? order.copy() : order;
        Anchor anchor = new Inserter(order).insert(index, order.nameOf(first.replica(), first.counter()), units);
        Dot parent = order.authors().dotOrStart(anchor.parent());
        inserted.add(new Span(first.replica(), first.counter(), Content.length(units), parent, anchor.isLeft(), units));
        noteAnchor(parent);
    }

    /* An edit that is held back is issued after all waiting ones, so it may get an anchor that a later edit has inserted. */
    private void noteAnchor(@Nullable Dot anchor) {
        if (anchor != null && edit.purpose() == DeviceEdit.Purpose.HOLD_BACK) {
            edit.needs(anchor);
        }
    }

    /* The search goes both ways at once, so that a series of inserts at one end does not pass all earlier ones each time. */
    private int indexFor(Place first, int count) {
        Place left = made.previous(first);
        Place right = made.next(first.leaf(), first.run(), first.offset() + count);
        while (left != null && order.length() > 0) {
            Place shown = shown(left);
            if (shown != null) {
                return order.indexOf(shown) + 1;
            } else if (right == null) {
                return order.length();
            }
            shown = shown(right);
            if (shown != null) {
                return order.indexOf(shown);
            }
            left = made.previous(left);
            right = made.next(right);
        }
        return edit.purpose() == DeviceEdit.Purpose.SET_ASIDE ? indexBefore(right) : 0;
    }

    /* Work may begin with elements of its earlier parts, which the user's order lacks. An insert at the start of that order follows them. */
    private int indexBefore(@Nullable Place next) {
        for (Place right = next; right != null && order.length() > 0; right = made.next(right)) {
            Place shown = shown(right);
            if (shown != null) {
                return order.indexOf(shown);
            }
        }
        return order.length();
    }

    /* returns where the present order shows an element of the user's order */
    private @Nullable Place shown(Place place) {
        Dot name = edit.names().of(made.dot(place));
        Place found = order.find(name.replica(), name.counter());
        return found == null || order.isRemoved(found) ? null : found;
    }

    /** Returns the present order, with the inserts of the edit once {@link #delta} was called. */
    Order order() {
        return order;
    }

    /** Returns the present name of the nearest visible element on one side of an element that is left out; null if there is none. */
    @Nullable
    Dot beside(Dot old, boolean isAfter) {
        Place place = order.length() == 0 ? null : made.find(old.replica(), old.counter());
        for (; place != null; place = isAfter ? made.next(place) : made.previous(place)) {
            Place shown = shown(place);
            if (shown != null) {
                Dot found = order.dot(shown);
                noteAnchor(found);
                return found;
            }
        }
        return null;
    }

    private void match() {
        Object mine = made.units(0, made.length());
        Object theirs = order.units(0, order.length());
        List<Hunk> hunks = new ArrayList<>(
                mine instanceof char[] text
                        ? WordDifferences.between(new String(text), new String((char[]) theirs))
                        : Differences.between(Arrays.asList((Object[]) mine), Arrays.asList((Object[]) theirs)));
        hunks.add(new Hunk(made.length(), made.length(), order.length(), order.length()));
        int index = 0;
        for (Hunk hunk : hunks) {
            for (; index < hunk.from(); index++) {
                Place other = order.at(index + hunk.otherFrom() - hunk.from());
                edit.names().put(made.dot(made.at(index)), order.dot(other), 1);
            }
            index = hunk.to();
        }
    }
}
