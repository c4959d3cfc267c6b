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
        all.put("reads", new Scenario(60, random -> Reads.plan(random, Kinds.ALL)));
        all.put("publish", new Scenario(30, random -> ObjectScenarios.publish(random, Kinds.ALL)));
        all.put("firstUse", new Scenario(30, random -> ObjectScenarios.firstUse(random, Kinds.ALL)));
        all.put("twoTypes", new Scenario(4, ObjectScenarios::twoTypes));
        all.put("oldHandle", new Scenario(20, random -> ObjectScenarios.oldHandle(random, Kinds.ALL)));
        all.put("views", new Scenario(30, ObjectScenarios::views));
        all.put("listeners", new Scenario(16, CallbackScenarios::listeners));
        all.put("firstListener", new Scenario(6, CallbackScenarios::firstListener));
        all.put("sinks", new Scenario(8, CallbackScenarios::sinks));
        all.put("await", new Scenario(16, CallbackScenarios::await));
        all.put("rights", new Scenario(12, CallbackScenarios::rights));
        all.put("close", new Scenario(16, StorageScenarios::close));
        all.put("refusals", new Scenario(6, StorageScenarios::refusals));
        all.put("export", new Scenario(20, random -> StorageScenarios.export(random, Kinds.ALL)));
        all.put("durable", new Scenario(12, StorageScenarios::durable));
        all.put("values", new Scenario(30, new PlainObjects(PlainObjects.Use.VALUES)));
        all.put("forks", new Scenario(30, new PlainObjects(PlainObjects.Use.FORKS)));
        all.put("nodeJoins", new Scenario(4, random -> NodeScenarios.joins(random, Kinds.ALL)));
        all.put("nodeStops", new Scenario(4, NodeScenarios::stops));
        all.put("replicaClosesFirst", new Scenario(4, NodeScenarios::replicaClosesFirst));
        addTables(all);
        return all;
    }

    private static void addTables(Map<String, Scenario> all) {
        all.put("tableReads", new Scenario(12, random -> Reads.plan(random, TableKinds.ALL)));
        all.put("tablePublish", new Scenario(6, random -> ObjectScenarios.publish(random, TableKinds.ALL)));
        all.put("tableFirstUse", new Scenario(6, random -> ObjectScenarios.firstUse(random, TableKinds.ALL)));
        all.put("tableOldHandle", new Scenario(6, random -> ObjectScenarios.oldHandle(random, TableKinds.ALL)));
        all.put("tableExport", new Scenario(6, random -> StorageScenarios.export(random, TableKinds.ALL)));
        all.put("tableNodeJoins", new Scenario(3, random -> NodeScenarios.joins(random, TableKinds.ALL)));
        all.put("indexes", new Scenario(24, IndexScenarios::indexes));
        all.put("indexInPortions", new Scenario(3, IndexScenarios::inPortions));
        all.put("readInAnUpdate", new Scenario(12, IndexScenarios::readInAnUpdate));
        all.put("livePages", new Scenario(30, IndexScenarios::livePages));
        all.put("queuedPages", new Scenario(12, IndexScenarios::queuedPages));
        all.put("durablePages", new Scenario(9, IndexScenarios::durablePages));
    }
}
