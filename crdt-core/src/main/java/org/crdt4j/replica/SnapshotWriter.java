// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/**
 * Writes a snapshot in parts while the replica keeps running. Until it is complete, the last snapshot and the later records remain valid.
 * Like its {@link Storage}, it is called by one thread at a time.
 */
public interface SnapshotWriter extends AutoCloseable {

    /**
     * Adds the next part.
     *
     * @throws org.crdt4j.error.LimitExceededException if there is no room for it. The snapshot is then discarded, and the records remain
     */
    void add(byte[] part);

    /**
     * Returns whether the next part can be added without waiting. If not, local changes continue without writing one; a thread that receives
     * large messages still does. After {@link #complete}, it returns whether the next snapshot can start without waiting.
     *
     * @return true, unless the storage is still writing earlier parts
     */
    default boolean isReady() {
        return true;
    }

    /**
     * Runs work that continues this snapshot, and that calls the other methods. A storage with its own thread runs it there. By default, the
     * update that has begun the snapshot completes it, while other threads go on. Unlike the other
     * methods, this one may be called by any thread at any time.
     *
     * @param work must be run, now or later; it throws nothing
     */
    default void execute(Runnable work) {
        work.run();
    }

    /** Replaces the last snapshot and <em>all</em> records appended so far with the concatenated parts. */
    void complete();

    /**
     * Returns when the complete snapshot is durable, even if the process ends immediately. The replica calls this before it uses another replica ID; otherwise
     * a storage may finish later, as long as it keeps the last snapshot and all records until then. Other threads may append in the meantime. Does nothing by
     * default.
     *
     * @throws org.crdt4j.error.LimitExceededException if the storage has discarded the snapshot, as for lack of a file handle, and has kept
     *     the last one and all records
     */
    default void settle() {}

    /** Discards the snapshot if it is incomplete; otherwise does nothing. */
    @Override
    void close();
}
