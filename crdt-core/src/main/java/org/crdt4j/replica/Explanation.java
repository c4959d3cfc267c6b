// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica;

import java.util.List;
import java.util.Set;
import org.crdt4j.causality.CausalContext;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.crdt.PrintableText;

/**
 * The state of an object at one replica, for debugging: its value, its origins with their latest events, and what it waits for. Print it
 * when two replicas seem to differ or an object seems too large.
 *
 * @param name the object's name
 * @param type the name of its type
 * @param value its value as one line of text, cut off after 200 characters
 * @param bytes the size of its encoded state without compression, as sent to a replica that has none of it
 * @param origins the replicas that have changed it, ascending
 * @param pendingOperations if it is operation-based, the received operations that cannot be applied yet
 * @param missingOperations the operations that they wait for
 * @param changedWith other objects that were changed with it in one event, as far as that is still recorded
 */
public record Explanation(
        String name,
        String type,
        String value,
        long bytes,
        List<Origin> origins,
        int pendingOperations,
        CausalContext missingOperations,
        Set<String> changedWith) {

    /**
     * The contribution of one replica to an object.
     *
     * @param replica the replica
     * @param lastEvent the number of its last event that is reflected on the object: an update of the object, or one whose dot was replaced
     * or removed
     * @param dots the number of its live dots; 0 if the type has no dots
     * @param contiguous the event up to which all its events are reflected on every object
     */
    public record Origin(ReplicaId replica, long lastEvent, long dots, long contiguous) {

        /**
         * Whether the object is ahead of others: it has an event of this origin, but earlier events on other objects are missing. The next
         * answer of a peer contains them.
         *
         * @return whether the last event is beyond the version
         */
        public boolean isEarly() {
            return lastEvent > contiguous;
        }

        private String line() {
            String line = "\n  from " + replica + ": last event " + lastEvent + ", " + counted(dots, "dot");
            return isEarly() ? line + "; early, all of its events came up to " + contiguous : line;
        }
    }

    private static String counted(long count, String what) {
        return count + " " + what + (count == 1 ? "" : "s");
    }

    /**
     * Returns the number of live dots of all origins, which determines the size of the metadata.
     *
     * @return the number, 0 if the type has no dots
     */
    public long dots() {
        return origins.stream().mapToLong(Origin::dots).sum();
    }

    /** Returns a readable description on several lines, with control characters escaped; its form may change. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(PrintableText.escape(name) + ", " + type + ": " + counted(bytes, "byte")
                + ", " + counted(dots(), "dot"));
        text.append("\n  value ").append(PrintableText.escape(value));
        origins.forEach(origin -> text.append(origin.line()));
        if (pendingOperations > 0) {
            text.append("\n  ")
                    .append(counted(pendingOperations, "operation"))
                    .append(" waiting for ")
                    .append(missingOperations);
        }
        if (!changedWith.isEmpty()) {
            text.append("\n  changed together with ").append(PrintableText.escape(String.join(", ", changedWith)));
        }
        return text.toString();
    }
}
