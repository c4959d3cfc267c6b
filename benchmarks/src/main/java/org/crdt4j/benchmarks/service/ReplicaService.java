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
import org.crdt4j.replica.ReplicaObjects;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.ReplicatedDocument;
import org.crdt4j.replica.ReplicatedFlag;
import org.crdt4j.replica.ReplicatedMap;
import org.crdt4j.replica.ReplicatedRegister;
import org.crdt4j.replica.ReplicatedSet;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.jspecify.annotations.Nullable;

/** A replica that encodes a message for peers after each change. It calls only methods that the last release has too. */
public final class ReplicaService implements Service {

    /** A small record. */
    public record Settings(String theme, int limit, boolean open) {}

    private Runnable closing = () -> {};
    private @Nullable Path directory;

    @Override
    public IntUnaryOperator prepare(String operation, String[] keys) throws IOException {
        if (operation.equals("spaceGet")) {
            Spaces spaces = Spaces.builder("service").store(new MemoryStore()).open();
            closing = spaces::close;
            return operationOn(spaces.space("loaded"), "get", keys);
        }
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

    private static IntUnaryOperator operationOn(ReplicaObjects objects, String operation, String[] keys) {
        ReplicatedMap<String, String> map = objects.map("map");
        ReplicatedSet<String> set = objects.set("set");
        ReplicatedFlag flag = objects.flag("flag");
        ReplicatedRegister<String> register = objects.register("register");
        ReplicatedCounter counter = objects.counter(keys[0]);
        ReplicatedDocument document = objects.document("settings");
        for (String key : keys) {
            map.put(key, key);
            set.add(key);
            objects.counter(key).increment();
        }
        flag.enable();
        register.assign(keys[0]);
        document.write(new Settings("dark", 3, true));
        IntUnaryOperator get = index -> map.get(keys[index]).orElseThrow().length();
        IntUnaryOperator put = write(index -> map.put(keys[index], keys[index]));
        return switch (operation) {
            case "get" -> get;
            case "contains" -> index -> set.contains(keys[index]) ? 1 : 0;
            case "flag" -> index -> flag.isEnabled() ? 1 : 0;
            case "register" -> index -> register.value().orElseThrow().length();
            case "counter" -> index -> (int) counter.value();
            case "counterByName" -> index -> (int) objects.counter(keys[index]).value();
            case "record" -> index -> document.read(Settings.class).limit();
            case "mixed" -> Operations.mixed(get, put);
            case "put", "storedPut" -> put;
            case "increment" -> write(index -> objects.counter(keys[index]).increment());
            case "transaction" ->
                write(index -> ((Replica) objects).update(tx -> {
                    tx.counter(keys[index]).increment();
                    tx.<String, String>map("map").put(keys[index], keys[index]);
                }));
            default -> throw Operations.missing(operation);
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
