// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedText;

public class SharedNotes {
    public static void main(String[] arguments) {
        try (Replica ann = Replica.builder("ann").open();
                Replica bob = Replica.builder("bob").open()) {
            // snippet: text
            ReplicatedText notes = ann.text("notes");
            notes.append("Hello world");
            ann.deltasSince(bob.version()).forEach(bob::receive);

            notes.insert(5, ","); // Ann and Bob edit at the same time
            bob.text("notes").replace(6, 11, "Dublin");
            bob.deltasSince(ann.version()).forEach(ann::receive);

            System.out.println(notes); // prints Hello, Dublin
            // end
        }
    }
}
