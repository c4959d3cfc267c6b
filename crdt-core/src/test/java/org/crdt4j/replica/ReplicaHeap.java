// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import org.crdt4j.replica.inspect.HeapSize;

/** Measures and frees the heap of a replica under its lock, as a host does. */
public final class ReplicaHeap {

    private ReplicaHeap() {}

    public static long of(Replica replica) {
        return replica.parts().lock().reading(() -> HeapSize.of(replica.state()));
    }

    public static void dropKeptReads(Replica replica) {
        replica.parts().lock().reading(() -> {
            replica.state().dropKeptReads();
            return true;
        });
    }
}
