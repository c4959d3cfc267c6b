// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.List;
import org.crdt4j.op.OpReplica;
import org.crdt4j.op.OpText;
import org.crdt4j.replica.Replica;
import org.crdt4j.sequence.MovableList;

public class Texts {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        moves();
    }

    static void inReplicas() {
        // snippet: texts-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            dublin.text("notes").append("Buy tea");
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);

            dublin.text("notes").insert(4, "green ");
            madrid.text("notes").append(" today");
            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            System.out.println(madrid.text("notes")); // prints Buy green tea today
        }
        // end
    }

    static void asOperations() {
        // snippet: texts-operations
        var dublin = new OpReplica<>(OpText.type());
        var madrid = new OpReplica<>(OpText.type());

        byte[] message = dublin.encode(dublin.update(text -> text.append("Hello")));
        madrid.receiveEncoded(message);
        System.out.println(madrid.object().value()); // prints Hello
        // end
    }

    static void moves() {
        // snippet: texts-moves
        var dublin = new MovableList<String>();
        dublin.addAll(0, List.of("shop", "cook", "eat"));
        var madrid = dublin.fork();

        dublin.move(2, 0);
        madrid.set(2, "eat out");
        System.out.println(dublin.merge(madrid).value()); // prints [eat out, shop, cook]
        // end
    }
}
