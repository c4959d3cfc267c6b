// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

/**
 * Takes a snapshot part by part, while the replica goes on. As long as it is not complete, the last snapshot and the records since are what
 * counts. Called like the {@link Storage} that it belongs to: by one thread at a time.
 */
public interface SnapshotWriter extends AutoCloseable {

    /**
     * Takes the next part.
     *
     * @param part the bytes
     */
    void add(byte[] part);

    /**
     * Whether the next part can be taken at once. If not, changes of the application go on without making one;
     * a thread that takes large messages of peers still makes one. After {@link #complete} it says whether the next snapshot can begin at once.
     *
     * @return true, unless a storage takes its time to write what it has
     */
    default boolean isReady() {
        return true;
    }

    /**
     * Runs the encoding of a large object for this snapshot. A storage with a thread of its own runs it there, so that no update has to. Unlike the other
     * methods, this one may be called by any thread at any time.
     *
     * @param work must be run, now or later; it throws nothing
     */
    default void execute(Runnable work) {
        work.run();
    }

    /** Keeps all parts, one behind the other, in place of the last snapshot and of <em>all</em> records that were appended until now. */
    void complete();

    /**
     * Returns when the complete snapshot counts, even if the process ends at once. The replica calls this before it acts under another identity; else a
     * storage may take its time, as long as the last snapshot and all records are there until then. Other threads may append meanwhile. Does nothing unless a
     * storage needs it.
     */
    default void settle() {}

    /** Gives up what is not complete; does nothing if it is. */
    @Override
    void close();
}
