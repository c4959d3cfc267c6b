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

    /** A write of a record compares other pairs of a list's beans, with the getters that the last release has called too. */
    static boolean beansOfAListAreComparedInOtherPairs(Difference it) {
        Set<String> known = it.steps().stream()
                .flatMap(step -> gettersIn(step.get(AnyCalls.GETTERS)))
                .collect(Collectors.toSet());
        return it.aspect().equals(AnyCalls.GETTERS)
                && it.subject().endsWith(" record")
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
