// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.document.Document;
import org.crdt4j.document.Kind;
import org.crdt4j.document.MergeAs;
import org.crdt4j.sequence.Text;

/**
 * An object under {@code cart/} that holds numbered items, so that one model describes every type. A text has a character for each item,
 * and a counter has one digit to the base four.
 *
 * @param isOrdered whether an item is inserted at the given index
 * @param items returns the items, each as often as the object has it
 */
@MergeAs(Kind.DOCUMENT)
record Shelf(String name, boolean isOrdered, Function<Replica, List<Integer>> items, Change add, Change remove) {

    /** Adds or removes an item. A removal may take other items too. */
    interface Change {
        void apply(ReplicaObjects objects, int index, int item);
    }

    static List<Shelf> ofEveryType() {
        return List.of(
                new Shelf(
                        "cart/text",
                        true,
                        replica -> itemsOf(replica.text("cart/text").toString()),
                        (objects, index, item) -> objects.text("cart/text").insert(index, letter(item)),
                        (objects, index, item) -> objects.text("cart/text").delete(index, index + 1)),
                new Shelf(
                        "cart/rich",
                        true,
                        Shelf::richItems,
                        (objects, index, item) -> {
                            objects.richText("cart/rich").insert(index, letter(item));
                            objects.richText("cart/rich").markExactly(index, index + 1, letter(item), true);
                        },
                        (objects, index, item) -> objects.richText("cart/rich").delete(index, index + 1)),
                list("cart/list", objects -> objects.list("cart/list")),
                list("cart/movable", objects -> objects.movableList("cart/movable")),
                new Shelf(
                        "cart/log",
                        false,
                        replica -> replica.<Integer>causalLog("cart/log").snapshot(),
                        (objects, index, item) -> objects.causalLog("cart/log").append(item),
                        (objects, index, item) -> objects.causalLog("cart/log").clear()),
                keyed(
                        "cart/set",
                        replica -> replica.<Integer>set("cart/set").snapshot(),
                        (objects, item) -> objects.set("cart/set").add(item),
                        (objects, item) -> objects.set("cart/set").remove(item)),
                keyed(
                        "cart/careful",
                        replica ->
                                replica.<Integer>removeWinsSet("cart/careful").snapshot(),
                        (objects, item) -> objects.removeWinsSet("cart/careful").add(item),
                        (objects, item) -> objects.removeWinsSet("cart/careful").remove(item)),
                keyed(
                        "cart/map",
                        replica -> replica.<Integer, String>map("cart/map")
                                .snapshot()
                                .keySet(),
                        (objects, item) -> objects.map("cart/map").put(item, "some"),
                        (objects, item) -> objects.map("cart/map").remove(item)),
                keyed(
                        "cart/multi",
                        replica ->
                                replica.<String, Integer>multiMap("cart/multi").get("all"),
                        (objects, item) -> objects.multiMap("cart/multi").put("all", item),
                        (objects, item) -> objects.multiMap("cart/multi").remove("all", item)),
                counter(
                        "cart/counter",
                        replica -> replica.counter("cart/counter").value(),
                        (objects, item) -> objects.counter("cart/counter").increment(digit(item)),
                        (objects, item) -> objects.counter("cart/counter").reset()),
                counter(
                        "cart/counts",
                        replica -> replica.counterMap("cart/counts").get(0)
                                + replica.counterMap("cart/counts").get(1),
                        (objects, item) -> objects.counterMap("cart/counts").increment(item % 2, digit(item)),
                        (objects, item) -> objects.counterMap("cart/counts").remove(item % 2)),
                counter(
                        "cart/nested",
                        replica -> nested(replica)
                                .read("total", count -> count.bigValue().longValueExact())
                                .orElse(0L),
                        (objects, item) -> nested(objects).update("total", count -> count.increment(digit(item))),
                        (objects, item) -> nested(objects).remove("total")),
                new Shelf(
                        "cart/document",
                        true,
                        replica -> itemsOf(replica.document("cart/document")
                                .read((Document document) ->
                                        document.at("lines", "note").text())),
                        (objects, index, item) -> editNote(objects, text -> text.insert(index, letter(item))),
                        (objects, index, item) -> editNote(objects, text -> text.delete(index, index + 1))));
    }

    private static ReplicatedMapOf<String, ResettableCounter, ?> nested(ReplicaObjects objects) {
        return objects.mapOf("cart/nested", ResettableCounter.type());
    }

    private static void editNote(ReplicaObjects objects, Consumer<Text> edit) {
        objects.document("cart/document")
                .update((Document document) -> document.at("lines", "note").updateText(edit));
    }

    private static Shelf list(String name, Function<ReplicaObjects, ListHandle<?, Integer>> list) {
        return new Shelf(
                name,
                true,
                replica -> list.apply(replica).snapshot(),
                (objects, index, item) -> list.apply(objects).add(index, item),
                (objects, index, item) -> list.apply(objects).remove(index));
    }

    private static Shelf keyed(
            String name,
            Function<Replica, Collection<Integer>> items,
            BiConsumer<ReplicaObjects, Integer> add,
            BiConsumer<ReplicaObjects, Integer> remove) {
        return new Shelf(
                name,
                false,
                replica -> items.apply(replica).stream().sorted().toList(),
                (objects, index, item) -> add.accept(objects, item),
                (objects, index, item) -> remove.accept(objects, item));
    }

    private static Shelf counter(
            String name,
            ToLongFunction<Replica> total,
            BiConsumer<ReplicaObjects, Integer> add,
            BiConsumer<ReplicaObjects, Integer> reset) {
        return keyed(name, replica -> digitsOf(total.applyAsLong(replica)), add, reset);
    }

    private static long digit(int item) {
        return 1L << (2 * item);
    }

    private static List<Integer> digitsOf(long total) {
        List<Integer> items = new ArrayList<>();
        for (int item = 0; item < Long.SIZE / 2; item++) {
            for (long count = (total >>> (2 * item)) & 3; count > 0; count--) {
                items.add(item);
            }
        }
        return items;
    }

    private static String letter(int item) {
        return String.valueOf((char) ('A' + item));
    }

    private static List<Integer> itemsOf(String text) {
        return text.chars().mapToObj(letter -> letter - 'A').toList();
    }

    /** Returns the items of the rich text that have their marks. */
    static List<Integer> itemsWithMarks(Replica replica) {
        List<Integer> items = richItems(replica);
        return IntStream.range(0, items.size())
                .filter(index -> {
                    Map<String, Object> marks = replica.richText("cart/rich").marksAt(index);
                    return marks.containsKey(letter(items.get(index)));
                })
                .mapToObj(items::get)
                .toList();
    }

    private static List<Integer> richItems(Replica replica) {
        return itemsOf(replica.richText("cart/rich").toString());
    }
}
