// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: registers-plain
import java.time.Instant;
import org.crdt4j.register.LastWriterWinsRegister;

public class RegisterCopies {
    public static void main(String[] arguments) {
        var dublin = new LastWriterWinsRegister<String>();
        var madrid = dublin.fork(); // an independent copy

        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        dublin.assign("en", noon); // assign("en") would read the clock
        madrid.assign("es", noon.plusSeconds(1)); // the later write wins

        dublin.merge(madrid);
        System.out.println(dublin.value()); // prints Optional[es]
    }
}
// end
