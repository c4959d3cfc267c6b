// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.message.BatchLimits;
import org.crdt4j.replica.store.SyncRules;

/** All faults of a schedule in one place. */
record SimulatedPlan(
        int sites,
        int steps,
        double loss,
        double duplication,
        double staleness,
        long retentionMillis,
        boolean compacts,
        boolean crashes,
        boolean reusesIdentity,
        BatchLimits batchLimits,
        SyncRules rules) {

    /** The replicas compact by themselves in the schedules in which the application does not. */
    boolean compactsByItself() {
        return !compacts && !reusesIdentity;
    }

    /** Returns the same without calls of {@code compact(versions)}. */
    SimulatedPlan withoutGivenVersions() {
        return new SimulatedPlan(
                sites,
                steps,
                loss,
                duplication,
                staleness,
                retentionMillis,
                false,
                crashes,
                reusesIdentity,
                batchLimits,
                rules);
    }

    static SimulatedPlan draw(RandomGenerator random, SyncRules rules, boolean reusesIdentity) {
        int sites = 3 + random.nextInt(3);
        int steps = 150 + random.nextInt(250);
        return new SimulatedPlan(
                sites,
                steps,
                random.nextDouble(0.25),
                random.nextDouble(0.25),
                random.nextDouble(0.5),
                random.nextBoolean() ? 0 : 300,
                random.nextBoolean(),
                random.nextInt(4) == 0,
                reusesIdentity,
                new BatchLimits(1 + random.nextInt(200), 1 + random.nextInt(3), random.nextInt(5), random.nextInt(5))
                        .withParts(1 + random.nextInt(60), random.nextInt(3))
                        .withRecentEvents(List.of(0, 3, BatchLimits.STANDARD.recentEvents())
                                .get(steps % 3)),
                rules);
    }
}
