// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import java.util.List;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** What a client is doing with the changes of one space. Immutable. */
sealed interface Phase {

    Phase IDLE = new Idle();

    /** There is no upload. The next round plans one if the server lacks something. */
    record Idle() implements Phase {}

    /**
     * An upload is under way.
     *
     * @param part the first part that the server has not taken yet
     * @param rest the parts after it
     * @param from the version of the server for which it was made
     * @param slicing null unless the first part is known to be larger than a message
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    record Uploading(
            byte[] part,
            List<byte[]> rest,
            VersionVector from,
            UploadPlan plan,
            long doneBytes,
            long totalBytes,
            @Nullable Slicing slicing)
            implements Phase {

        /** Returns the beginning of an upload with one or more parts. */
        static Uploading of(UploadPlan plan, VersionVector from) {
            List<byte[]> parts = plan.parts();
            long bytes = parts.stream().mapToLong(each -> each.length).sum();
            return new Uploading(parts.get(0), tail(parts), from, plan.withoutParts(), 0, bytes, null);
        }

        /** Returns the count of the local changes that it includes. */
        long edits() {
            return plan.edits();
        }

        /** Returns whether the present part tries held-back entries again. */
        boolean isAttempt() {
            return rest.size() < plan.partsOfAttempt();
        }

        Uploading with(Slicing next) {
            return new Uploading(part, rest, from, plan, doneBytes, totalBytes, next);
        }

        /** Returns how many of its bytes the server has, including the slices that it only keeps. */
        long sentBytes() {
            return doneBytes + (slicing == null ? 0 : slicing.keptBytes());
        }

        /** Returns what follows when the present part is done. */
        Phase next() {
            return rest.isEmpty()
                    ? IDLE
                    : new Uploading(rest.get(0), tail(rest), from, plan, doneBytes + part.length, totalBytes, null);
        }

        /* This is a copy, so that the parts which are done do not stay in memory. */
        private static List<byte[]> tail(List<byte[]> parts) {
            return List.copyOf(parts.subList(1, parts.size()));
        }
    }

    /** The changes are not sent until {@link Retries} or the application asks for another attempt. The news of the server still arrive. */
    record Refused(SyncReason reason) implements Phase {}

    /** Nothing is asked for a while. */
    record Paused() implements Phase {}
}
