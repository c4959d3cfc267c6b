// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.Reissuing;
import org.crdt4j.causality.Stamped;
import org.crdt4j.causality.Versions;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the writes of a {@link MovableList} that are issued again. A write has the whole item, so a move repeats the value and a set repeats
 * the position. What it only repeats is taken from the present item, or it would bring back a part of an edit that is left out. Used once.
 */
final class ItemReissue<E> {

    private final Versions<DotMap<String, DotFun<Item<E>>>> at;
    private final Reissuing edit;

    /* On other initial content: the present items with the writes so far, and those writes by their present keys. */
    private @Nullable Items<E> items;
    private final Map<String, DotFun<Item<E>>> written = new HashMap<>();

    ItemReissue(Versions<DotMap<String, DotFun<Item<E>>>> at, Reissuing edit) {
        this.at = at;
        this.edit = edit;
    }

    DotMap<String, DotFun<Item<E>>> of(DotMap<String, DotFun<Item<E>>> delta) {
        if (edit.purpose() == Reissuing.Purpose.MATCH) {
            match();
            return delta;
        }
        Map<String, DotFun<Item<E>>> adapted = new HashMap<>();
        for (int row = 0; row < delta.size(); row++) {
            adapted.put(delta.key(row), delta.store(row));
        }
        List<Map.Entry<String, DotFun<Item<E>>>> inOrder = adapted.entrySet().stream()
                .filter(entry -> edit.hasNew(entry.getValue()))
                .sorted(Comparator.comparing(entry -> positionOf(Item.of(entry.getValue()))))
                .toList();
        inOrder.forEach(entry -> entry.setValue(adapted(entry.getKey(), entry.getValue())));
        return DotMap.of(adapted, delta.isPartial());
    }

    private static Position positionOf(Item<?> item) {
        return Objects.requireNonNull(item.place().value());
    }

    private DotFun<Item<E>> adapted(String key, DotFun<Item<E>> writes) {
        Dot dot = writes.keepingDots(edit::isNew).dot(0);
        Item<E> own = Item.of(writes);
        DotFun<Item<E>> before = Objects.requireNonNullElse(at.before().get(key), DotFun.empty());
        Item<E> present = Item.ofAny(at.present().get(edit.names().keyOf(key)));
        DotFun<Item<E>> heldBack = before.keepingDots(edit::isHeldBack);
        Stamped<E> value = own.value();
        if (repeats(own, before, Item::value)) {
            if (edit.purpose() == Reissuing.Purpose.SET_ASIDE && present == null) {
                return DotFun.empty(); // the value is not the user's work
            } else if (present != null && (heldBack.isEmpty() || repeats(own, present, Item::value))) {
                value = present.value();
            } else {
                before.forEachDot((origin, event) -> edit.needs(new Dot(origin, event)));
            }
        }
        if (present != null && heldBack.isEmpty() && repeats(own, before, Item::place)) {
            return DotFun.of(dot, new Item<>(value, present.place()));
        }
        Item<E> item = new Item<>(value, own.place());
        return edit.isOnOtherDefaults() ? besideNeighbour(key, dot, item) : DotFun.of(dot, item);
    }

    private static <E> boolean repeats(Item<E> own, DotFun<Item<E>> earlier, Function<Item<E>, Stamped<?>> part) {
        return earlier.values().stream().anyMatch(item -> repeats(own, item, part));
    }

    private static <E> boolean repeats(Item<E> own, Item<E> earlier, Function<Item<E>, Stamped<?>> part) {
        return part.apply(own).time().equals(part.apply(earlier).time());
    }

    /* The positions of two initial contents have nothing to do with each other, so the item follows its nearest predecessor that is present. */
    private DotFun<Item<E>> besideNeighbour(String key, Dot dot, Item<E> item) {
        String name = edit.names().keyOf(key);
        Items<E> others = (items == null ? Items.of(at.present()) : items).with(name, writesOf(name), null);
        Items<E> made = Items.of(at.after());
        int index = 0;
        for (int earlier = made.indexOf(key, at.after()) - 1; earlier >= 0 && index == 0; earlier--) {
            String neighbour = edit.names().keyOf(made.key(earlier));
            index = Math.max(0, others.indexOf(neighbour, Item.ofAny(writesOf(neighbour))) + 1);
        }
        Position position = Position.between(
                index == 0 ? null : others.place(index - 1),
                index == others.size() ? null : others.place(index),
                dot,
                dot.counter() - 1);
        DotFun<Item<E>> write = DotFun.of(
                dot, new Item<>(item.value(), new Stamped<>(item.place().time(), position)));
        written.put(name, write);
        items = others.with(name, null, write);
        return write;
    }

    private @Nullable DotFun<Item<E>> writesOf(String name) {
        return written.containsKey(name) ? written.get(name) : at.present().get(name);
    }

    /* An item is the same as the first one of the server with an equal value. */
    private void match() {
        Items<E> theirs = Items.of(at.present());
        Map<E, Deque<String>> byValue = new HashMap<>();
        for (int index = 0; index < theirs.size(); index++) {
            byValue.computeIfAbsent(theirs.value(index), any -> new ArrayDeque<>())
                    .add(theirs.key(index));
        }
        Items<E> mine = Items.of(at.after());
        for (int index = 0; index < mine.size(); index++) {
            String same =
                    byValue.getOrDefault(mine.value(index), new ArrayDeque<>()).poll();
            if (same != null && !at.present().containsKey(mine.key(index))) {
                edit.names().putKey(mine.key(index), same);
            }
        }
    }
}
