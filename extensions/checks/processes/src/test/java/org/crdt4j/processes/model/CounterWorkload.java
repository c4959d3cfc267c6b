// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A counter shows a change that is lost or counted twice. */
final class CounterWorkload implements Workload<Long> {

    @Override
    public String name() {
        return "counter";
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        long amount = random.nextLong(1, 1_000);
        transaction.counter(name()).increment(amount);
        return new Action("increment", amount);
    }

    @Override
    public Long read(ReplicaObjects objects) {
        return objects.counter(name()).value();
    }

    @Override
    public Optional<String> check(Long value, Steps steps) {
        return Differences.between(steps.sum("increment"), value);
    }

    @Override
    public Subscription listen(Space space, HeardValue<Long> heard) {
        return space.counter(name())
                .onChange(
                        heard::first,
                        event -> heard.apply(before -> {
                            HeardValue.require(
                                    event.change().before().longValue() == before, event.change() + " after " + before);
                            return event.change().after().longValue();
                        }));
    }
}
