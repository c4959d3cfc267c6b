// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets.programs;

import java.nio.file.Path;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

public class Backup {
    public static void main(String[] arguments) {
        Path folder = Path.of(arguments[0]); // the argument is a directory
        Path backup = folder.resolve("shop.backup");
        try (var replica = open(folder.resolve("old-disk"))) {
            replica.<String>set("orders").add("o-17");
            // snippet: backup
            replica.exportTo(backup); // other threads go on writing
            // end
        }

        Path emptyDirectory = folder.resolve("new-disk");
        // snippet: restore
        try (var replica = Replica.builder("eu")
                .storage(DurableStorage.open(emptyDirectory))
                .open()) {
            var refused = replica.importFrom(backup); // the objects that exceed a limit
            IO.println(refused); // prints []
        }
        // end

        try (var replica = open(emptyDirectory)) {
            IO.println(replica.set("orders").snapshot()); // prints [o-17]
        }
    }

    static Replica open(Path directory) {
        return Replica.builder("eu").storage(DurableStorage.open(directory)).open();
    }
}
