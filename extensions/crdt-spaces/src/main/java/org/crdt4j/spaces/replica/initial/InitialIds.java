// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.replica.initial;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import org.crdt4j.causality.ReplicaId;

/**
 * The replica IDs of initial content. The incarnation is 2^28, plus the kind times 2^26, plus 26 bits of a hash of the object's name and type.
 * The id has 24 more bits of that hash, and then 40 bits of a hash of the content.
 */
public final class InitialIds {

    /** What the one event of a replica ID says. The codes are part of the stored format. */
    public enum Kind {
        /** It adds the initial content. */
        CONTENT(0),
        /** It removes the content with the same id again, because the object had other content first. */
        WITHDRAWN(1),
        /** It changes nothing, and records that the object had content before it was initialised. */
        SKIPPED(2),
        /** The replica ID belongs to no object. */
        COMMON(3);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    private static final int FIRST = 1 << 28;
    private static final int KIND_SHIFT = 26;
    private static final int OBJECT_MASK = (1 << KIND_SHIFT) - 1;
    private static final int CONTENT_BITS = 40;

    /** Types without dots count their initial content under this replica ID, so that different contents never add up. No replica runs as it. */
    public static final ReplicaId SHARED = common(0);

    private InitialIds() {}

    /** Returns a replica ID that belongs to no object. Those from 1 on are for copies whose events are never sent. */
    static ReplicaId common(int number) {
        return new ReplicaId(0x6372_6474_346A_0002L + number, FIRST | Kind.COMMON.code << KIND_SHIFT);
    }

    public static ReplicaId of(Kind kind, String object, String type, byte[] content) {
        ByteBuffer name = hash((type + '\0' + object).getBytes(StandardCharsets.UTF_8));
        long id = name.getLong() << CONTENT_BITS | hash(content).getLong() >>> (Long.SIZE - CONTENT_BITS);
        return new ReplicaId(id, FIRST | kind.code << KIND_SHIFT | (name.getInt() & OBJECT_MASK));
    }

    private static ByteBuffer hash(byte[] bytes) {
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(bytes));
        } catch (NoSuchAlgorithmException impossible) {
            throw new IllegalStateException(impossible);
        }
    }

    public static boolean isInitial(ReplicaId replicaId) {
        return replicaId.belongsToInitialContent();
    }

    public static boolean is(Kind kind, ReplicaId replicaId) {
        return isInitial(replicaId) && (replicaId.incarnation() - FIRST) >>> KIND_SHIFT == kind.code;
    }

    /** Returns the replica ID that withdraws some content. */
    public static ReplicaId withdrawalOf(ReplicaId content) {
        return new ReplicaId(content.id(), content.incarnation() | Kind.WITHDRAWN.code << KIND_SHIFT);
    }

    /** Returns a number that all replica IDs of one object share. */
    public static long objectOf(ReplicaId replicaId) {
        return (replicaId.id() >>> CONTENT_BITS) << KIND_SHIFT | (replicaId.incarnation() & OBJECT_MASK);
    }
}
