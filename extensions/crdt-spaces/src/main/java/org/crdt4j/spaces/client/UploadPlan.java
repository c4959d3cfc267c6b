// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.spaces.protocol.Frame;
import org.jspecify.annotations.Nullable;

/**
 * What an upload consists of: first the parts with the waiting entries, and then those that try held-back entries again. So a failure of the
 * attempt delays nothing else.
 *
 * @param partsOfAttempt how many of the last parts belong to the attempt
 * @param included the replica IDs of the held-back entries in any part
 * @param isAsMade whether it has the entries as they were made, so that the server can name single ones
 * @param bringsBackOnly whether it has nothing but what the server has lost
 * @param isFollowed whether it leaves out entries that the next upload sends, so that the futures have to wait for that one
 * @param linked the frame that lets a rule refuse single objects of a state; null if the state has to stay whole, or if there is none
 * @param edits the count of the local changes that it includes
 */
record UploadPlan(
        List<byte[]> parts,
        int partsOfAttempt,
        Set<ReplicaId> included,
        boolean isAsMade,
        boolean bringsBackOnly,
        boolean isFollowed,
        Frame.@Nullable Linked linked,
        long edits) {

    static UploadPlan nothing(long edits) {
        return new UploadPlan(List.of(), 0, Set.of(), false, false, false, null, edits);
    }

    /** Returns the upload of the confirmed changes that a server has lost. */
    static UploadPlan ofLost(List<byte[]> parts, long edits) {
        return new UploadPlan(parts, 0, Set.of(), false, true, true, null, edits);
    }

    /** Returns this plan without its parts, which need not stay in memory once they are sent. */
    UploadPlan withoutParts() {
        return new UploadPlan(List.of(), partsOfAttempt, included, isAsMade, bringsBackOnly, isFollowed, linked, edits);
    }
}
