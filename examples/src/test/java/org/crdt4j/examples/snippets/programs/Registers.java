// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Instant;
import java.util.TreeSet;
import org.crdt4j.register.LastWriterWinsRegister;
import org.crdt4j.register.MultiValueRegister;
import org.crdt4j.register.StageRegister;
import org.crdt4j.register.Stages;

public class Registers {
    public static void main(String[] arguments) {
        twoCopies();
        bothValues();
        stages();
    }

    static void twoCopies() {
        // snippet: registers-first
        var dublin = new LastWriterWinsRegister<String>(); // from org.crdt4j.register
        var madrid = dublin.fork(); // an independent copy

        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        dublin.assign("en", noon); // assign("en") would read the clock
        madrid.assign("es", noon.plusSeconds(1));

        IO.println(dublin.merge(madrid).value()); // prints Optional[es]
        // end
    }

    static void bothValues() {
        // snippet: registers-both
        var dublin = new MultiValueRegister<String>();
        var madrid = dublin.fork();
        dublin.assign("en");
        madrid.assign("es");

        dublin.merge(madrid);
        IO.println(new TreeSet<>(dublin.value())); // prints [en, es]
        dublin.assign("es"); // replaces both values
        IO.println(madrid.merge(dublin).value()); // prints [es]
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
        IO.println(dublin.merge(madrid).value()); // prints disputed
        // end
    }
}
