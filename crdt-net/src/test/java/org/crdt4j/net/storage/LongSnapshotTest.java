// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Stream;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.SnapshotWriter;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

/** Snapshots may be longer than an array, and than an {@code int} can say. */
final class LongSnapshotTest {

    private static final byte[] ZEROS = new byte[1 << 24];
    private static final int BLOCKS = 130; // 2.03 GiB
    private static final byte[] FIRST = {1, 2, 3};
    private static final byte[] LAST = {4, 5, 6, 7};
    private static final long LENGTH = FIRST.length + (long) BLOCKS * ZEROS.length + LAST.length;

    @TempDir
    Path directory;

    /** Neither writes nor reads the zeros: files have a hole there. */
    private static final class HollowDisk implements Disk {

        @Override
        public OpenFile open(Path file) throws IOException {
            return new Hollow(Disk.super.open(file));
        }
    }

    private record Hollow(Disk.OpenFile file) implements Disk.OpenFile {

        private static final long FROM = 1 << 12;
        private static final long TO = LENGTH - (1 << 12);

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            if (bytes.remaining() == ZEROS.length) {
                file.write(ByteBuffer.allocate(1), at + bytes.remaining() - 1);
            } else {
                file.write(bytes, at);
            }
        }

        @Override
        public void read(ByteBuffer into, long at) throws IOException {
            if (at > FROM && at + into.remaining() < TO) {
                into.put(ZEROS, 0, into.remaining());
            } else {
                file.read(into, at);
            }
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
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    private DurableStorage open() {
        return DurableStorage.open(directory, Durability.PROCESS_CRASH, new HollowDisk());
    }

    private Path snapshot() throws IOException {
        try (Stream<Path> files = Files.list(directory)) {
            return files.filter(file -> file.getFileName().toString().startsWith("snapshot"))
                    .findFirst()
                    .orElseThrow();
        }
    }

    @Test
    @Tag("slow")
    void snapshotOfMoreThanTwoGibibytes_isKeptAndRead_andDamageIsFound() throws IOException {
        try (DurableStorage storage = open();
                SnapshotWriter writer = storage.beginSnapshot()) {
            writer.add(FIRST);
            for (int block = 0; block < BLOCKS; block++) {
                writer.add(ZEROS);
            }
            writer.add(LAST);
            writer.complete();
            writer.settle();
        }
        try (DurableStorage storage = open();
                InputStream stream = storage.openSnapshot().orElseThrow()) {
            assertArrayEquals(FIRST, stream.readNBytes(FIRST.length));
            byte[] window = new byte[1 << 18];
            long read = FIRST.length;
            while (read < LENGTH - LAST.length) {
                read += stream.read(window, 0, (int) Math.min(window.length, LENGTH - LAST.length - read));
            }
            assertArrayEquals(LAST, stream.readAllBytes());
            assertThrows(LimitExceededException.class, storage::loadSnapshot);
        }
        try (Disk.OpenFile file = Disk.SYSTEM.open(snapshot())) {
            file.truncate(file.size() - 1);
        }
        assertThrows(CorruptDataException.class, () -> open().openSnapshot());
    }

    /** With the objects of a replica; takes three gigabytes of memory, and twice as much on the disk. */
    @Test
    @EnabledIfSystemProperty(named = "crdt4j.scale", matches = "\\d\\d+")
    @Tag("scale-10")
    void replicaWithMoreThanTwoGibibytes_isOpenedFromItsSnapshot() throws IOException {
        int values = 2_200;
        byte[] value = new byte[1_000_000];
        Arrays.fill(value, (byte) 'x');
        try (Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open()) {
            for (int key = 0; key < values; key++) {
                replica.<Integer, byte[]>map("large").put(key, value);
            }
            replica.set("tags").add("after");
            replica.checkpoint();
        }
        assertEquals(true, Files.size(snapshot()) > Integer.MAX_VALUE);
        try (Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.PROCESS_CRASH))
                .open()) {
            assertEquals(values, replica.map("large").size());
            assertEquals(1, replica.set("tags").size());
            assertArrayEquals(
                    value, (byte[]) replica.map("large").get(values - 1).orElseThrow());
        }
    }
}
