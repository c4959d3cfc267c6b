// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.util.TreeSet;
import org.crdt4j.flag.EnableWinsFlag;
import org.crdt4j.op.OpLastWriterWinsRegister;
import org.crdt4j.op.OpReplica;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;
import org.crdt4j.replica.Replica;

public class Registers {
    public static void main(String[] arguments) {
        inReplicas();
        asOperations();
        bothValues();
        stages();
        flag();
    }

    static void inReplicas() {
        // snippet: registers-replica
        try (Replica dublin = Replica.builder("dublin").open();
                Replica madrid = Replica.builder("madrid").open()) {
            dublin.register("language").assign("en");
            dublin.flag("maintenance").enable();

            dublin.deltasSince(madrid.version()).forEach(madrid::receive);
            System.out.println(madrid.register("language").value()); // prints Optional[en]
            System.out.println(madrid.flag("maintenance").isEnabled()); // prints true
        }
        // end
    }

    static void asOperations() {
        // snippet: registers-operations
        var dublin = new OpReplica<>(OpLastWriterWinsRegister.<String>type());
        var madrid = new OpReplica<>(OpLastWriterWinsRegister.<String>type());

        byte[] message = dublin.encode(dublin.update(register -> register.assign("en")));
        madrid.receiveEncoded(message);
        System.out.println(madrid.object().value()); // prints Optional[en]
        // end
    }

    static void bothValues() {
        // snippet: registers-both
        var dublin = new MultiValueRegister<String>();
        var madrid = dublin.fork();
        dublin.assign("en");
        madrid.assign("es");

        dublin.merge(madrid);
        System.out.println(new TreeSet<>(dublin.value())); // prints [en, es]
        dublin.assign("es"); // replaces both values
        System.out.println(madrid.merge(dublin).value()); // prints [es]
        // end
    }

    static void stages() {
        // snippet: registers-stages
        Stages stages = Stages.builder()
                .path("new", "packed", "disputed")
                .path("new", "cancelled", "disputed")
                .build();
        var dublin = new StageRegister(stages);
        var madrid = dublin.fork();

        dublin.advance("packed");
        madrid.advance("cancelled");
        System.out.println(dublin.merge(madrid).value()); // prints disputed
        // end
    }

    static void flag() {
        // snippet: registers-flag
        var dublin = new EnableWinsFlag();
        dublin.enable();
        var madrid = dublin.fork();

        dublin.disable();
        madrid.enable(); // Dublin has not seen this call
        System.out.println(dublin.merge(madrid).isEnabled()); // prints true
        // end
    }
}
