// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The cases that {@code differences.txt} can name for the histories of records. */
final class RecordCorrections {
    /** Derives the right result from that of the last release, so that any other difference from today's result remains. */
    interface Correction {
        /** Returns what a replica has to show after the last step. That is the released result, unless the steps have the cause. */
        Map<String, String> apply(String model, List<RecordStep> steps, Map<String, String> released);
    }

    /** This case changes nothing that is stored, so a history goes on after it. */
    static final String JSON_OF_A_DELETED_RECORD = "JSON of a deleted record";

    private static final Map<String, Correction> CASES =
            Map.of(JSON_OF_A_DELETED_RECORD, RecordCorrections::withoutJsonOfADeletedRecord);

    private RecordCorrections() {}

    private static Map<String, String> withoutJsonOfADeletedRecord(
            String model, List<RecordStep> steps, Map<String, String> released) {
        Map<String, String> right = new TreeMap<>(released);
        if (steps.stream().anyMatch(step -> step.toString().contains("DELETE")) && !released.containsKey("find")) {
            right.keySet().removeIf(key -> key.startsWith("json"));
        }
        return right;
    }

    /** Returns the name of the case that turns the released result into today's. */
    static Optional<String> between(
            String model, List<RecordStep> steps, Map<String, String> released, Map<String, String> today) {
        return CASES.keySet().stream()
                .filter(name -> CASES.get(name).apply(model, steps, released).equals(today))
                .sorted()
                .findFirst();
    }
}
