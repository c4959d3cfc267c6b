// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.nio.file.Path;
import java.util.Objects;

/**
 * What {@link DurableStorage#repair} kept and discarded.
 *
 * @param file the file that was damaged: the journal, or the snapshot
 * @param offset where the damage begins, in bytes; 0 if that is not known
 * @param keptRecords how many records before the damage were kept, in addition to the snapshot
 * @param lostRecords how many intact records after the damage were discarded, since they depend on damaged ones
 * @param original a copy of the damaged file, which the storage does not need
 */
public record RepairReport(Path file, long offset, long keptRecords, long lostRecords, Path original) {

    /** Refuses null. */
    public RepairReport {
        Objects.requireNonNull(file, "file");
        Objects.requireNonNull(original, "original");
    }

    /**
     * Returns whether the snapshot was kept. If not, the directory holds only copies of the damaged files, and the next replica starts empty
     * and gets its data from peers.
     *
     * @return whether the snapshot was intact
     */
    public boolean isSnapshotKept() {
        return !String.valueOf(file.getFileName()).startsWith("snapshot-");
    }
}
