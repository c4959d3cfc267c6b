// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.crdt4j.causality.DeviceEdit;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.DotFun;
import org.crdt4j.causality.DotMap;
import org.crdt4j.causality.EditStates;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.Stamped;
import org.jspecify.annotations.Nullable;

/**
 * Adapts the writes of a {@link MovableList} that are issued again. A write has the whole item, so a move repeats the value and a set repeats
 * the position. What it only repeats is taken from the present item, or it would bring back a part of an edit that is left out.
 *
 * <p>A value that is held back stays in the write that has set it and in all its moves, until a later edit removes or overwrites it. If only
 * the last move kept it, the next step would take that move for an addition, and send the value without its transaction. Used once.
 */
final class ItemReissue<E> {

    /* Identifies a value in all writes that repeat it. */
    private record ValueId(String key, HybridTimestamp time) {}

    /* The write that has set a value, with all writes that have this value from it. */
    private static final class Setter {
        final Dot dot;
        final Set<Dot> writes = new HashSet<>();
        boolean keepsAll;

        Setter(Dot dot) {
            this.dot = dot;
        }
    }

    private final EditStates<DotMap<String, DotFun<Item<E>>>> at;
    private final DeviceEdit edit;

    /* On other initial content: the present items with the writes so far, and those writes by their present keys. */
    private @Nullable Items<E> items;
    private final Map<String, DotFun<Item<E>>> written = new HashMap<>();

    ItemReissue(EditStates<DotMap<String, DotFun<Item<E>>>> at, DeviceEdit edit) {
        this.at = at;
        this.edit = edit;
    }

    DotMap<String, DotFun<Item<E>>> of(DotMap<String, DotFun<Item<E>>> delta) {
        if (edit.purpose() == DeviceEdit.Purpose.MATCH) {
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
        boolean isMove = repeats(own, before, Item::value);
        Setter setter = setterOf(new ValueId(key, value.time()), dot, isMove);
        if (setter != null && edit.isHeldBack(setter.dot)) {
            follow(setter, key, value.value(), dot);
        } else if (isMove) {
            if (edit.purpose() == DeviceEdit.Purpose.SET_ASIDE && present == null) {
                return DotFun.empty(); // the value is not the user's work
            } else if (present != null) {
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

    /* An undone removal sets the same value again, so only the first attempt of an edit finds its own setter in the notes. */
    private @Nullable Setter setterOf(ValueId id, Dot write, boolean isMove) {
        if (edit.purpose() == DeviceEdit.Purpose.SET_ASIDE) {
            return null;
        }
        Optional<Setter> setter = edit.once(id, () -> {
            if (!isMove) {
                edit.notes().put(id, new Setter(write));
            }
            Optional<Setter> latest = Optional.ofNullable((Setter) edit.notes().get(id));
            latest.ifPresent(found -> found.writes.add(write));
            return latest;
        });
        return setter.orElse(null);
    }

    /* Lets a write keep a held-back value exactly if its setter does. */
    private void follow(Setter setter, String key, @Nullable Object value, Dot write) {
        if (edit.isNew(setter.dot)) {
            setter.keepsAll = edit.keepsAll();
        } else {
            edit.needs(setter.dot);
        }
        DotFun<Item<E>> later = Objects.requireNonNullElse(at.after().get(key), DotFun.empty());
        /* In a KeyOrder the value is the key, and a move to the same place sets it again. That removes nothing. */
        boolean isStillSet = !later.keepingDots(setter.writes::contains).isEmpty()
                || (key.equals(value)
                        && !later.isEmpty()
                        && key.equals(Item.of(later).value().value()));
        edit.decide(write, setter.keepsAll || isStillSet);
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
