// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

public class Visits {
    public static void main(String[] arguments) {
        Path directory = Path.of(arguments[0], "eu"); // the argument is a directory
        // snippet: durable
        try (var replica =
                Replica.builder("eu").storage(DurableStorage.open(directory)).open()) {
            replica.counter("visits").increment();
        }
        // end
        try (var replica =
                Replica.builder("eu").storage(DurableStorage.open(directory)).open()) {
            IO.println(replica.counter("visits").value()); // prints 1
        }
    }
}
