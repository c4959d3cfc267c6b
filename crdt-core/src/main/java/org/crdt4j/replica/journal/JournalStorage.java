// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** Where a journal lies: what it needs of the storage that the application has given. */
public interface JournalStorage {

    /** Whether nothing is kept, so that a replica that ends does not come back. */
    boolean keepsNothing();

    /** Whether records may be missing that were appended before. */
    boolean mayHaveForgotten();

    /** Whether another replica may use the identity in this storage. */
    boolean isCopy();

    /** Whether the storage may have been set back to an earlier state. */
    boolean mayBeEarlier();

    /** The last snapshot, empty if there is none. The caller closes it. */
    Optional<InputStream> openSnapshot();

    /** Gives the records since the last snapshot, in the order in which they were appended. */
    void readRecords(Consumer<byte[]> reader);

    /** Appends a record, which survives once {@link #force} has returned. */
    void append(byte[] record);

    /** Returns when all survives that was appended before. Thread-safe. */
    void force();

    /** Begins a snapshot that comes in parts. */
    Snapshot beginSnapshot();

    /** Releases the storage. */
    void close();

    /** A snapshot that is being written. */
    interface Snapshot extends AutoCloseable {

        /** Refuses a part for which there is no room, before anything is written. */
        void checkRoom(byte[] part);

        /** Takes the next part. */
        void add(byte[] part);

        /** Whether the next part can be taken at once; when it is complete, whether the next snapshot can begin. */
        boolean isReady();

        /** Runs work that takes long, on a thread of the storage if it has one. Thread-safe. */
        void execute(Runnable work);

        /** Puts all parts in place of the last snapshot and of all records until now. */
        void complete();

        /** Returns when the complete snapshot survives. */
        void settle();

        /** Gives up what is not complete. */
        @Override
        void close();
    }
}
