// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.protocol;

import org.crdt4j.causality.ReplicaId;

/**
 * The secret of a client's store. Its replica IDs are hashes of it, so a server can tell that they are the client's own, and no other party without
 * the key can write under one of them or under that of a server. Immutable.
 */
public final class DeviceKey {

    /** The size of a key. */
    public static final int BYTES = 16;

    /* four bytes in a message; servers have the incarnation 0 */
    private static final int INCARNATIONS = (1 << 28) - 1;

    private final byte[] secret;

    /** Creates a key of {@link #BYTES} bytes. */
    public DeviceKey(byte[] secret) {
        this.secret = secret.clone();
    }

    /** Returns the secret. */
    public byte[] bytes() {
        return secret.clone();
    }

    /** Returns the replica ID in a space that a random number selects. */
    public ReplicaId replicaId(String space, long random) {
        int incarnation = 1 + Math.floorMod(random, INCARNATIONS);
        return new ReplicaId(id(space, incarnation), incarnation);
    }

    /** Whether a replica ID in a space was made of this key. */
    public boolean owns(String space, ReplicaId replicaId) {
        return replicaId.incarnation() > 0 && replicaId.id() == id(space, replicaId.incarnation());
    }

    private long id(String space, int incarnation) {
        return new Output().raw(secret).text(space).count(incarnation).hash();
    }
}
