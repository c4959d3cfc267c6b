// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * A disk that writes as late as it may: what was not forced is in the memory of this process alone. So killing the process loses what the loss of power
 * could lose.
 */
final class CachingDisk implements Disk {

    @SuppressWarnings("ArrayRecordComponent") // a carrier; these are never compared
    private record Write(long at, byte[] bytes) {

        long end() {
            return at + bytes.length;
        }
    }

    @Override
    public OpenFile open(Path file) throws IOException {
        return new Cached(Disk.super.open(file));
    }

    private static final class Cached implements OpenFile {

        private final OpenFile file;
        private final List<Write> writes = new ArrayList<>();

        Cached(OpenFile file) {
            this.file = file;
        }

        @Override
        public synchronized void write(ByteBuffer bytes, long at) {
            byte[] copy = new byte[bytes.remaining()];
            bytes.get(copy);
            writes.add(new Write(at, copy));
        }

        @Override
        public synchronized void read(ByteBuffer into, long at) throws IOException {
            flush(); // the storage reads nothing while it writes
            file.read(into, at);
        }

        @Override
        public synchronized long size() throws IOException {
            return Math.max(
                    file.size(), writes.stream().mapToLong(Write::end).max().orElse(0));
        }

        @Override
        public synchronized void truncate(long size) throws IOException {
            flush();
            file.truncate(size);
        }

        @Override
        public synchronized void force() throws IOException {
            flush();
        }

        private void flush() throws IOException {
            for (Write write : writes) {
                file.write(ByteBuffer.wrap(write.bytes), write.at);
            }
            writes.clear();
        }

        @Override
        public void checkExists() throws IOException {
            file.checkExists();
        }

        @Override
        public synchronized void close() throws IOException {
            file.close();
        }
    }
}
