// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.nio.file.Path;
import java.util.Objects;
import java.util.Optional;

/**
 * What was found when a storage was opened.
 *
 * @param cleanlyClosed whether it was closed the last time, or is new; false after a crash
 * @param records how many records there are after the snapshot
 * @param copied whether this is a copy of the directory, whose original may still be in use; false where {@link DurableStorage} cannot
 *     detect a copy, as on Windows
 * @param damagedTail the end of the journal that was discarded, if there is one
 */
public record StorageReport(boolean cleanlyClosed, long records, boolean copied, Optional<DamagedTail> damagedTail) {

    /** Refuses null. */
    public StorageReport {
        Objects.requireNonNull(damagedTail, "damagedTail");
    }

    /**
     * Bytes at the end of a journal that are not a complete record: one was being written when the power failed or the disk was full, or the
     * last one was damaged later.
     *
     * @param file the journal
     * @param offset where the damage begins, in bytes
     * @param reason what is wrong there
     */
    public record DamagedTail(Path file, long offset, String reason) {

        /** Refuses null. */
        public DamagedTail {
            Objects.requireNonNull(file, "file");
            Objects.requireNonNull(reason, "reason");
        }
    }
}
