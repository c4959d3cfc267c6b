// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.conformance;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * One case of a file.
 *
 * @param id its name
 * @param type the name of the type under test
 * @param replicas the names of the replicas, which start empty
 * @param tags its properties
 * @param steps the operations, exchanges and expectations, not yet validated
 * @param properties the expected properties of a text after the last step at every replica, null if there are none
 */
public record ConformanceCase(
        String id,
        String type,
        List<String> replicas,
        Set<String> tags,
        List<Map<String, Object>> steps,
        @Nullable Map<String, Object> properties) {

    private static final String NON_CAUSAL = "non-causal";

    /** Creates a case with copies of the collections. */
    public ConformanceCase {
        replicas = List.copyOf(replicas);
        tags = Set.copyOf(tags);
        steps = List.copyOf(steps);
    }

    /**
     * Runs this case.
     *
     * @param <S> what the replicas exchange
     * @return the outcome
     */
    public <S> Outcome run(TypeAdapter<S> adapter) {
        return new CaseRun<>(this, adapter).run();
    }

    boolean isNonCausal() {
        return tags.contains(NON_CAUSAL);
    }
}
