// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.crdt4j.inspector.Toy.OBJECT;

import java.math.BigInteger;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.crdt.MapChange;
import org.crdt4j.crdt.ValueChange;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMapOf;

/** The maps of the playground. */
final class MapToys {

    private MapToys() {}

    static List<Toy> all() {
        return List.of(
                Toy.of("map", "Map (last writer wins)", "For each key, the later write or removal wins, by the clocks.")
                        .verb(
                                "put",
                                Toys.ENTRY,
                                (replica, text) -> replica.map(OBJECT).put(Toys.key(text), Toys.value(text)))
                        .verb(
                                "remove",
                                "key",
                                (replica, text) -> replica.map(OBJECT).remove(text))
                        .shows(
                                replica -> Toys.sorted(
                                        replica.<String, String>map(OBJECT).snapshot()),
                                "a put place=depot",
                                "link cut",
                                "a put place=harbour",
                                "b put driver=ann",
                                "b put place=airport",
                                "link heal"),
                Toy.of("multi-map", "Multimap", "Each pair is an element of a set in which adding wins.")
                        .verb(
                                "put",
                                Toys.ENTRY,
                                (replica, text) -> replica.multiMap(OBJECT).put(Toys.key(text), Toys.value(text)))
                        .verb(
                                "remove",
                                "key",
                                (replica, text) -> replica.multiMap(OBJECT).removeAll(text))
                        .shows(
                                replica -> Toys.sorted(
                                        replica.<String, String>multiMap(OBJECT).snapshot()),
                                "a put tags=old",
                                "link cut",
                                "a put tags=new",
                                "b remove tags",
                                "link heal"),
                Toy.of(
                                "counter-map",
                                "Map of counters",
                                "Each key has a counter; a removal cancels the increments that it has seen.")
                        .verb(
                                "add",
                                "key=number",
                                (replica, text) -> replica.counterMap(OBJECT)
                                        .increment(Toys.key(text), Toys.number(Toys.value(text))))
                        .verb(
                                "remove",
                                "key",
                                (replica, text) -> replica.counterMap(OBJECT).remove(text))
                        .shows(
                                replica -> Toys.sorted(
                                        replica.<String>counterMap(OBJECT).snapshot()),
                                "a add apples=5",
                                "link cut",
                                "a add apples=3",
                                "b remove apples",
                                "link heal"),
                carts());
    }

    private static Toy carts() {
        return Toy.of(
                        "map-of",
                        "Map of any type",
                        "Values of any type, here counters by article; new changes survive a concurrent removal of"
                                + " their key.")
                .verb(
                        "add",
                        "who=article",
                        (replica, text) ->
                                carts(replica).update(Toys.key(text), cart -> cart.increment(Toys.value(text))))
                .verb("remove", "who", (replica, text) -> carts(replica).remove(text))
                .shows(
                        MapToys::contents,
                        "a add ann=tea",
                        "link cut",
                        "a add ann=tea",
                        "a add ann=milk",
                        "b remove ann",
                        "link heal");
    }

    private static ReplicatedMapOf<String, CounterMap<String>, MapChange<String, ValueChange<BigInteger>>> carts(
            Replica replica) {
        return replica.mapOf(OBJECT, CounterMap.<String>type());
    }

    private static String contents(Replica replica) {
        var carts = carts(replica);
        String contents = carts.keys().stream()
                .sorted()
                .map(who -> who + ": " + carts.read(who, MapToys::articles).orElse(""))
                .collect(Collectors.joining("; "));
        return contents.isEmpty() ? Toys.NOTHING : contents;
    }

    private static String articles(CounterMap<String> cart) {
        return new TreeMap<>(cart.value())
                .entrySet().stream()
                        .map(article -> article.getValue() + " " + article.getKey())
                        .collect(Collectors.joining(", "));
    }
}
