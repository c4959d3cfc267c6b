// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.failures;

import java.util.BitSet;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.map.LastWriterWinsMap;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.AddWinsSet;
import org.crdt4j.set.GrowOnlySet;

/**
 * An object that holds items, and one way to change it.
 *
 * @param remove null if this way only adds
 */
record Holder(
        String name,
        BiConsumer<ReplicaObjects, List<Item>> add,
        BiConsumer<ReplicaObjects, List<Item>> remove,
        Function<ReplicaObjects, Collection<?>> read) {

    static final List<Holder> ALL = List.of(
            ofSet("set", at -> at.set("set")),
            ofSet("removeWins", at -> at.removeWinsSet("removeWins")),
            ofSet("lastWins", at -> at.lastWriterWinsSet("lastWins")),
            new Holder(
                    "object",
                    (at, items) -> at.object("object", AddWinsSet.type()).update(set -> each(items, set::add)),
                    (at, items) -> at.object("object", AddWinsSet.type()).update(set -> each(items, set::remove)),
                    at -> at.set("object").snapshot()),
            new Holder(
                    "growOnly",
                    (at, items) -> at.object("growOnly", GrowOnlySet.type()).update(set -> each(items, set::add)),
                    null,
                    at -> at.growOnlySet("growOnly").snapshot()),
            new Holder(
                    "keys",
                    (at, items) -> at.object("keys", LastWriterWinsMap.type())
                            .update(map -> each(items, item -> map.put(item, 1))),
                    (at, items) -> each(items, at.map("keys")::remove),
                    at -> at.map("keys").snapshot().keySet()),
            new Holder(
                    "values",
                    (at, items) -> each(items, item -> at.map("values").put(item.number, item)),
                    (at, items) -> each(items, item -> at.map("values").remove(item.number)),
                    at -> at.map("values").snapshot().values()),
            new Holder(
                    "counters",
                    (at, items) -> each(items, at.counterMap("counters")::increment),
                    (at, items) -> each(items, at.counterMap("counters")::remove),
                    at -> at.counterMap("counters").snapshot().keySet()),
            new Holder(
                    "list",
                    (at, items) -> at.list("list").update(list -> each(items, list::add)),
                    null,
                    at -> at.list("list").snapshot()),
            new Holder(
                    "movable",
                    (at, items) -> at.movableList("movable").update(list -> each(items, list::add)),
                    null,
                    at -> at.movableList("movable").snapshot()),
            new Holder(
                    "text",
                    (at, items) -> at.text("text")
                            .update(text -> each(items, item -> text.append(Character.toString('A' + item.number)))),
                    null,
                    at -> at.text("text")
                            .toString()
                            .chars()
                            .mapToObj(letter -> new Item(letter - 'A'))
                            .toList()),
            new Holder(
                    "nested",
                    (at, items) ->
                            at.mapOf("nested", AddWinsSet.type()).update(new Item(0), set -> each(items, set::add)),
                    (at, items) ->
                            at.mapOf("nested", AddWinsSet.type()).update(new Item(0), set -> each(items, set::remove)),
                    at -> at.mapOf("nested", AddWinsSet.type())
                            .read(new Item(0), AddWinsSet::value)
                            .orElse(Set.of())),
            new Holder(
                    "record",
                    (at, items) ->
                            at.document("record").updateOrCreate(Basket.class, old -> old.changed(items, Set::add)),
                    (at, items) ->
                            at.document("record").updateOrCreate(Basket.class, old -> old.changed(items, Set::remove)),
                    at -> at.document("record").read(Basket.class).items()),
            new Holder(
                    "inPlace",
                    (at, items) ->
                            at.document("inPlace").updateOrCreate(Shelf.class, shelf -> shelf.changed(items, true)),
                    (at, items) ->
                            at.document("inPlace").updateOrCreate(Shelf.class, shelf -> shelf.changed(items, false)),
                    at -> at.document("inPlace").read(Shelf.class).numbers().stream()
                            .mapToObj(Item::new)
                            .toList()),
            new Holder(
                    "operations",
                    (at, items) -> each(
                            items,
                            item -> at.operations("operations", OpAddWinsSet.type())
                                    .update(set -> set.add(item))),
                    null,
                    at -> (Collection<?>)
                            at.operations("operations", OpAddWinsSet.type()).value()));

    /** A record whose component is changed in place. */
    record Shelf(BitSet numbers) {

        Shelf {
            numbers = numbers == null ? new BitSet() : numbers;
        }

        Shelf changed(List<Item> items, boolean arePresent) {
            each(items, item -> numbers.set(item.number, arePresent));
            return this;
        }
    }

    record Basket(Set<Item> items) {

        Basket changed(List<Item> others, BiConsumer<Set<Item>, Item> change) {
            Set<Item> copy = new HashSet<>(items);
            each(others, item -> change.accept(copy, item));
            return new Basket(copy);
        }
    }

    private static Holder ofSet(String name, Function<ReplicaObjects, ReplicatedSet<Item>> set) {
        return new Holder(
                name,
                (at, items) -> set.apply(at).addAll(items),
                (at, items) -> set.apply(at).removeAll(items),
                at -> set.apply(at).snapshot());
    }

    private static void each(List<Item> items, Consumer<Item> change) {
        for (Item item : items) {
            change.accept(item);
            Fault.pass(Fault.Site.FUNCTION);
        }
    }

    /** Returns the numbers of the items: those of a list in its order, and others sorted. */
    List<Integer> numbers(ReplicaObjects objects) {
        Collection<?> items = read.apply(objects);
        var numbers = items.stream().map(item -> ((Item) item).number);
        return (items instanceof List ? numbers : numbers.sorted()).toList();
    }
}
