// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.inspector;

import static org.crdt4j.inspector.Toy.OBJECT;

import java.util.List;
import java.util.stream.Collectors;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedBloomFilter;

/** The types of the playground that count, exactly or approximately. */
final class CounterToys {

    private static final List<String> ASKED = List.of("ann", "bob", "eve");

    private CounterToys() {}

    static List<Toy> counters() {
        return List.of(
                Toy.of(
                                "counter",
                                "Counter",
                                "All increments and decrements count, each once; a reset cancels those that it has"
                                        + " seen.")
                        .verb(
                                "add",
                                Toys.NUMBER,
                                (replica, text) -> replica.counter(OBJECT).increment(Toys.number(text)))
                        .verb(
                                "reset",
                                "",
                                (replica, text) -> replica.counter(OBJECT).reset())
                        .shows(
                                replica -> replica.counter(OBJECT).bigValue().toString(),
                                "a add 5",
                                "link cut",
                                "a add 3",
                                "b reset",
                                "link heal"),
                Toy.of(
                                "pn-counter",
                                "Counter (no reset)",
                                "All increments and decrements count, each once; there is no reset.")
                        .verb(
                                "add",
                                Toys.NUMBER,
                                (replica, text) -> replica.pnCounter(OBJECT).increment(Toys.number(text)))
                        .verb(
                                "take",
                                Toys.NUMBER,
                                (replica, text) -> replica.pnCounter(OBJECT).decrement(Toys.number(text)))
                        .shows(
                                replica -> replica.pnCounter(OBJECT).bigValue().toString(),
                                "a add 5",
                                "link cut",
                                "a add 3",
                                "b take 2",
                                "link heal"),
                Toy.of(
                                "grow-only-counter",
                                "Counter (only grows)",
                                "All increments count, each once; there is no decrement.")
                        .verb(
                                "add",
                                Toys.NUMBER,
                                (replica, text) ->
                                        replica.growOnlyCounter(OBJECT).increment(Toys.number(text)))
                        .shows(
                                replica -> replica.growOnlyCounter(OBJECT)
                                        .bigValue()
                                        .toString(),
                                "link cut",
                                "a add 3",
                                "b add 2",
                                "link heal"),
                bounded());
    }

    private static Toy bounded() {
        return Toy.of(
                        "bounded-counter",
                        "Bounded counter",
                        "Never below zero: a replica can only take units it has rights for, and refuses the rest.")
                .verb(
                        "add",
                        Toys.NUMBER,
                        (replica, text) -> replica.boundedCounter(OBJECT).increment(Toys.number(text)))
                .verb(
                        "take",
                        Toys.NUMBER,
                        (replica, text) -> replica.boundedCounter(OBJECT).decrement(Toys.number(text)))
                .verb(
                        "give",
                        Toys.NUMBER,
                        (replica, text) -> replica.boundedCounter(OBJECT)
                                .transfer(Toys.number(text), replica.id().equals(Toys.A) ? Toys.B : Toys.A))
                .shows(
                        replica -> replica.boundedCounter(OBJECT).bigValue() + ", may take "
                                + replica.boundedCounter(OBJECT).ownRights(),
                        "a add 10",
                        "a give 4",
                        "link cut",
                        "a take 7",
                        "b take 3",
                        "link heal");
    }

    /** The sketches. They need the library hash4j, which is a dependency of this module. */
    static List<Toy> sketches() {
        return List.of(
                Toy.of(
                                "distinct-count",
                                "Distinct count",
                                "Estimates how many distinct elements were added, at all replicas together.")
                        .verb(
                                "add",
                                Toys.ELEMENT,
                                (replica, text) -> replica.distinctCount(OBJECT).add(text))
                        .shows(
                                replica ->
                                        "about " + replica.distinctCount(OBJECT).estimate(),
                                "link cut",
                                "a add ann",
                                "a add bob",
                                "b add bob",
                                "b add cleo",
                                "link heal"),
                Toy.of(
                                "bloom-filter",
                                "Bloom filter",
                                "Was an element added? A no is certain, a yes may be wrong. Shown for ann, bob and"
                                        + " eve.")
                        .verb(
                                "add",
                                Toys.ELEMENT,
                                (replica, text) -> filter(replica).add(text))
                        .shows(CounterToys::answers, "link cut", "a add ann", "b add bob", "link heal"));
    }

    /* so small that a visitor can fill it until it gives a wrong yes */
    private static ReplicatedBloomFilter filter(Replica replica) {
        return replica.bloomFilter(OBJECT, 10, 0.1);
    }

    private static String answers(Replica replica) {
        ReplicatedBloomFilter filter = filter(replica);
        return ASKED.stream()
                .map(name -> name + (filter.mightContain(name) ? " yes" : " no"))
                .collect(Collectors.joining(", "));
    }
}
