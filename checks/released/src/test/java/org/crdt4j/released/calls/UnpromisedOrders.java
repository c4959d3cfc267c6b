// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The {@link Corrections} for calls into the application, whose order or number the manual leaves open. */
final class UnpromisedOrders {

    private static final Pattern COUNTS = Pattern.compile("\\{(\\w+=\\d+(, )?)*}");
    private static final Pattern GETTER = Pattern.compile("(\\w+)=");

    private UnpromisedOrders() {}

    /** A map of children passes the same entries to {@code forEach}, in the order of its view. So a function that fails gets another first one. */
    static boolean childrenAreVisitedInAnotherOrder(Difference it) {
        return it.aspect().equals(AnyCalls.CALLBACKS)
                && it.subject().matches(".*handle (mapOf|map of .*)")
                && it.of(AnyCalls.CALL).contains("forEach[")
                && (it.of(AnyCalls.CALL).contains("forEach[a failing function]")
                        ? withoutEntries(it.was()).equals(withoutEntries(it.is()))
                        : sorted(it.was()).equals(sorted(it.is())));
    }

    /** A write of a record compares other pairs of a list's beans. */
    static boolean beansOfAListAreComparedInOtherPairs(Difference it) {
        return callsKnownGetters(it) || storesABeanThatWasTakenForAnother(it);
    }

    /* A lazy getter can make two beans equal. The last release then kept the old one, and today the record is the one that was written. */
    private static boolean storesABeanThatWasTakenForAnother(Difference it) {
        String[] callAndRecord = it.of(AnyCalls.CALL).split("; return (?=Job\\[)", 2);
        return it.aspect().equals(AnyCalls.VALUES)
                && it.has("lazy beans")
                && callAndRecord.length == 2
                && Difference.at(it.side(), it.is()).startsWith("[" + callAndRecord[1])
                && !Difference.at(it.side(), it.was()).startsWith("[" + callAndRecord[1]);
    }

    private static boolean callsKnownGetters(Difference it) {
        Set<String> known = it.steps().stream()
                .flatMap(step -> gettersIn(step.get(AnyCalls.GETTERS)))
                .collect(Collectors.toSet());
        return it.aspect().equals(AnyCalls.GETTERS)
                && it.subject().matches(".* (record|[dD]ocument)")
                && it.of(AnyCalls.CALL).contains("Job[")
                && COUNTS.matcher(it.is()).matches()
                && gettersIn(it.is()).allMatch(known::contains);
    }

    private static List<String> sorted(String callbacks) {
        return Stream.of(callbacks.split("; ", -1)).sorted().toList();
    }

    private static String withoutEntries(String callbacks) {
        return callbacks.replaceAll("forEach\\[[^;]*", "forEach");
    }

    private static Stream<String> gettersIn(String counts) {
        return GETTER.matcher(counts).results().map(getter -> getter.group(1));
    }
}
