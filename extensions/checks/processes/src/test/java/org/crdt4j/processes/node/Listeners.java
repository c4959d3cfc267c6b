// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.node;

import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import org.crdt4j.processes.messages.Promise;
import org.crdt4j.processes.model.Content;
import org.crdt4j.processes.model.Differences;
import org.crdt4j.processes.model.HeardValue;
import org.crdt4j.processes.model.SpaceName;
import org.crdt4j.processes.model.Workload;

/** Listens to every object of some spaces. At rest, what the listeners have heard must be what the objects hold. Thread-safe. */
final class Listeners {
    private record Target(SpaceName space, String object) {}

    private final Node node;
    private final Map<Target, HeardValue<?>> heard = new ConcurrentHashMap<>();

    Listeners(Node node) {
        this.node = node;
    }

    /** Adds the listeners that are missing. It can be called again after a failure. */
    void listenTo(List<SpaceName> spaces) {
        for (SpaceName space : spaces) {
            listenTo(space, Content.JOURNAL);
            Content.WORKLOADS.forEach(workload -> listenTo(space, workload));
        }
    }

    private <V> void listenTo(SpaceName space, Workload<V> workload) {
        Target target = new Target(space, workload.name());
        if (!heard.containsKey(target)) {
            HeardValue<V> value = new HeardValue<>(
                    complaint -> Reports.violation(Promise.LISTENERS, "the listener of " + target + " " + complaint));
            workload.listen(space.in(node.spaces()), value);
            heard.put(target, value);
        }
    }

    /** Returns how a listener differs from the content of its space. */
    Optional<String> lagging(SpaceName space, Content content) {
        return heard.entrySet().stream()
                .filter(entry -> entry.getKey().space() == space)
                .flatMap(entry -> Differences.between(
                        content.values().get(entry.getKey().object()),
                        entry.getValue().value())
                        .map(difference ->
                                "what the listener of the " + entry.getKey().object() + " has heard " + difference)
                        .stream())
                .findFirst();
    }
}
