// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import java.util.function.IntPredicate;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The key of a record in the topic of changes. It identifies the writer and is never used for lookup.
 *
 * @param epochId the {@link Epoch} of the writer
 * @param event the writer's last event number in this record or its bundle
 * @param replicaId set only in a record that begins an epoch
 */
record ChangeKey(
        Kind kind, int epochId, long event, @Nullable ReplicaId replicaId) {

    enum Kind {
        /** Written by a newer release, or by another program; see {@link #mayBeOfLaterRelease}. */
        UNKNOWN,
        CHANGE,
        /** Several changes, see {@link Pack}. */
        PACK,
        EPOCH
    }

    private static final byte CHANGE = 1;
    private static final byte EPOCH = 2;
    private static final byte PACK = 3;
    private static final byte LAST_RESERVED_KIND = 8;
    private static final int FIXED_BYTES = 5;
    private static final int EPOCH_BYTES = FIXED_BYTES + Long.BYTES + Integer.BYTES;
    private static final ChangeKey UNKNOWN = new ChangeKey(Kind.UNKNOWN, 0, 0, null);

    /** Returns the key of a change. The event number has a variable length, since every change carries one. */
    static byte[] ofChange(int epochId, long event) {
        return of(CHANGE, epochId, event);
    }

    static byte[] ofPack(int epochId, long event) {
        return of(PACK, epochId, event);
    }

    private static byte[] of(byte kind, int epochId, long event) {
        int bytes = (Long.SIZE - Long.numberOfLeadingZeros(event) + 7) / 8;
        ByteBuffer key = ByteBuffer.allocate(FIXED_BYTES + bytes).put(kind).putInt(epochId);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            key.put((byte) (event >>> shift));
        }
        return key.array();
    }

    static byte[] ofEpoch(ReplicaId replicaId, int epochId) {
        return ByteBuffer.allocate(EPOCH_BYTES)
                .put(EPOCH)
                .putInt(epochId)
                .putLong(replicaId.id())
                .putInt(replicaId.incarnation())
                .array();
    }

    /**
     * Returns whether a key that is not known here may belong to a change. Every release begins its keys with a kind and an epoch, and takes a
     * kind above 8 only within an epoch that has begun. Text, JSON, small numbers and the keys of a schema registry have neither form.
     */
    static boolean mayBeOfLaterRelease(byte @Nullable [] bytes, IntPredicate isCurrentEpoch) {
        return bytes != null
                && bytes.length >= FIXED_BYTES
                && ((bytes[0] >= CHANGE && bytes[0] <= LAST_RESERVED_KIND)
                        || isCurrentEpoch.test(ByteBuffer.wrap(bytes).getInt(1)));
    }

    static ChangeKey parse(byte @Nullable [] bytes) {
        if (bytes == null || bytes.length < FIXED_BYTES) {
            return UNKNOWN;
        }
        ByteBuffer key = ByteBuffer.wrap(bytes);
        byte kind = key.get();
        int epochId = key.getInt();
        if (kind == EPOCH && bytes.length == EPOCH_BYTES && key.getInt(EPOCH_BYTES - Integer.BYTES) >= 0) {
            return new ChangeKey(Kind.EPOCH, epochId, 0, new ReplicaId(key.getLong(), key.getInt()));
        }
        if ((kind != CHANGE && kind != PACK) || bytes.length > FIXED_BYTES + Long.BYTES) {
            return UNKNOWN;
        }
        long event = 0;
        while (key.hasRemaining()) {
            event = (event << 8) | (key.get() & 0xff);
        }
        return new ChangeKey(kind == PACK ? Kind.PACK : Kind.CHANGE, epochId, event, null);
    }
}
