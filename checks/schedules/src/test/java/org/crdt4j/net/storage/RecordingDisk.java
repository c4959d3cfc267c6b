// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.crdt4j.checks.schedules.control.Hooks;

/** A temporary directory that notes what each force has covered: the bytes that were written before it began. It does not wait for a device. */
public final class RecordingDisk implements AutoCloseable {

    private static final Runnable IN_WRITE = Hooks.pausePoint("RecordingDisk", "write");
    private static final Runnable IN_FORCE = Hooks.pausePoint("RecordingDisk", "force");

    private final Path directory = Files.createTempDirectory("schedules");
    private final List<String> forced = new CopyOnWriteArrayList<>();

    public RecordingDisk() throws IOException {}

    public DurableStorage storage() {
        return DurableStorage.open(directory, Durability.POWER_LOSS, new Disk() {
            @Override
            public OpenFile open(Path file) throws IOException {
                return new Recording(Disk.SYSTEM.open(file));
            }

            @Override
            public OpenDirectory openDirectory(Path unused) {
                return () -> {};
            }
        });
    }

    public boolean hasForced(String word) {
        return forced.stream().anyMatch(content -> content.contains(word));
    }

    private final class Recording implements Disk.OpenFile {
        private final Disk.OpenFile file;
        private final List<String> written = new CopyOnWriteArrayList<>();

        Recording(Disk.OpenFile file) {
            this.file = file;
        }

        @Override
        public void write(ByteBuffer bytes, long at) throws IOException {
            byte[] copy = new byte[Math.min(bytes.remaining(), 4096)];
            bytes.duplicate().get(copy);
            IN_WRITE.run();
            file.write(bytes, at);
            written.add(new String(copy, StandardCharsets.ISO_8859_1));
        }

        @Override
        public void force() throws IOException {
            List<String> covered = List.copyOf(written);
            IN_FORCE.run();
            file.size(); // fails if the file is closed
            forced.addAll(covered);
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
        public void checkExists() throws IOException {
            file.checkExists();
        }

        @Override
        public void close() throws IOException {
            file.close();
        }
    }

    @Override
    public void close() throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file : files.toList()) {
                Files.deleteIfExists(file);
            }
        }
        Files.delete(directory);
    }
}
