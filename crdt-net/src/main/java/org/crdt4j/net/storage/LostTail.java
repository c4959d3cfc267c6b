// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import org.crdt4j.net.storage.StorageReport.DamagedTail;

/** Reports a journal whose end is damaged or missing when its directory is opened. */
final class LostTail {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.net");

    private LostTail() {}

    /**
     * Logs and returns the end that the replica continues without, if there is one. A write that was cut off by a crash is ordinary. But a journal
     * that was closed cleanly was damaged later, so it is kept, together with the snapshot without which it cannot be read.
     */
    static Optional<DamagedTail> report(Directory directory, long generation, StateFile state, JournalScan scan)
            throws IOException {
        Path journal = directory.journal(generation);
        if (state.kind() != StateFile.Kind.CLOSED || state.generation() != generation || scan.end() >= state.end()) {
            scan.damagedTail().ifPresent(LostTail::logIncompleteRecord);
            return scan.damagedTail();
        }
        String reason = "it had " + state.end() + " bytes when it was closed";
        Path kept = keep(journal);
        keep(directory.snapshot(generation));
        LOGGER.log(
                Level.WARNING,
                "the journal {0} can be read only up to byte {1}, but {2}. The replica lacks the changes that were stored after that byte, unless"
                        + " a peer or a backup has them. The file is kept as {3}, beside its snapshot",
                journal,
                Long.toString(scan.end()),
                reason,
                kept.getFileName());
        return scan.damagedTail().or(() -> Optional.of(new DamagedTail(journal, scan.end(), reason)));
    }

    private static void logIncompleteRecord(DamagedTail tail) {
        LOGGER.log(
                Level.WARNING,
                "the journal {0} ends with an incomplete record at byte {1}, as it can after a power loss or on a full disk. The replica"
                        + " continues without that record",
                tail.file(),
                Long.toString(tail.offset()));
    }

    /* A second name needs no room. The content stays as it is, because the replica continues in a new generation. */
    private static Path keep(Path file) throws IOException {
        Path kept = file.resolveSibling("damaged-" + file.getFileName());
        Disk.delete(kept);
        try {
            return Files.createLink(kept, file);
        } catch (IOException | UnsupportedOperationException noLinks) {
            return Files.copy(file, kept);
        }
    }
}
