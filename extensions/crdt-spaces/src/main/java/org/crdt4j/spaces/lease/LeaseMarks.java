// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.lease;

import java.util.List;
import java.util.Map;
import org.crdt4j.spaces.store.FencedException;
import org.crdt4j.spaces.store.Store;

/** The marks about leases, which belong to no space of the application. */
final class LeaseMarks {

    static final String SPACE = "$crdt4j";

    private LeaseMarks() {}

    /** Writes marks, unless the lease has ended. */
    static void write(Store store, Store.Lease lease, Map<String, byte[]> marks) throws FencedException {
        lease.append(List.of(new Store.Append(SPACE, generation(store), List.of(), marks)));
    }

    /** Whether there is no such mark. A read could come from a standby that lags, so this asks with a conditional write of nothing. */
    static boolean isAbsent(Store store, String name) {
        return store.mark(SPACE, generation(store), name, null, Map.of());
    }

    private static int generation(Store store) {
        return store.heads(List.of(SPACE)).getOrDefault(SPACE, Store.Head.NONE).generation();
    }
}
