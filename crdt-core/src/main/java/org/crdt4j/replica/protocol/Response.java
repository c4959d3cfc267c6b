// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.protocol;

import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.jspecify.annotations.Nullable;

/**
 * The result of handling a message.
 *
 * @param grew whether the message was a pushed event that is new here
 * @param replies messages for the sender, created on demand
 * @param lacks whether the sender has something that is missing here
 * @param waits whether part of the message waits for an earlier event
 * @param here this replica's version, if the message contains the sender's
 * @param sender the sender's version
 */
public record Response(
        boolean grew,
        Iterator<byte[]> replies,
        boolean lacks,
        boolean waits,
        @Nullable VersionVector here,
        @Nullable VersionVector sender) {

    public static final Response NOTHING = new Response(false, Collections.emptyIterator());

    /** The response to a new pushed event. */
    static final Response APPLIED = new Response(true, Collections.emptyIterator());

    /** The same, if an earlier event of its origin is missing. */
    static final Response APPLIED_AFTER_GAP = new Response(true, Collections.emptyIterator(), true);

    /** The response to objects whose dependencies are missing. They are requested again after the next digest. */
    static final Response WAITING = new Response(false, Collections.emptyIterator(), false, true, null, null);

    public Response(boolean grew, Iterator<byte[]> replies) {
        this(grew, replies, false);
    }

    public Response(boolean grew, Iterator<byte[]> replies, boolean lacks) {
        this(grew, replies, lacks, false, null, null);
    }

    public static Response replying(List<byte[]> replies) {
        return new Response(false, replies.iterator());
    }

    /** Returns the response to a pushed event that arrives before a dependency. */
    static Response early(boolean isKept) {
        return new Response(isKept, Collections.emptyIterator(), true, true, null, null);
    }

    Response waiting(boolean isWaiting) {
        return isWaiting ? new Response(grew, replies, lacks, true, here, sender) : this;
    }

    Response comparing(VersionVector versionHere, VersionVector versionOfSender) {
        return new Response(grew, replies, lacks, waits, versionHere, versionOfSender);
    }
}
