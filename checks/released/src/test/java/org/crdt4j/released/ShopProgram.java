// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Calls only what 0.1.0 has. A kill is what it leaves behind in that version: a journal without a seal. */
public final class ShopProgram implements AnyShop {

    @Override
    public long restock(Path directory, String how) throws IOException {
        Durability durability = how.contains("unforced") ? Durability.PROCESS_CRASH : Durability.POWER_LOSS;
        Replica replica = Replica.builder("shop")
                .storage(DurableStorage.open(directory, durability))
                .open();
        if (how.contains("snapshot")) {
            replica.checkpoint();
        }
        replica.boundedCounter("stock").increment(10);
        long rights = replica.boundedCounter("stock").rights().get(replica.id()).longValueExact();
        Path journal = journal(directory);
        byte[] unsealed = Files.readAllBytes(journal);
        replica.close();
        if (how.contains("killed")) {
            Files.write(journal, unsealed);
        }
        return rights;
    }

    static Path journal(Path directory) throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith("journal"))
                    .max(Path::compareTo)
                    .orElseThrow();
        }
    }
}
