// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released.calls;

import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;

/** The cases that {@code differences.txt} can name for the random calls. Each states a situation and its new outcome. */
public final class Corrections {
    private static final Map<String, Predicate<Difference>> CASES = Map.ofEntries(
            Map.entry("the layout of a record", StoredLayouts::haveOtherNumbers),
            Map.entry("a change by path with another kind", OtherKinds::changeByPathIsRefused),
            Map.entry("a component that is stored as another kind", OtherKinds::readIsRefused),
            Map.entry("a write with the time of a seen one", TimeCorrections::writeReplacesOneOfItsTime),
            Map.entry("the order of the children of a map", UnpromisedOrders::childrenAreVisitedInAnotherOrder),
            Map.entry("the comparisons of the beans of a list", UnpromisedOrders::beansOfAListAreComparedInOtherPairs),
            Map.entry("the size of a kept operation", DescribedOperations::areLargerInASnapshot),
            Map.entry("the microseconds of an operation", TimeCorrections::operationHasMicroseconds));

    private Corrections() {}

    /** {@return the cases with some names} */
    public static Map<String, Predicate<Difference>> named(Set<String> names) {
        Map<String, Predicate<Difference>> cases = new TreeMap<>();
        for (String name : names) {
            cases.put(
                    name,
                    Objects.requireNonNull(CASES.get(name), () -> "Corrections lacks the case \"" + name + "\"."));
        }
        return cases;
    }
}
