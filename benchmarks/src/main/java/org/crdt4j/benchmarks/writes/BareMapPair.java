// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.writes;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * The floor: two {@link ConcurrentHashMap}s with the same threads as two nodes have, which are the caller, a writer and a reader. It has no
 * times, versions, checksums or repair. Keys and values are at most 127 bytes long.
 */
final class BareMapPair implements MapPair {
    private final Map<String, String> near = new ConcurrentHashMap<>();
    private final Map<String, String> far = new ConcurrentHashMap<>();
    private final BlockingQueue<byte[]> outbox = new LinkedBlockingQueue<>();
    private final AtomicLong unarrived = new AtomicLong();
    private final OutputStream nearJournal;
    private final OutputStream farJournal;
    private final Socket nearEnd;
    private final Socket farEnd;
    private final Thread writer;

    /**
     * Connects the maps.
     *
     * @param directory where both ends append what they write or read to a file; null for no files
     * @param pause how long the writer pauses after each write to the socket
     */
    BareMapPair(@Nullable Path directory, Duration pause) throws IOException {
        nearJournal = journal(directory, "near");
        farJournal = journal(directory, "far");
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            nearEnd = new Socket(server.getInetAddress(), server.getLocalPort());
            farEnd = server.accept();
        }
        nearEnd.setTcpNoDelay(true);
        writer = new Thread(() -> write(pause), "bare-writer");
        writer.start();
        new Thread(this::read, "bare-reader").start();
    }

    private static OutputStream journal(@Nullable Path directory, String name) throws IOException {
        return directory == null ? OutputStream.nullOutputStream() : Files.newOutputStream(directory.resolve(name));
    }

    @Override
    public void put(String key, String value) throws IOException {
        near.put(key, value);
        byte[] keyBytes = key.getBytes(StandardCharsets.UTF_8);
        byte[] valueBytes = value.getBytes(StandardCharsets.UTF_8);
        byte[] message = ByteBuffer.allocate(2 + keyBytes.length + valueBytes.length)
                .put((byte) keyBytes.length)
                .put((byte) valueBytes.length)
                .put(keyBytes)
                .put(valueBytes)
                .array();
        nearJournal.write(message);
        unarrived.incrementAndGet();
        outbox.add(message);
    }

    private void write(Duration pause) {
        ByteArrayOutputStream waiting = new ByteArrayOutputStream();
        try {
            while (!nearEnd.isClosed()) {
                for (byte[] message = outbox.take(); message != null; message = outbox.poll()) {
                    waiting.writeBytes(message);
                }
                waiting.writeTo(nearEnd.getOutputStream());
                waiting.reset();
                LockSupport.parkNanos(pause.toNanos());
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private void read() {
        byte[] buffer = new byte[16 << 10];
        try (InputStream in = farEnd.getInputStream();
                farJournal) {
            int kept = 0;
            for (int count = in.read(buffer); count >= 0; count = in.read(buffer, kept, buffer.length - kept)) {
                farJournal.write(buffer, kept, count);
                int end = kept + count;
                int taken = apply(buffer, end);
                kept = end - taken;
                System.arraycopy(buffer, taken, buffer, 0, kept);
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /* Applies the whole messages in a buffer, and returns where they end. */
    private int apply(byte[] buffer, int end) {
        int at = 0;
        while (at + 2 <= end && at + 2 + buffer[at] + buffer[at + 1] <= end) {
            int valueAt = at + 2 + buffer[at];
            far.put(
                    new String(buffer, at + 2, buffer[at], StandardCharsets.UTF_8),
                    new String(buffer, valueAt, buffer[at + 1], StandardCharsets.UTF_8));
            unarrived.decrementAndGet();
            at = valueAt + buffer[at + 1];
        }
        return at;
    }

    @Override
    public boolean hasArrived() {
        return unarrived.get() == 0;
    }

    @Override
    public Map<String, String> far() {
        return far;
    }

    /* The reader closes the far end when it has seen the end of the stream. */
    @Override
    public void close() throws IOException {
        writer.interrupt();
        nearEnd.close();
        nearJournal.close();
    }
}
