// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.processes.model;

import java.util.Optional;
import java.util.random.RandomGenerator;
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.Subscription;
import org.crdt4j.replica.Transaction;
import org.crdt4j.spaces.Space;

/** A bounded counter, from which only servers sell. */
public final class StockWorkload implements Workload<Long> {
    public static final String NAME = "stock";

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public boolean isForClients() {
        return false;
    }

    @Override
    public Action change(Transaction transaction, String id, RandomGenerator random) {
        long amount = random.nextLong(1, 6);
        if (random.nextInt(3) == 0) {
            transaction.boundedCounter(NAME).increment(amount);
            return new Action("deliver", amount);
        }
        transaction.boundedCounter(NAME).decrement(amount);
        return new Action("sell", amount);
    }

    @Override
    public Long read(ReplicaObjects objects) {
        return objects.boundedCounter(NAME).value();
    }

    static boolean isOversold(ReplicaObjects objects) {
        var stock = objects.boundedCounter(NAME);
        return stock.value() < 0 || !stock.overdrafts().isEmpty();
    }

    @Override
    public Optional<String> check(Long value, Steps steps) {
        return Differences.between(steps.sum("deliver") - steps.sum("sell"), value);
    }

    @Override
    public Subscription listen(Space space, HeardValue<Long> heard) {
        return space.boundedCounter(NAME)
                .onChange(
                        heard::first,
                        event -> heard.apply(before -> {
                            HeardValue.require(
                                    event.change().before().longValue() == before, event.change() + " after " + before);
                            return event.change().after().longValue();
                        }));
    }
}
