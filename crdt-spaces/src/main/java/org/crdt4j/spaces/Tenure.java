// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces;

import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.store.Store;

/** The time in which this process holds one lease. Thread-safe. */
final class Tenure {

    final Store.Lease lease;
    private volatile boolean isOver;

    Tenure(Store.Lease lease) {
        this.lease = lease;
    }

    boolean isOver() {
        return isOver;
    }

    void end() {
        isOver = true;
    }

    /** Returns the identity that the holder of a lease has in one generation of a space. All versions must compute it alike. */
    static ReplicaId identity(long leased, String space, int generation) {
        long id = mix(leased + mix(generation));
        for (int index = 0; index < space.length(); index++) {
            id = mix(id + space.charAt(index));
        }
        return ReplicaId.of(id);
    }

    /* a bijection, so different leases have different identities */
    private static long mix(long value) {
        long mixed = (value ^ (value >>> 32)) * 0x9E37_79B9_7F4A_7C15L;
        return mixed ^ (mixed >>> 29);
    }
}
