// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.codec;

/**
 * The limits for one message. A message beyond a limit is refused before memory is allocated for it. The same limits apply to encoding, so
 * that a replica does not send messages that a peer with the same settings would refuse.
 *
 * <p>Whatever a message contains, decoding it takes at most about 400 bytes of memory for each item, and four bytes for each byte of the
 * message. Part of this is immediately garbage, and compiled code needs about half. With the defaults, the worst possible message takes 1
 * GiB: lower the limits if the heap is small.
 *
 * @param maxMessageBytes the size of a message in bytes, 64 MiB by default
 * @param maxValueBytes the encoded size in bytes of one application value, for instance an element or a key, 1 MiB by default
 * @param maxDepth the nesting depth of a value: lists in lists, records in records; 32 by default
 * @param maxReplicas the number of replica IDs in one message, 2,000,000 by default
 * @param maxItems the total number of entries, dots, intervals and elements of collections, 2,000,000 by default
 */
public record Limits(int maxMessageBytes, int maxValueBytes, int maxDepth, int maxReplicas, int maxItems) {

    private static final Limits DEFAULTS = new Limits(64 << 20, 1 << 20, 32, 2_000_000, 2_000_000);

    /** Checks that every limit is positive, and that the depth is at most 1,000. */
    public Limits {
        if (maxMessageBytes < 1 || maxValueBytes < 1 || maxDepth < 1 || maxReplicas < 1 || maxItems < 1) {
            throw new IllegalArgumentException("every limit must be at least 1");
        }
        if (maxDepth > 1_000) {
            throw new IllegalArgumentException("a depth of " + maxDepth + " could overflow the stack: at most 1,000");
        }
    }

    /** Returns the default limits. */
    public static Limits defaults() {
        return DEFAULTS;
    }

    /**
     * Returns these limits with another maximum size of messages.
     *
     * @param bytes the maximum size of a message
     */
    public Limits withMaxMessageBytes(int bytes) {
        return new Limits(bytes, maxValueBytes, maxDepth, maxReplicas, maxItems);
    }

    /**
     * Returns these limits with another maximum size of values.
     *
     * @param bytes the maximum encoded size of an application value
     */
    public Limits withMaxValueBytes(int bytes) {
        return new Limits(maxMessageBytes, bytes, maxDepth, maxReplicas, maxItems);
    }

    /**
     * Returns these limits with another maximum nesting depth.
     *
     * @param depth the maximum nesting depth of a value
     */
    public Limits withMaxDepth(int depth) {
        return new Limits(maxMessageBytes, maxValueBytes, depth, maxReplicas, maxItems);
    }

    /**
     * Returns these limits with another maximum number of replicas.
     *
     * @param replicas the maximum number of replica IDs in a message
     */
    public Limits withMaxReplicas(int replicas) {
        return new Limits(maxMessageBytes, maxValueBytes, maxDepth, replicas, maxItems);
    }

    /**
     * Returns these limits with another maximum number of items.
     *
     * @param items the maximum total number of items in a message
     */
    public Limits withMaxItems(int items) {
        return new Limits(maxMessageBytes, maxValueBytes, maxDepth, maxReplicas, items);
    }
}
