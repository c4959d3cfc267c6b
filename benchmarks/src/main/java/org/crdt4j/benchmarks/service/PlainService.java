// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.benchmarks.service;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntUnaryOperator;
import org.jspecify.annotations.Nullable;

/** The floor. Every read is a {@link ConcurrentHashMap#get}, and a stored put is one write to a file. */
final class PlainService implements Service {

    /* about the size of a put in the journal */
    private static final int RECORD_BYTES = 120;

    private @Nullable FileChannel file;

    @Override
    public IntUnaryOperator prepare(String operation, String[] keys) throws IOException {
        ConcurrentHashMap<String, String> map = new ConcurrentHashMap<>();
        ConcurrentHashMap<String, AtomicLong> counters = new ConcurrentHashMap<>();
        for (String key : keys) {
            map.put(key, key);
            counters.put(key, new AtomicLong(1));
        }
        IntUnaryOperator get = index -> map.get(keys[index]).length();
        IntUnaryOperator put = index -> map.put(keys[index], keys[index]).length();
        IntUnaryOperator increment = index -> (int) counters.get(keys[index]).incrementAndGet();
        return switch (operation) {
            case "get", "contains", "record" -> get;
            case "put" -> put;
            case "increment" -> increment;
            case "transaction" -> index -> increment.applyAsInt(index) + put.applyAsInt(index);
            case "storedPut" -> append();
            default -> throw new IllegalArgumentException("this contender has no operation " + operation);
        };
    }

    private IntUnaryOperator append() throws IOException {
        FileChannel opened = FileChannel.open(
                Files.createTempFile("crdt4j-service", ".log"),
                StandardOpenOption.WRITE,
                StandardOpenOption.DELETE_ON_CLOSE);
        file = opened;
        return index -> {
            try {
                return opened.write(ByteBuffer.allocate(RECORD_BYTES));
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        };
    }

    @Override
    public void close() throws IOException {
        if (file != null) {
            file.close();
        }
    }
}
