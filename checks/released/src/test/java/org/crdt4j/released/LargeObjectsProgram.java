// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Function;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;

/** Stores a text, a list and a set of more than 256 KiB each, in a snapshot and in the journal. It runs on the classes of any release. */
public final class LargeObjectsProgram implements Function<Path, Map<String, Object>> {
    private final Random random = new Random(1);

    static Replica open(Path directory, Limits limits) {
        return Replica.builder(directory.getFileName().toString())
                .codec(Codec.builder().limits(limits).build())
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open();
    }

    static Map<String, Object> values(Replica replica) {
        return Map.of(
                "text", replica.text("text").toString(),
                "list", List.copyOf(replica.list("list").snapshot()),
                "set", replica.<String>set("set").snapshot().stream().sorted().toList());
    }

    /** Writes the directory, and returns the values. */
    @Override
    public Map<String, Object> apply(Path directory) {
        try (Replica replica = open(directory, Limits.defaults())) {
            write(replica);
            replica.checkpoint();
            write(replica);
            return values(replica);
        }
    }

    private void write(Replica replica) {
        replica.text("text").append(String.join(" ", words()));
        replica.list("list").addAll(words());
        replica.set("set").addAll(words());
    }

    private List<String> words() {
        return random.longs(10_000)
                .mapToObj(word -> Long.toBinaryString(word).substring(0, 20) + word)
                .toList();
    }
}
