// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

// snippet: maps-plain
import java.time.Instant;
import org.crdt4j.map.LastWriterWinsMap;

public class MapCopies {
    public static void main(String[] arguments) {
        var dublin = new LastWriterWinsMap<String, Integer>();
        var madrid = dublin.fork(); // an independent copy

        Instant noon = Instant.parse("2025-03-01T12:00:00Z");
        dublin.put("tea", 3, noon);
        madrid.put("tea", 4, noon.plusSeconds(1)); // the later write wins
        madrid.put("milk", 2); // without a time, the map reads the clock

        dublin.merge(madrid);
        System.out.println(dublin.get("tea")); // prints Optional[4]
        System.out.println(dublin.getOrDefault("milk", 0)); // prints 2
    }
}
// end
