// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.loaded;

/**
 * Decides how many deleted objects a server keeps for its clients. A client that has missed the deletion of an object that was then dropped has
 * to download the whole space. So deleted objects stay until they take a good part of the space: one whole download then costs about as much
 * as the deletions that have led to it.
 */
public final class KeptDeletions {

    private static final int LEAST = 64;
    private static final int MOST = 100_000;

    /* about five times what a deleted object takes */
    private static final long HEAP_FOR_EACH = 2_000;

    private KeptDeletions() {}

    /** Returns the limit for a space that takes some heap. */
    public static int limit(long heapBytes) {
        return (int) Math.max(LEAST, Math.min(MOST, heapBytes / HEAP_FOR_EACH));
    }
}
