// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.Closeable;
import java.io.DataInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.util.Optional;
import org.crdt4j.crdt.WireInput;
import org.crdt4j.platform.InputStreams;
import org.crdt4j.replica.Storage;

/** Reads the parts of a stored snapshot one at a time; {@link Checkpoint} describes them. */
public final class SnapshotReader implements Closeable {

    static final int NONE = -1;

    private final InputStream stream;
    private final DataInputStream parts;
    private final byte[] skipped = new byte[1 << 13];
    private long bytes;

    private SnapshotReader(InputStream stream) {
        this.stream = stream;
        this.parts = new DataInputStream(stream);
    }

    /** Opens the last snapshot of a storage; empty if there is none. */
    static Optional<SnapshotReader> open(Storage storage) {
        return storage.openSnapshot().map(SnapshotReader::new);
    }

    /** Returns the kind of the next part, {@link #NONE} if there is none. */
    int next() {
        try {
            return stream.read();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    /** Returns the bytes of that part. */
    byte[] part() {
        try {
            int length = parts.readInt();
            byte[] part = length < 0 ? new byte[0] : InputStreams.readUpTo(stream, length);
            if (part.length != length) {
                throw cutOff();
            }
            bytes += Checkpoint.PART_HEADER_BYTES + length;
            return part;
        } catch (EOFException end) {
            throw cutOff();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    /** Passes over that part without holding it in memory. */
    void skip() {
        try {
            int length = parts.readInt();
            if (length < 0) {
                throw cutOff();
            }
            for (int left = length; left > 0; left -= skipped.length) {
                parts.readFully(skipped, 0, Math.min(left, skipped.length));
            }
        } catch (EOFException end) {
            throw cutOff();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }

    private static RuntimeException cutOff() {
        return WireInput.corrupt("a part is cut off");
    }

    private static UncheckedIOException unreadable(IOException failure) {
        return new UncheckedIOException("the snapshot cannot be read: " + failure.getMessage(), failure);
    }

    /** Returns the total length of the parts read so far, without the skipped ones. */
    long bytes() {
        return bytes;
    }

    @Override
    public void close() {
        try {
            stream.close();
        } catch (IOException failure) {
            throw unreadable(failure);
        }
    }
}
