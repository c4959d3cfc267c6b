// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.List;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.loaded.LoadedSpaces;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.runtime.Settings;
import org.crdt4j.spaces.store.Store;

/** The snapshots of a process that is no client. They have the state after the whole log, and are never put off. */
public final class ServerSnapshots implements SnapshotSource {

    private static final long SMALL_HEAP_BYTES = 256 << 10;

    private final LoadedSpaces spaces;
    private final TemporaryReplicas copies;

    public ServerSnapshots(Settings settings, LoadedSpaces spaces) {
        this.spaces = spaces;
        copies = new TemporaryReplicas(settings);
    }

    @Override
    public boolean isPutOff(String space, long logBytes) {
        return false;
    }

    @Override
    public Plan plan(String space, LogRead whole) {
        LogRead source = fromMemory(space, whole);
        return new Plan(source.head, compaction -> copies.stateOf(space, source, compaction));
    }

    /* Decoding a small state costs far less than replaying its log. Encoding a large one would hold up its writers. */
    private LogRead fromMemory(String space, LogRead whole) {
        LoadedSpace loaded = spaces.cache.acquireIfReady(space);
        if (loaded == null) {
            return whole;
        }
        try {
            if (loaded.isUsedByOthers() || loaded.heapBytes() > SMALL_HEAP_BYTES) {
                return whole;
            }
            LoadedSpace.AtHead<List<byte[]>> state = loaded.atHead(TemporaryReplicas::encode);
            loaded.replica().parts().trim(); // it would keep what it has sent, which its size does not include
            Store.Head head = state.head();
            boolean isCurrent =
                    head.generation() == whole.head.generation() && head.position() >= whole.head.position();
            /* After a restore that is not noticed yet, a read may have skipped entries. A commit under the lease rules that out. */
            boolean isSafe = state.isExact() && loaded.hasCommittedUpTo(head);
            return isSafe && isCurrent ? LogRead.ofState(space, head, state.result()) : whole;
        } finally {
            spaces.cache.releaseUnused(loaded);
        }
    }
}
