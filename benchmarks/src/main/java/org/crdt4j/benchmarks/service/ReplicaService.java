// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.function.IntConsumer;
import java.util.function.IntUnaryOperator;
import java.util.stream.Stream;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedSet;
import org.jspecify.annotations.Nullable;

/** A replica that encodes a message for peers after each change. */
public final class ReplicaService implements Service {

    /** A small record. */
    public record Settings(String theme, int limit, boolean open) {}

    private Runnable closing = () -> {};
    private @Nullable Path directory;

    @Override
    public IntUnaryOperator prepare(String operation, String[] keys) throws IOException {
        ReplicaBuilder builder = Replica.builder("service");
        if (operation.equals("storedPut")) {
            directory = Files.createTempDirectory("crdt4j-service");
            builder.storage(DurableStorage.open(directory, Durability.PROCESS_CRASH));
        }
        Replica replica = builder.open();
        closing = replica::close;
        replica.onPush(message -> {});
        return operationOn(replica, operation, keys);
    }

    private static IntUnaryOperator operationOn(Replica objects, String operation, String[] keys) {
        ReplicatedMap<String, String> map = objects.map("map");
        ReplicatedSet<String> set = objects.set("set");
        ReplicatedDocument document = objects.document("settings");
        for (String key : keys) {
            map.put(key, key);
            set.add(key);
            objects.counter(key).increment();
        }
        document.write(new Settings("dark", 3, true));
        IntUnaryOperator get = index -> map.get(keys[index]).orElseThrow().length();
        IntUnaryOperator put = write(index -> map.put(keys[index], keys[index]));
        return switch (operation) {
            case "get" -> get;
            case "contains" -> index -> set.contains(keys[index]) ? 1 : 0;
            case "record" -> index -> document.read(Settings.class).limit();
            case "put", "storedPut" -> put;
            case "increment" -> write(index -> objects.counter(keys[index]).increment());
            case "transaction" ->
                write(index -> objects.update(tx -> {
                    tx.counter(keys[index]).increment();
                    tx.<String, String>map("map").put(keys[index], keys[index]);
                }));
            default -> throw new IllegalArgumentException("this contender has no operation " + operation);
        };
    }

    private static IntUnaryOperator write(IntConsumer change) {
        return index -> {
            change.accept(index);
            return 1;
        };
    }

    @Override
    public void close() throws IOException {
        closing.run();
        if (directory != null) {
            try (Stream<Path> files = Files.walk(directory)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            }
        }
    }
}
