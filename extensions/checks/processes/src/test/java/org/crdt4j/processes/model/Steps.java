// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The steps of one workload that a copy has. */
public record Steps(List<Step> all) {

    /** Returns the steps with an action. */
    Stream<Step> of(String action) {
        return all.stream().filter(step -> step.action().equals(action));
    }

    /** Returns the sum of the arguments of an action. */
    long sum(String action) {
        return of(action).mapToLong(step -> Long.parseLong(step.argument())).sum();
    }

    /** Returns the sorted ids of the steps "add", without those that a step "remove" names. */
    List<String> addedAndNotRemoved() {
        Set<String> removed = of("remove").map(Step::argument).collect(Collectors.toSet());
        return of("add")
                .map(Step::id)
                .filter(id -> !removed.contains(id))
                .sorted()
                .toList();
    }
}
