// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.math.BigDecimal;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.replica.Replica;

public class Counters {
    public static void main(String[] arguments) {
        twoCopies();
        reset();
        forEachKey();
        set();
        money();
        rights();
    }

    static void twoCopies() {
        // snippet: counters-first
        var dublin = new ResettableCounter(); // from org.crdt4j.counter
        dublin.increment(5);
        var madrid = dublin.fork(); // an independent copy

        dublin.increment(3);
        madrid.decrement(2);

        dublin.merge(madrid);
        IO.println(dublin.value()); // prints 6
        dublin.merge(madrid); // a second merge counts nothing twice
        IO.println(dublin.value()); // prints 6
        // end
    }

    static void reset() {
        var dublin = new ResettableCounter();
        dublin.increment(5);
        var madrid = dublin.fork();

        dublin.reset(); // cancels the 5
        madrid.increment(2);
        IO.println(dublin.merge(madrid).value()); // prints 2
    }

    static void forEachKey() {
        // snippet: counters-map
        var dublin = new CounterMap<String>();
        var madrid = dublin.fork();

        dublin.increment("tea", 2);
        madrid.increment("tea", 1);
        IO.println(dublin.merge(madrid).get("tea")); // prints 3
        // end
    }

    static void set() {
        try (Replica replica = Replica.builder("dublin").open();
                Replica other = Replica.builder("madrid").open()) {
            replica.counter("stock").increment(37);
            replica.deltasSince(other.version()).forEach(other::receive);
            setToForty(replica);
            IO.println(replica.counter("stock").value()); // prints 40

            setToForty(other); // concurrently, so the difference is added twice
            other.deltasSince(replica.version()).forEach(replica::receive);
            IO.println(replica.counter("stock").value()); // prints 43
        }
    }

    static void setToForty(Replica replica) {
        // snippet: counters-set
        replica.update(tx -> {
            var stock = tx.counter("stock");
            stock.increment(40 - stock.value());
        });
        // end
    }

    static void money() {
        try (Replica replica = Replica.builder("dublin").open()) {
            // snippet: counters-money
            var revenue = replica.counter("revenue/EUR");
            revenue.increment(new BigDecimal("19.99").movePointRight(2).longValueExact());
            IO.println(BigDecimal.valueOf(revenue.value(), 2)); // prints 19.99
            // end
        }
    }

    static void rights() {
        // snippet: rights-plain
        ReplicaId madridId = ReplicaId.random();
        var dublin = new BoundedCounter();
        var madrid = new BoundedCounter(madridId);

        dublin.increment(10); // Dublin has the rights to all ten
        dublin.transfer(4, madridId);
        madrid.merge(dublin);

        madrid.decrement(3);
        System.out.println(madrid.value()); // prints 7
        System.out.println(madrid.ownRights()); // prints 1
        // end
    }
}
