// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.shortages;

import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Transaction;

/**
 * The data that a part shows. Each write adds a new element and counts it in one step, so the count reveals a write that was applied twice or
 * in part.
 */
record Content(Set<String> elements, long count) {

    static final String ELEMENTS = "elements";

    private static final String COUNT = "count";

    static void add(Transaction transaction, String element) {
        transaction.<String>set(ELEMENTS).add(element);
        transaction.counter(COUNT).increment();
    }

    static Content in(ReplicaObjects objects) {
        return new Content(
                objects.<String>set(ELEMENTS).snapshot(), objects.counter(COUNT).value());
    }

    /** Takes each word of a text for an element. */
    static Content ofWords(String text) {
        List<String> words = text.isBlank() ? List.of() : List.of(text.strip().split(" "));
        return new Content(new HashSet<>(words), words.size());
    }

    static Content parse(String line) {
        String[] fields = line.split(":", 2);
        return new Content(ofWords(fields[1]).elements(), Long.parseLong(fields[0]));
    }

    String toLine() {
        return count + ":" + String.join(" ", elements);
    }

    /** Says how this differs from data that has all required elements, and only such as were written. The text is empty if it does not. */
    String faults(Set<String> required, Set<String> written) {
        return beyond("lacks", required, elements)
                + beyond("has invented", elements, written)
                + (count == elements.size() ? "" : "counts " + count + " for " + elements.size() + " elements; ");
    }

    private static String beyond(String verb, Set<String> these, Set<String> those) {
        List<String> rest = these.stream()
                .filter(element -> !those.contains(element))
                .sorted(Comparator.comparingInt(String::length).thenComparing(Comparator.naturalOrder()))
                .toList();
        return rest.isEmpty()
                ? ""
                : verb + " " + rest.size() + ", first " + rest.subList(0, Math.min(5, rest.size())) + "; ";
    }
}
