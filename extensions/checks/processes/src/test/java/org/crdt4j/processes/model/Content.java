// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.spaces.Space;

/**
 * What one copy of a space holds.
 *
 * @param values by the name of their workload
 * @param problems values that do not follow from the journal
 */
public record Content(Set<String> ids, Map<String, Object> values, List<String> problems, boolean isOversold) {
    public static final Journal JOURNAL = new Journal();

    /** The workloads from which random changes are chosen. */
    public static final List<Workload<?>> WORKLOADS = List.of(
            new CounterWorkload(),
            new SetWorkload(),
            new TextWorkload(),
            new ListWorkload(),
            new MapWorkload(),
            new RecordWorkload(),
            new TableWorkload(),
            new StockWorkload());

    /** Reads a space at one moment. */
    public static Content ofLive(Space space) {
        return space.updateAndGet(Content::of);
    }

    /** Reads objects that do not change meanwhile. */
    public static Content of(ReplicaObjects objects) {
        Set<String> journal = JOURNAL.read(objects);
        List<Step> steps = journal.stream().map(Step::parse).toList();
        Map<String, Object> values = new TreeMap<>(Map.of(JOURNAL.name(), journal));
        List<String> problems = new ArrayList<>();
        for (Workload<?> workload : WORKLOADS) {
            values.put(workload.name(), readAndCheck(workload, objects, steps, problems));
        }
        Set<String> ids = steps.stream().map(Step::id).collect(Collectors.toSet());
        return new Content(ids, values, problems, StockWorkload.isOversold(objects));
    }

    private static <V> V readAndCheck(
            Workload<V> workload, ReplicaObjects objects, List<Step> steps, List<String> problems) {
        V value = workload.read(objects);
        Steps own = new Steps(steps.stream()
                .filter(step -> step.workload().equals(workload.name()))
                .toList());
        workload.check(value, own).ifPresent(problem -> problems.add("the " + workload.name() + " " + problem));
        return value;
    }

    /** Returns a workload that a server or a client may use. */
    public static Workload<?> randomWorkload(boolean isServer, RandomGenerator random) {
        List<Workload<?>> allowed = WORKLOADS.stream()
                .filter(each -> isServer || each.isForClients())
                .toList();
        return allowed.get(random.nextInt(allowed.size()));
    }

    /** Returns a short text that is equal for equal copies. */
    public String fingerprint() {
        return ids.size() + " changes #" + Integer.toHexString(values.toString().hashCode());
    }
}
