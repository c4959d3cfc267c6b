// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.exchange;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.crdt4j.error.CrdtException;
import org.crdt4j.replica.large.Assemblies;
import org.crdt4j.replica.message.Message;
import org.crdt4j.replica.message.MessageFormat;
import org.crdt4j.replica.store.ReplicaState;
import org.crdt4j.replica.write.ReplicaLock;
import org.jspecify.annotations.Nullable;

/** A received message, after all processing that needs no lock of the replica. */
public final class Incoming {

    private final byte[] bytes;
    private final @Nullable Message message;

    private Incoming(byte[] bytes, @Nullable Message message) {
        this.bytes = bytes;
        this.message = message;
    }

    /**
     * Decodes a message, and unites a piece of a large object with the earlier pieces. A message that fails here is refused and counted when it is
     * received.
     */
    public static Incoming of(byte[] bytes, ReplicaState state, ReplicaLock replicaLock) {
        Objects.requireNonNull(bytes, "message");
        Message message = null;
        try {
            message = state.codec().decode(MessageFormat.INSTANCE, bytes);
            if (message instanceof Message.Piece piece) {
                unite(piece, state, replicaLock);
            }
        } catch (CrdtException refusal) { // see above
        }
        return new Incoming(bytes, message);
    }

    public static List<Incoming> all(List<byte[]> messages, ReplicaState state, ReplicaLock replicaLock) {
        List<Incoming> all = new ArrayList<>(messages.size());
        for (byte[] message : messages) {
            all.add(of(message, state, replicaLock));
        }
        return all;
    }

    private static void unite(Message.Piece piece, ReplicaState state, ReplicaLock replicaLock) {
        Assemblies.Open<?, ?, ?> row;
        synchronized (replicaLock.lock) {
            row = replicaLock.isOpen()
                    ? state.objects().assemblies().begun(piece).orElse(null)
                    : null;
        }
        if (row != null) {
            row.unite(piece, state.codec(), state.settings().clock().latestAcceptable());
        }
    }

    byte[] bytes() {
        return bytes;
    }

    Message message(ReplicaState state) {
        Message decoded = message;
        return decoded == null ? state.codec().decode(MessageFormat.INSTANCE, bytes) : decoded;
    }
}
