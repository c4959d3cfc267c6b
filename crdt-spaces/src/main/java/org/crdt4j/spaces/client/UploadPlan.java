// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;

/**
 * What an upload consists of: first the parts with the waiting entries, and then those that try held-back entries again. So a failure of the
 * attempt delays nothing else.
 *
 * @param partsOfAttempt how many of the last parts belong to the attempt
 * @param included the identities of the held-back entries in any part
 * @param isAsMade whether it has the entries as they were made, so that the server can name single ones
 * @param bringsBackOnly whether it has nothing but what the server has lost
 * @param edits the count of the local changes that it includes
 */
record UploadPlan(
        List<byte[]> parts,
        int partsOfAttempt,
        Set<ReplicaId> included,
        boolean isAsMade,
        boolean bringsBackOnly,
        long edits) {

    static UploadPlan nothing(long edits) {
        return new UploadPlan(List.of(), 0, Set.of(), false, false, edits);
    }

    /** Returns this plan without its parts, which need not stay in memory once they are sent. */
    UploadPlan withoutParts() {
        return new UploadPlan(List.of(), partsOfAttempt, included, isAsMade, bringsBackOnly, edits);
    }
}
