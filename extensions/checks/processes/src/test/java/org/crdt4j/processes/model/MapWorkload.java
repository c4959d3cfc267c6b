// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A map in which the last writer wins. Whatever the clocks say, a value never wins over one that was written in knowledge of it. */
final class MapWorkload implements Workload<Map<String, String>> {
    private static final List<String> KEYS = List.of("north", "east", "south");

    @Override
    public String name() {
        return "map";
    }

    /** The action is the key, and the argument is the value that was replaced. */
    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        String key = KEYS.get(random.nextInt(KEYS.size()));
        String replaced = read(transaction).getOrDefault(key, "");
        transaction.<String, String>map(name()).put(key, id);
        return new Action(key, replaced);
    }

    @Override
    public Map<String, String> read(ReplicaObjects objects) {
        return new TreeMap<>(objects.<String, String>map(name()).snapshot());
    }

    @Override
    public Optional<String> check(Map<String, String> value, Steps steps) {
        for (String key : KEYS) {
            Set<String> candidates = steps.of(key).map(Step::id).collect(Collectors.toCollection(TreeSet::new));
            steps.of(key).map(Step::argument).forEach(candidates::remove);
            if (value.containsKey(key) ? !candidates.contains(value.get(key)) : !candidates.isEmpty()) {
                return Optional.of("has " + value.get(key) + " for " + key + " instead of one of " + candidates);
            }
        }
        return Optional.empty();
    }

    @Override
    public Subscription listen(Space space, HeardValue<Map<String, String>> heard) {
        return space.<String, String>map(name())
                .onChange(
                        first -> heard.first(Map.copyOf(first)),
                        event -> heard.apply(before -> {
                            Map<String, String> after = new HashMap<>(before);
                            var change = event.change();
                            change.removed()
                                    .keySet()
                                    .forEach(key -> HeardValue.require(after.remove(key) != null, change));
                            change.added()
                                    .forEach((key, entry) -> HeardValue.require(
                                            after.put(key, entry.after().orElseThrow()) == null, change));
                            change.updated()
                                    .forEach((key, entry) -> HeardValue.require(
                                            entry.before()
                                                    .orElseThrow()
                                                    .equals(after.put(
                                                            key, entry.after().orElseThrow())),
                                            change));
                            return after;
                        }));
    }
}
