// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A set shows a removed element that comes back. */
final class SetWorkload implements Workload<Set<String>> {

    @Override
    public String name() {
        return "set";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        List<String> elements = List.copyOf(read(transaction));
        if (elements.isEmpty() || random.nextInt(5) < 3) {
            transaction.<String>set(name()).add(id);
            return new Action("add", "");
        }
        String element = elements.get(random.nextInt(elements.size()));
        transaction.<String>set(name()).remove(element);
        return new Action("remove", element);
    }

    @Override
    public Set<String> read(ReplicaObjects objects) {
        return new TreeSet<>(objects.<String>set(name()).snapshot());
    }

    @Override
    public Optional<String> check(Set<String> value, Steps steps) {
        return Differences.between(steps.addedAndNotRemoved(), List.copyOf(value));
    }

    @Override
    public Subscription listen(Space space, HeardValue<Set<String>> heard) {
        return listenToSet(space, name(), heard);
    }

    static Subscription listenToSet(Space space, String name, HeardValue<Set<String>> heard) {
        return space.<String>set(name)
                .onChange(
                        first -> heard.first(new HashSet<>(first)),
                        event -> heard.apply(before -> {
                            Set<String> after = new HashSet<>(before);
                            event.change()
                                    .removed()
                                    .forEach(element -> HeardValue.require(after.remove(element), "-" + element));
                            event.change()
                                    .added()
                                    .forEach(element -> HeardValue.require(after.add(element), "+" + element));
                            return after;
                        }));
    }
}
