// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.atomic.AtomicReference;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.replica.Replica;
import org.crdt4j.testing.Await;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

/** A replica that has stopped closes without waiting for other threads, and opens again with its ID, its rights and its returned updates. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class StoppedStorageTest {

    private record Trap(String call, Runnable action) {}

    private final AtomicReference<Trap> trap = new AtomicReference<>();
    private final CompletableFuture<Boolean> stuck = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private Replica replica;
    private ReplicaId id;

    @TempDir
    Path directory;

    @AfterEach
    void release() {
        released.complete(true);
    }

    @ParameterizedTest
    @CsvSource({
        "POWER_LOSS, force snapshot-unfinished",
        "POWER_LOSS, force journal-2",
        "POWER_LOSS, force the renamed snapshot",
        "PROCESS_CRASH, force snapshot-unfinished",
        "PROCESS_CRASH, append to journal-2",
        "PROCESS_CRASH, force journal-2",
        "PROCESS_CRASH, force the renamed snapshot"
    })
    void commitThatDoesNotEnd_holdsUpNoClose_andDamagesNothingIfItGoesOn(Durability durability, String call) {
        open(durability);
        boolean needsRecord = call.startsWith("append");
        if (needsRecord) { // only a record that arrives during the commit is written to the next journal
            trap.set(new Trap("force snapshot-unfinished", () -> {
                replica.set("tags").add("meanwhile");
                stickAt(call);
            }));
        } else {
            stickAt(call);
        }
        CompletableFuture<?> checkpoint = inNewThread(replica::checkpoint);
        stuck.join();
        if (!needsRecord && (durability == Durability.PROCESS_CRASH || !call.contains("journal"))) {
            replica.set("tags").add("meanwhile");
        }
        Set<Object> returned = Set.copyOf(replica.set("tags").snapshot());

        stop();
        replica.close();

        try (Replica again = reopen(durability, returned)) {
            released.complete(true);
            checkpoint.exceptionally(failure -> null).join();
            again.boundedCounter("stock").increment(1);
        }
        reopen(durability, returned).close();
    }

    @Test
    void flushThatDoesNotEnd_holdsUpNeitherOtherWritersNorTheClose() {
        open(Durability.POWER_LOSS);
        stickAt("force journal-1");
        var _ = inNewThread(() -> replica.counter("visits").increment());
        stuck.join();
        CompletableFuture<?> waiting =
                inNewThread(() -> replica.counter("visits").increment());
        Await.until(
                "the second update is applied", () -> replica.counter("visits").value() == 2);

        stop();

        assertInstanceOf(
                IllegalStateException.class,
                assertThrows(CompletionException.class, waiting::join).getCause());
        replica.close();
        reopen(Durability.POWER_LOSS, Set.of("before")).close();
    }

    @ParameterizedTest
    @EnumSource
    void writeWithoutHeap_costsNeitherTheIdNorTheRights(Durability durability) {
        open(durability);
        trap.set(new Trap("append to journal-1", () -> {
            throw new OutOfMemoryError("Java heap space");
        }));

        assertThrows(OutOfMemoryError.class, () -> replica.set("tags").add("thrown"));
        replica.close();

        reopen(durability, Set.of("before")).close();
    }

    @Test
    void diskThatHasFailed_getsNoCleanEnd() {
        FailingDisk disk = new FailingDisk(Long.MAX_VALUE);
        try (Replica failing = Replica.builder("shop")
                .storage(DurableStorage.open(directory, Durability.POWER_LOSS, disk))
                .open()) {
            failing.set("tags").add("before");
            disk.failAfter(1);
            assertThrows(RuntimeException.class, () -> failing.set("tags").add("not forced"));
        }
        try (DurableStorage storage = DurableStorage.open(directory)) {
            assertFalse(storage.report().cleanlyClosed());
        }
    }

    private void open(Durability durability) {
        replica = Replica.builder("shop")
                .storage(DurableStorage.open(directory, durability, new TrappedDisk()))
                .open();
        id = replica.id();
        replica.boundedCounter("stock").increment(2);
        replica.set("tags").add("before");
    }

    private Replica reopen(Durability durability, Set<Object> tags) {
        DurableStorage storage = DurableStorage.open(directory, durability);
        assertTrue(storage.report().cleanlyClosed());
        Replica again = Replica.builder("shop").storage(storage).open();
        assertEquals(id, again.id());
        assertEquals(tags, Set.copyOf(again.set("tags").snapshot()));
        again.boundedCounter("stock").decrement(1);
        return again;
    }

    private void stop() {
        assertThrows(
                OutOfMemoryError.class,
                () -> replica.document("report").update(report -> {
                    throw new OutOfMemoryError("Java heap space");
                }));
        assertTrue(replica.storageFailure().isPresent());
    }

    private void stickAt(String call) {
        trap.set(new Trap(call, () -> {
            stuck.complete(true);
            released.join();
        }));
    }

    private static CompletableFuture<?> inNewThread(Runnable work) {
        return CompletableFuture.runAsync(work, task -> new Thread(task).start());
    }

    private void pass(String call) {
        Trap set = trap.get();
        if (set != null && set.call().equals(call) && trap.compareAndSet(set, null)) {
            set.action().run();
        }
    }

    private final class TrappedDisk implements Disk {
        @Override
        public OpenFile open(Path file) throws IOException {
            return new TrappedFile(
                    Disk.super.open(file), file.getFileName().toString().replaceAll("-0+", "-"));
        }

        @Override
        public OpenDirectory openDirectory(Path path) {
            return () -> pass(Files.exists(new Directory(path).snapshot(2)) ? "force the renamed snapshot" : "");
        }
    }

    private final class TrappedFile implements Disk.OpenFile {
        private final Disk.OpenFile file;
        private final String name;

        TrappedFile(Disk.OpenFile file, String name) {
            this.file = file;
            this.name = name;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            boolean isRecord = at > 0 && bytes.remaining() < 1 << 16; // neither the header nor preallocated space
            pass(isRecord ? "append to " + name : "");
            file.write(bytes, at);
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
            file.read(into, at);
        }

        @Override
        public long size() throws IOException {
            return file.size();
        }

        @Override
        public void truncate(long size) throws IOException {
            file.truncate(size);
        }

        @Override
        public void force() throws IOException {
            pass("force " + name);
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }
}
