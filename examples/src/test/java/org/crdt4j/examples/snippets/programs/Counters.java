// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.counter.BoundedCounter;
import org.crdt4j.counter.CounterMap;
import org.crdt4j.counter.ResettableCounter;
import org.crdt4j.op.OpPnCounter;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;

public class Counters {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        reset();
        forEachKey();
        rights();
    }

    static void inReplicas() {
        // snippet: counters-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            dublin.pnCounter("likes").increment(5);
            madrid.pnCounter("likes").decrement(2);

            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            System.out.println(madrid.pnCounter("likes").value()); // prints 3
        }
        // end
    }

    static void asOperations() {
        // snippet: counters-operations
        var dublin = new OpReplica<>(OpPnCounter.type());
        var madrid = new OpReplica<>(OpPnCounter.type());

        byte[] first = dublin.encode(dublin.update(counter -> counter.increment(5)));
        byte[] second = dublin.encode(dublin.update(counter -> counter.decrement(2)));
        madrid.receiveEncoded(second); // messages may arrive in any order
        madrid.receiveEncoded(first);
        System.out.println(madrid.object().value()); // prints 3
        // end
    }

    static void reset() {
        // snippet: counters-reset
        var dublin = new ResettableCounter();
        dublin.increment(5);
        var madrid = dublin.fork();

        dublin.reset(); // cancels the 5
        madrid.increment(2);
        System.out.println(dublin.merge(madrid).value()); // prints 2
        // end
    }

    static void forEachKey() {
        // snippet: counters-map
        var dublin = new CounterMap<String>();
        var madrid = dublin.fork();

        dublin.increment("tea", 2);
        madrid.increment("tea", 1);
        System.out.println(dublin.merge(madrid).get("tea")); // prints 3
        // end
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
