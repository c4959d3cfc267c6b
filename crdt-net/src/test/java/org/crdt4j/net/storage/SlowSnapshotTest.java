// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Set;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** While a snapshot is on its way to a slow disk, others write, and nothing that they were told is lost whenever the process ends. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SlowSnapshotTest {

    @TempDir
    Path directory;

    private final CountDownLatch begun = new CountDownLatch(1);
    private final CountDownLatch done = new CountDownLatch(1);

    /** Takes a snapshot only when it is told to; the first one, with which a storage begins, is taken at once. */
    private final class SlowDisk implements Disk {

        private int snapshots;

        @Override
        public OpenFile open(Path file) throws IOException {
            OpenFile opened = Disk.super.open(file);
            boolean isSlow = file.getFileName().toString().startsWith("snapshot") && ++snapshots > 1;
            return isSlow ? new Slow(opened) : opened;
        }
    }

    private final class Slow implements Disk.OpenFile {

        private final Disk.OpenFile file;

        Slow(Disk.OpenFile file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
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
            begun.countDown();
            boolean interrupted = false;
            while (done.getCount() > 0) {
                try {
                    done.await();
                } catch (InterruptedException again) {
                    interrupted = true;
                }
            }
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
            file.force();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    @Test
    void writersDoNotWaitForASnapshot_andNothingIsLost() throws Exception {
        Replica replica = Replica.builder("eu")
                .storage(DurableStorage.open(directory, Durability.POWER_LOSS, new SlowDisk()))
                .open();
        replica.set("tags").add("before");
        Thread snapshot = new Thread(replica::checkpoint);
        snapshot.start();
        assertTrue(begun.await(2, TimeUnit.MINUTES));
        replica.set("tags").add("meanwhile");
        Path killed = directory.resolve("killed");
        DurableStorageTest.copy(directory, killed);
        done.countDown();
        snapshot.join();
        replica.set("tags").add("after");
        DurableStorageTest.copy(directory, directory.resolve("later"));
        replica.close();
        assertEquals(Set.of("before", "meanwhile"), tags(killed));
        assertEquals(Set.of("before", "meanwhile", "after"), tags(directory.resolve("later")));
        assertEquals(Set.of("before", "meanwhile", "after"), tags(directory));
    }

    private static Set<Object> tags(Path from) {
        try (Replica replica =
                Replica.builder("eu").storage(DurableStorage.open(from)).open()) {
            return Set.copyOf(replica.set("tags").snapshot());
        }
    }
}
