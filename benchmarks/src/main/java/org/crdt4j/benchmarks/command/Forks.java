// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.command;

import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects the forks of one step, each of which is a run of JMH. */
final class Forks {

    private final Step step;
    private final List<JsonArray> results = new ArrayList<>();
    private @Nullable String failure;

    Forks(Step step) {
        this.step = step;
    }

    Step step() {
        return step;
    }

    boolean needsAnother() {
        return failure == null && results.size() < Math.max(1, step.effort().forks());
    }

    /** Adds the JSON that JMH has written for one fork. */
    void add(JsonArray result) {
        if (result.isEmpty()) {
            fail("JMH has no result");
        } else {
            results.add(result);
        }
    }

    void fail(String reason) {
        failure = reason;
    }

    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    /** Returns JMH's JSON with the iterations of all forks. Its other metrics, such as the allocated bytes, are those of the first fork. */
    JsonArray joined() {
        JsonArray joined = results.get(0).deepCopy();
        for (int index = 0; index < joined.size(); index++) {
            JsonObject entry = joined.get(index).getAsJsonObject();
            entry.addProperty("forks", step.effort().forks());
            for (JsonArray later : results.subList(1, results.size())) {
                iterations(entry).addAll(iterations(later.get(index).getAsJsonObject()));
            }
        }
        return joined;
    }

    private static JsonArray iterations(JsonObject entry) {
        return entry.getAsJsonObject("primaryMetric").getAsJsonArray("rawData");
    }
}
