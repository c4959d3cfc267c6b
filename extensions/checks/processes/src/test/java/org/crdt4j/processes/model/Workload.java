// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/**
 * One object in each space, with the changes that are made to it and the rule for its right value. To add one, list it in {@link Content}.
 *
 * @param <V> an immutable value whose text is equal in equal copies
 */
public interface Workload<V> {

    /** What a change has done. */
    record Action(String name, Object argument) {}

    /** Returns the name of the object. */
    String name();

    /** Returns whether clients may make its changes too. */
    default boolean isForClients() {
        return true;
    }

    /** Makes a random change with an id. */
    Action change(Transaction transaction, String id, RandomGenerator random);

    V read(ReplicaObjects objects);

    /** Returns what is wrong with a value, given the steps that the same copy has. */
    Optional<String> check(V value, Steps steps);

    /** Keeps a value up to date from nothing but what a listener hears. */
    Subscription listen(Space space, HeardValue<V> heard);
}
