// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.time.Instant;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMap;

public class LastPosition {
    public static void main(String[] arguments) {
        try (Replica dispatch = Replica.builder("dispatch").open()) {
            // snippet: late-position
            ReplicatedMap<String, String> last = dispatch.map("last-position");
            last.put("bus 7", "Harbour", Instant.parse("2025-03-01T09:31:00Z"));
            last.put("bus 7", "Station", Instant.parse("2025-03-01T09:30:00Z")); // arrives late
            System.out.println(last.snapshot()); // prints {bus 7=Harbour}
            // end
        }
    }
}
