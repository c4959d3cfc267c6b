// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;

/** The bytes that an operation of a service may allocate. Unlike a time, they hardly depend on the machine, so they need no stored run. */
public final class AllocationLimits {

    private static final Map<Measure, Integer> BYTES = new EnumMap<>(Map.of(
            Measure.SERVICE_GET, 24,
            Measure.SERVICE_CONTAINS, 8,
            Measure.SERVICE_RECORD, 8,
            Measure.SERVICE_PUT, 1_080,
            Measure.SERVICE_INCREMENT, 940,
            Measure.SERVICE_TRANSACTION, 7_300));

    private AllocationLimits() {}

    /** Returns the measures that have a limit. */
    public static Set<Measure> measures() {
        return Collections.unmodifiableSet(BYTES.keySet());
    }

    /** Describes each figure of this library that exceeds its limit, or whose allocation is unknown. */
    public static List<String> exceededIn(Results results) {
        return results.figures().stream()
                .filter(figure -> figure.contender().equals(Comparison.OURS) && BYTES.containsKey(figure.measure()))
                .filter(figure -> Double.isNaN(figure.allocated()) || figure.allocated() > BYTES.get(figure.measure()))
                .map(figure -> String.format(
                        Locale.ROOT,
                        "%s allocates %.0f bytes instead of at most %d",
                        figure.measure().title(),
                        figure.allocated(),
                        BYTES.get(figure.measure())))
                .toList();
    }
}
