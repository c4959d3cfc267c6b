// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedSet;

public class Tags {
    public static void main(String[] arguments) {
        try (Replica replica = Replica.builder("eu").open()) {
            // snippet: listen
            ReplicatedSet<String> tags = replica.set("tags");
            tags.onChange(
                    now -> IO.println("at first " + now), // prints at first []
                    event -> IO.println(event.change()));
            tags.add("new"); // prints SetChange[added=[new], removed=[]]
            tags.remove("new"); // prints SetChange[added=[], removed=[new]]
            // end
        }
    }
}
