// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.checks.schedules.scenarios;

import java.util.LinkedHashMap;
import java.util.Map;
import org.crdt4j.checks.schedules.control.Scenario;

/** The scenarios of the library. Their numbers of plans keep a full run within a few minutes. */
public final class Scenarios {

    private Scenarios() {}

    public static Map<String, Scenario> all() {
        Map<String, Scenario> all = new LinkedHashMap<>();
        all.put("reads", new Scenario(60, Reads::plan));
        all.put("publish", new Scenario(30, ObjectScenarios::publish));
        all.put("firstUse", new Scenario(30, ObjectScenarios::firstUse));
        all.put("twoTypes", new Scenario(4, ObjectScenarios::twoTypes));
        all.put("oldHandle", new Scenario(20, ObjectScenarios::oldHandle));
        all.put("views", new Scenario(30, ObjectScenarios::views));
        all.put("listeners", new Scenario(16, CallbackScenarios::listeners));
        all.put("firstListener", new Scenario(6, CallbackScenarios::firstListener));
        all.put("sinks", new Scenario(8, CallbackScenarios::sinks));
        all.put("await", new Scenario(16, CallbackScenarios::await));
        all.put("rights", new Scenario(12, CallbackScenarios::rights));
        all.put("close", new Scenario(16, StorageScenarios::close));
        all.put("refusals", new Scenario(6, StorageScenarios::refusals));
        all.put("export", new Scenario(20, StorageScenarios::export));
        all.put("durable", new Scenario(12, StorageScenarios::durable));
        all.put("values", new Scenario(30, new PlainObjects(PlainObjects.Use.VALUES)));
        all.put("forks", new Scenario(30, new PlainObjects(PlainObjects.Use.FORKS)));
        all.put("nodeJoins", new Scenario(4, NodeScenarios::joins));
        all.put("nodeStops", new Scenario(4, NodeScenarios::stops));
        all.put("replicaClosesFirst", new Scenario(4, NodeScenarios::replicaClosesFirst));
        return all;
    }
}
