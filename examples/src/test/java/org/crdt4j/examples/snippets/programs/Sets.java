// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.Set;
import org.crdt4j.op.OpAddWinsSet;
import org.crdt4j.op.OpReplica;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.set.ConfirmationSet;

public class Sets {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        confirmations();
    }

    static void inReplicas() {
        // snippet: sets-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            ReplicatedSet<String> inDublin = dublin.set("cart");
            ReplicatedSet<String> inMadrid = madrid.set("cart");
            inDublin.add("tea");
            inDublin.remove("tea");
            inMadrid.add("tea");

            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            System.out.println(inMadrid.snapshot()); // prints [tea]
        }
        // end
    }

    static void asOperations() {
        // snippet: sets-operations
        var dublin = new OpReplica<>(OpAddWinsSet.<String>type());
        var madrid = new OpReplica<>(OpAddWinsSet.<String>type());

        byte[] message = dublin.encode(dublin.update(set -> set.add("tea")));
        madrid.receiveEncoded(message);
        System.out.println(madrid.object().value()); // prints [tea]
        // end
    }

    static void confirmations() {
        // snippet: sets-confirmations
        var dublin = new ConfirmationSet<String>();
        dublin.seal(Set.of("eu", "us", "asia"), 2); // two of these three have to confirm
        var madrid = dublin.fork();

        dublin.confirm("eu");
        madrid.confirm("us");
        System.out.println(dublin.merge(madrid).isConfirmed()); // prints true
        // end
    }
}
