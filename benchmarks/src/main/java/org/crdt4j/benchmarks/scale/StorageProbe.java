// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.scale;

import com.google.gson.Gson;
import com.google.gson.JsonArray;
import com.google.gson.JsonObject;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.crdt4j.benchmarks.report.Results;
import org.crdt4j.net.storage.Durability;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedCounter;
import org.crdt4j.replica.Storage;

/** The cost of durable storage for a replica: a snapshot, opening, and updates of several threads that wait for the disk. */
public final class StorageProbe {

    private static final int[] THREADS = {1, 32};
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(700);
    private static final String IN_MEMORY = "IN_MEMORY";

    private final JsonArray entries = new JsonArray();
    private final Path directory;

    private StorageProbe(Path directory) {
        this.directory = directory;
    }

    /** Runs the program. Arguments: the file to write and the number of objects. */
    public static void main(String[] arguments) throws IOException {
        Path directory = Files.createTempDirectory("crdt-bench");
        try {
            StorageProbe probe = new StorageProbe(directory);
            probe.groupCommit(THREADS);
            probe.large(Integer.parseInt(arguments[1]));
            Files.writeString(Path.of(arguments[0]), new Gson().toJson(probe.entries));
        } finally {
            delete(directory);
        }
    }

    private static void delete(Path directory) throws IOException {
        try (Stream<Path> all = Files.walk(directory)) {
            for (Path path : all.sorted(Comparator.reverseOrder()).toList()) {
                Files.delete(path);
            }
        }
    }

    private void add(JsonObject entry) {
        entries.add(entry);
    }

    private void large(int size) throws IOException {
        for (Durability durability : Durability.values()) {
            Path place = directory.resolve("large-" + durability);
            try (OurObjects objects = new OurObjects(size, DurableStorage.open(place, durability))) {
                checkpoint(objects, size, durability.name());
                objects.replica().checkpoint();
            }
            add(Results.entry("stored-bytes", size, durability.name(), snapshotBytes(place)));
            long start = System.nanoTime();
            Replica again = Replica.builder("again")
                    .storage(DurableStorage.open(place, durability))
                    .open();
            add(Results.time("stored-opening", size, durability.name(), System.nanoTime() - start));
            if (again.stats().objects() != size) {
                throw new IllegalStateException("there are " + again.stats().objects() + " objects again");
            }
            again.close();
        }
    }

    private static long snapshotBytes(Path place) throws IOException {
        try (Stream<Path> files = Files.list(place)) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot"))
                    .mapToLong(file -> file.toFile().length())
                    .sum();
        }
    }

    /* One thread updates continuously while another one requests a snapshot. */
    private void checkpoint(OurObjects objects, int size, String durability) {
        long start = System.nanoTime();
        CompletableFuture<Long> snapshot = CompletableFuture.supplyAsync(() -> {
            objects.replica().checkpoint();
            return System.nanoTime() - start;
        });
        long longest = 0;
        while (!snapshot.isDone()) {
            long before = System.nanoTime();
            objects.change(1);
            longest = Math.max(longest, System.nanoTime() - before);
        }
        add(Results.time("stored-snapshot", size, durability, snapshot.join()));
        add(Results.time("stored-pause", size, durability, longest));
    }

    private void groupCommit(int[] threadCounts) throws IOException {
        for (int threads : threadCounts) {
            groupCommit(threads, IN_MEMORY, Storage.none());
            for (Durability durability : Durability.values()) {
                Path place = directory.resolve(durability + "-" + threads);
                groupCommit(threads, durability.name(), DurableStorage.open(place, durability));
            }
        }
    }

    private void groupCommit(int threads, String durability, Storage storage) {
        try (Replica replica = Replica.builder("busy").storage(storage).open()) {
            run(replica, threads);
            add(Results.count("stored-updates", threads, durability, run(replica, threads)));
        }
    }

    /* Returns the number of completed updates per second. */
    private long run(Replica replica, int threads) {
        ExecutorService pool = Executors.newFixedThreadPool(threads);
        long start = System.nanoTime();
        List<CompletableFuture<Long>> counts = new ArrayList<>();
        for (int thread = 0; thread < threads; thread++) {
            ReplicatedCounter counter = replica.counter("counter" + thread);
            counts.add(CompletableFuture.supplyAsync(() -> increments(counter, start), pool));
        }
        long all = counts.stream().mapToLong(CompletableFuture::join).sum();
        long nanoseconds = System.nanoTime() - start;
        pool.shutdown();
        return Math.round(all * 1e9 / nanoseconds);
    }

    private long increments(ReplicatedCounter counter, long start) {
        long count = 0;
        while (System.nanoTime() - start < TURN_NANOS) {
            counter.increment();
            count++;
        }
        return count;
    }
}
