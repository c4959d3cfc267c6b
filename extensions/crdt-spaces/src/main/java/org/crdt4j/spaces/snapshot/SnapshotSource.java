// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.snapshot;

import java.util.List;
import java.util.function.Consumer;
import java.util.function.Function;
import org.crdt4j.replica.Replica;
import org.crdt4j.spaces.log.LogRead;
import org.crdt4j.spaces.store.Store;
import org.jspecify.annotations.Nullable;

/** Decides when the snapshot of a space may be made, and from what. Only the thread that makes snapshots calls it. */
public interface SnapshotSource {

    /**
     * A snapshot that is about to be made.
     *
     * @param head the end of the log that it replaces
     * @param content returns its messages, and runs a compaction on the copy that they are encoded from
     */
    record Plan(Store.Head head, Function<Consumer<Replica>, List<byte[]>> content) {}

    /** Whether a space with a log of some size gets no snapshot for now. */
    boolean isPutOff(String space, long logBytes);

    /** Returns the snapshot for a whole log, or null if it is put off. */
    @Nullable
    Plan plan(String space, LogRead whole);
}
