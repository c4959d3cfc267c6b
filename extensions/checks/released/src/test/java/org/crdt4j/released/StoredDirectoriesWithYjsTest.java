// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.util.List;
import java.util.Set;

/** The stored directories and exports have a Yjs document too. */
final class StoredDirectoriesWithYjsTest extends StoredDirectoriesTest {
    @Override
    List<Class<? extends Workload>> workloads() {
        return List.of(CollectionWorkload.class, SequenceWorkload.class, YjsWorkload.class);
    }

    @Override
    Set<String> unopened() {
        return Set.of();
    }
}
