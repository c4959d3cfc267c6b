// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.report;

import com.google.gson.JsonObject;
import java.util.List;

/** Reduces JMH's JSON to the fields that are stored. */
final class Entries {

    private static final List<String> KEPT = List.of(
            "benchmark",
            "forks",
            "jvmArgs",
            "jdkVersion",
            "vmName",
            "vmVersion",
            "warmupIterations",
            "warmupTime",
            "measurementIterations",
            "measurementTime",
            "params");
    private static final String ALLOCATION = "gc.alloc.rate.norm";

    private Entries() {}

    /**
     * Keeps iterations, origin and allocation. Omits percentiles, which mean nothing for so few iterations, and the path of the JDK, which
     * is irrelevant and reveals details of the machine. Omits allocated bytes that may include a preparation, such as a copy.
     * Exact sizes stay unchanged.
     */
    static JsonObject slim(JsonObject entry) {
        if (!entry.has("benchmark")) {
            return entry;
        }
        JsonObject slim = new JsonObject();
        KEPT.stream().filter(entry::has).forEach(name -> slim.add(name, entry.get(name)));
        JsonObject metric = new JsonObject();
        metric.add("scoreUnit", entry.getAsJsonObject("primaryMetric").get("scoreUnit"));
        metric.add("rawData", entry.getAsJsonObject("primaryMetric").get("rawData"));
        slim.add("primaryMetric", metric);
        if (allocatesOnlyItsOwn(entry)
                && entry.has("secondaryMetrics")
                && entry.getAsJsonObject("secondaryMetrics").has(ALLOCATION)) {
            JsonObject allocation = new JsonObject();
            allocation.add(
                    "score",
                    entry.getAsJsonObject("secondaryMetrics")
                            .getAsJsonObject(ALLOCATION)
                            .get("score"));
            JsonObject secondary = new JsonObject();
            secondary.add(ALLOCATION, allocation);
            slim.add("secondaryMetrics", secondary);
        }
        return slim;
    }

    private static boolean allocatesOnlyItsOwn(JsonObject entry) {
        return Measure.of(entry.get("benchmark").getAsString())
                .filter(Measure::allocatesOnlyItsOwn)
                .isPresent();
    }
}
