// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.crdt4j.codec.Codec;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** No update waits while a large object is encoded for a snapshot. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
@Tag("slow")
final class LargeSnapshotTest {

    private static final int VALUES = 15;

    private record Picture(int number) {}

    @TempDir
    Path directory;

    private final CompletableFuture<String> encodingThread = new CompletableFuture<>();
    private final CompletableFuture<Boolean> released = new CompletableFuture<>();
    private volatile boolean isSlow;

    /* the last value is beyond the first mebibyte of its object */
    private byte[] bytes(Picture picture) {
        if (isSlow && picture.number == VALUES - 1) {
            encodingThread.complete(Thread.currentThread().getName());
            released.join();
        }
        byte[] bytes = new byte[100_000];
        bytes[0] = (byte) picture.number;
        return bytes;
    }

    private Replica open() {
        Codec codec = Codec.builder()
                .register(Picture.class, 100, this::bytes, (byte[] bytes) -> new Picture(bytes[0]))
                .build();
        return Replica.builder("eu")
                .codec(codec)
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open();
    }

    @Test
    void objectOfFewLargeValues_isEncodedByTheStoragesThread_withoutTheLock() {
        long visits = 0;
        try (Replica replica = open()) {
            replica.update(tx -> IntStream.range(0, VALUES)
                    .forEach(number -> tx.map("pictures").put(number, new Picture(number))));
            isSlow = true;
            for (; !encodingThread.isDone(); visits++) {
                replica.counter("visits").increment();
            }
            assertEquals("crdt4j-storage", encodingThread.join());
            replica.counter("visits").increment();
            released.complete(true);
            replica.checkpoint();
        }
        try (Replica again = open()) {
            assertEquals(visits + 1, again.counter("visits").value());
            assertEquals(VALUES, again.map("pictures").size());
        }
    }
}
