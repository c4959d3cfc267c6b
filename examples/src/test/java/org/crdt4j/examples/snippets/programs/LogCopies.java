// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: logs-plain
import java.time.Instant;
import org.crdt4j.log.CausalLog;

public class LogCopies {
    public static void main(String[] arguments) {
        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        var dublin = new CausalLog<String>();
        dublin.append("Lunch?", noon); // append("Lunch?") would read the clock
        var madrid = dublin.fork(); // an independent copy

        dublin.append("At one?", noon.plusSeconds(20));
        madrid.append("Yes", noon.plusSeconds(10));

        dublin.merge(madrid);
        System.out.println(dublin.value()); // prints [Lunch?, Yes, At one?]
    }
}
// end
