// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.storage;

import java.io.IOException;
import java.nio.channels.ClosedByInterruptException;

/**
 * Defers interrupts during file operations, since an interrupt closes the channel in use. The interrupt flag is restored.
 */
final class Interrupts {

    private Interrupts() {}

    /** An operation that is safe to retry. */
    interface Attempt {

        /** Returns whether it completed. It is retried if not, or if an interrupt closed its channel. */
        boolean succeeds() throws IOException;
    }

    static void defer(Attempt attempt) throws IOException {
        boolean interrupted = Thread.interrupted();
        try {
            while (!succeeds(attempt)) {
                interrupted |= Thread.interrupted();
            }
        } finally {
            if (interrupted) {
                Thread.currentThread().interrupt();
            }
        }
    }

    private static boolean succeeds(Attempt attempt) throws IOException {
        try {
            return attempt.succeeds();
        } catch (ClosedByInterruptException interrupt) {
            return false;
        }
    }
}
