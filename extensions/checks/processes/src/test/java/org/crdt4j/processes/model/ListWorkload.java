// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A movable list shows an element that a move has doubled or lost. */
final class ListWorkload implements Workload<List<String>> {

    @Override
    public String name() {
        return "list";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        var list = transaction.<String>movableList(name());
        if (list.isEmpty() || random.nextBoolean()) {
            list.add(random.nextInt(list.size() + 1), id);
            return new Action("add", "");
        }
        int index = random.nextInt(list.size());
        if (random.nextBoolean()) {
            return new Action("remove", list.remove(index));
        }
        String moved = list.get(index);
        list.move(index, random.nextInt(list.size()));
        return new Action("move", moved);
    }

    @Override
    public List<String> read(ReplicaObjects objects) {
        return List.copyOf(objects.<String>movableList(name()).snapshot());
    }

    /** A move wins over a concurrent removal, and the journal does not say which steps were concurrent. */
    @Override
    public Optional<String> check(List<String> value, Steps steps) {
        Set<String> expected = new TreeSet<>(steps.addedAndNotRemoved());
        steps.of("move").map(Step::argument).filter(value::contains).forEach(expected::add);
        return Differences.between(
                List.copyOf(expected), value.stream().sorted().toList());
    }

    @Override
    public Subscription listen(Space space, HeardValue<List<String>> heard) {
        return space.<String>movableList(name())
                .onChange(
                        first -> heard.first(List.copyOf(first)),
                        event -> heard.apply(before -> {
                            List<String> after = new ArrayList<>(before);
                            event.change().applyTo(after);
                            return after;
                        }));
    }
}
