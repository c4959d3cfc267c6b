// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.util.Arrays;

/** Decides which digests of a node an audit follows. An audit only works between equal versions, so it waits for a quiet moment. Thread-safe. */
final class AuditSchedule {

    private static final int DIGESTS_PER_AUDIT = 16;

    private byte[] previous = {};
    private int digests;

    /** Counts a digest, and returns whether an audit is due. */
    synchronized boolean isDueAfter(byte[] digest) {
        boolean isQuiet = Arrays.equals(digest, previous);
        previous = digest;
        digests = Math.min(digests + 1, DIGESTS_PER_AUDIT);
        if (isQuiet && digests == DIGESTS_PER_AUDIT) {
            digests = 0;
            return true;
        }
        return false;
    }
}
