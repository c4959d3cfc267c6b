// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The cases that {@code differences.txt} can name for the histories of records. Each is a class of this package, see {@link CorrectionClasses}. */
final class RecordCorrections {
    /** Derives the right result from that of the last release, so that any other difference from today's result remains. */
    interface Correction {
        /** Returns what a replica has to show after the last step. That is the released result, unless the steps have the cause. */
        Map<String, String> apply(String model, List<RecordStep> steps, Map<String, String> released);
    }

    private RecordCorrections() {}

    /** Returns the name of the listed case that turns the released result into today's. */
    static Optional<String> between(
            Set<String> listed,
            String model,
            List<RecordStep> steps,
            Map<String, String> released,
            Map<String, String> today) {
        return CorrectionClasses.named(listed, Correction.class).entrySet().stream()
                .filter(each -> each.getValue().apply(model, steps, released).equals(today))
                .map(Map.Entry::getKey)
                .findFirst();
    }
}
