// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Base64;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.random.RandomGenerator;
import java.util.stream.Collectors;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** The set of all steps. As a workload it changes nothing else, and adds a step with some kilobytes that do not compress. */
public final class Journal implements Workload<Set<String>> {
    public static final int PADDING_BYTES = 3_000;

    @Override
    public String name() {
        return "journal";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        byte[] padding = new byte[PADDING_BYTES];
        random.nextBytes(padding);
        return new Action("pad", Base64.getEncoder().encodeToString(padding));
    }

    /** Makes a change of a workload, and describes it in the same transaction. */
    public void record(Transaction transaction, Workload<?> workload, String id, RandomGenerator random) {
        Action action = workload.change(transaction, id, random);
        Step step =
                new Step(id, workload.name(), action.name(), action.argument().toString());
        transaction.<String>set(name()).add(step.toText());
    }

    @Override
    public Set<String> read(ReplicaObjects objects) {
        return new TreeSet<>(objects.<String>set(name()).snapshot());
    }

    /** Returns the ids of the changes that a copy has. */
    public Set<String> ids(ReplicaObjects objects) {
        return objects.<String>set(name()).snapshot().stream()
                .map(text -> text.substring(0, text.indexOf('|')))
                .collect(Collectors.toSet());
    }

    @Override
    public Optional<String> check(Set<String> value, Steps steps) {
        return Optional.empty(); // the verdict compares it with what was confirmed
    }

    @Override
    public Subscription listen(Space space, HeardValue<Set<String>> heard) {
        return SetWorkload.listenToSet(space, name(), heard);
    }
}
