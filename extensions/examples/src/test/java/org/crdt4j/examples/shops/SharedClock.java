// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.shops;

import java.io.IOException;
import java.io.RandomAccessFile;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;

/** The time of the system plus an offset in a mapped file, so that hours can pass for several processes at one moment. */
final class SharedClock implements InstantSource {

    private static final VarHandle MILLIS =
            MethodHandles.byteBufferViewVarHandle(long[].class, ByteOrder.nativeOrder());

    private final ByteBuffer offset;

    SharedClock(Path folder) throws IOException {
        try (RandomAccessFile file =
                new RandomAccessFile(folder.resolve("clock").toFile(), "rw")) {
            offset = file.getChannel().map(FileChannel.MapMode.READ_WRITE, 0, Long.BYTES);
        }
    }

    void pass(Duration time) {
        MILLIS.getAndAdd(offset, 0, time.toMillis());
    }

    @Override
    public Instant instant() {
        return Instant.now().plusMillis((long) MILLIS.getVolatile(offset, 0));
    }
}
