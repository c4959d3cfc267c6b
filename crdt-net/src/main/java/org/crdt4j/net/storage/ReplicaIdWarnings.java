// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.file.Path;

/** Logs why a replica takes a new replica ID when its directory is opened. */
final class ReplicaIdWarnings {

    private static final Logger LOGGER = System.getLogger("org.crdt4j.net");

    private ReplicaIdWarnings() {}

    /** This is no warning, since each first start looks the same. */
    static void logNew(Path directory) {
        LOGGER.log(
                Level.INFO,
                "a new storage begins in {0}. If this is not the first start, check {1}that the volume is mounted there",
                directory.toAbsolutePath(),
                directory.isAbsolute() ? "" : "the working directory, and ");
    }

    static void log(Path directory, boolean isCopy, boolean mayBeEarlier, boolean mayHaveForgotten) {
        if (isCopy) {
            LOGGER.log(
                    Level.WARNING,
                    "{0} is a copy of another directory: its replica keeps the data and takes a new replica ID",
                    directory);
        } else if (mayBeEarlier) {
            LOGGER.log(
                    Level.WARNING,
                    "{0} was in use when the machine stopped, or its files were changed since, or it was on another"
                            + " machine. So this may be a restored earlier state: its replica keeps the data"
                            + " and takes a new replica ID. If this follows each kill, let nothing change the owner or the permissions"
                            + " of its files; in Kubernetes, set fsGroupChangePolicy to OnRootMismatch",
                    directory);
        } else if (mayHaveForgotten) {
            LOGGER.log(
                    Level.WARNING,
                    "{0} may lack its last records, because it was not closed or its journal is damaged: its replica keeps"
                            + " the data and takes a new replica ID, the next incarnation of its old one",
                    directory);
        }
    }
}
