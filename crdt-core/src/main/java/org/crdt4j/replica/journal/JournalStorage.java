// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.journal;

import java.io.InputStream;
import java.util.Optional;
import java.util.function.Consumer;

/** The operations that the journal needs from the application's storage. */
public interface JournalStorage {

    /** Whether nothing is stored, so that the replica cannot be reopened. */
    boolean keepsNothing();

    /** Whether appended records may have been lost. */
    boolean mayHaveForgotten();

    /** Whether another replica may use the identity in this storage. */
    boolean isCopy();

    /** Whether the storage may have been reset to an earlier state. */
    boolean mayBeEarlier();

    /** Opens the last snapshot; empty if there is none. The caller closes it. */
    Optional<InputStream> openSnapshot();

    /** Passes on the records since the last snapshot, in the order in which they were appended. */
    void readRecords(Consumer<byte[]> reader);

    /** Appends a record, which is durable once {@link #force} has returned. */
    void append(byte[] record);

    /** Returns when all appended records are durable. Thread-safe. */
    void force();

    /** Starts a snapshot that is written in parts. */
    Snapshot beginSnapshot();

    /** Releases the storage. */
    void close();

    /** A snapshot that is being written. */
    interface Snapshot extends AutoCloseable {

        /** Refuses a part for which there is no room, before anything is written. */
        void checkRoom(byte[] part);

        /** Adds the next part. */
        void add(byte[] part);

        /** Whether the next part can be added without waiting; after completion, whether the next snapshot can start. */
        boolean isReady();

        /** Runs slow work, on the storage's thread if it has one. Thread-safe. */
        void execute(Runnable work);

        /** Replaces the last snapshot and all records so far with these parts. */
        void complete();

        /** Returns when the complete snapshot is durable. */
        void settle();

        /** Discards the snapshot if it is incomplete. */
        @Override
        void close();
    }
}
