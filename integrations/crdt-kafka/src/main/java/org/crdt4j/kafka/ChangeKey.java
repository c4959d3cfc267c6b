// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.nio.ByteBuffer;
import org.crdt4j.causality.ReplicaId;
import org.jspecify.annotations.Nullable;

/**
 * The key of a record in the topic of changes: whose it is. Nothing is ever found by it.
 *
 * @param kind what the record is
 * @param life the life of its writer
 * @param event the last number of the writer's own events that the record, or the bundle that it belongs to, makes known
 * @param identity whose life begins, if one does
 */
record ChangeKey(Kind kind, int life, long event, @Nullable ReplicaId identity) {

    enum Kind {
        /** One of a newer release, or of something else. */
        UNKNOWN,
        CHANGE,
        /** Several changes, see {@link Pack}. */
        PACK,
        BIRTH
    }

    private static final byte CHANGE = 1;
    private static final byte BIRTH = 2;
    private static final byte PACK = 3;
    private static final int FIXED_BYTES = 5;
    private static final int BIRTH_BYTES = FIXED_BYTES + Long.BYTES + Integer.BYTES;
    private static final ChangeKey UNKNOWN = new ChangeKey(Kind.UNKNOWN, 0, 0, null);

    /** Of a change; the number takes as few bytes as it can, since each change has one. */
    static byte[] ofChange(int life, long event) {
        return of(CHANGE, life, event);
    }

    static byte[] ofPack(int life, long event) {
        return of(PACK, life, event);
    }

    private static byte[] of(byte kind, int life, long event) {
        int bytes = (Long.SIZE - Long.numberOfLeadingZeros(event) + 7) / 8;
        ByteBuffer key = ByteBuffer.allocate(FIXED_BYTES + bytes).put(kind).putInt(life);
        for (int shift = 8 * (bytes - 1); shift >= 0; shift -= 8) {
            key.put((byte) (event >>> shift));
        }
        return key.array();
    }

    static byte[] ofBirth(ReplicaId identity, int life) {
        return ByteBuffer.allocate(BIRTH_BYTES)
                .put(BIRTH)
                .putInt(life)
                .putLong(identity.id())
                .putInt(identity.incarnation())
                .array();
    }

    static ChangeKey parse(byte @Nullable [] bytes) {
        if (bytes == null || bytes.length < FIXED_BYTES) {
            return UNKNOWN;
        }
        ByteBuffer key = ByteBuffer.wrap(bytes);
        byte kind = key.get();
        int life = key.getInt();
        if (kind == BIRTH && bytes.length == BIRTH_BYTES) {
            return new ChangeKey(Kind.BIRTH, life, 0, new ReplicaId(key.getLong(), key.getInt()));
        }
        if ((kind != CHANGE && kind != PACK) || bytes.length > FIXED_BYTES + Long.BYTES) {
            return UNKNOWN;
        }
        long event = 0;
        while (key.hasRemaining()) {
            event = (event << 8) | (key.get() & 0xff);
        }
        return new ChangeKey(kind == PACK ? Kind.PACK : Kind.CHANGE, life, event, null);
    }
}
