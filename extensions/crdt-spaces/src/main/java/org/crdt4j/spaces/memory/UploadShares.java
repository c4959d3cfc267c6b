// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.memory;

import org.crdt4j.platform.ObjectSizes;

/**
 * The shares for the uploads of a process, from their decoding to their commit. The usual parts of an upload do not wait for large
 * transactions. A large snapshot takes its turn among these, since each large upload causes one that needs as much heap.
 */
public record UploadShares(Share medium, Share large) {

    private static final int SMALL_BYTES = 16 << 10;
    private static final int MEDIUM_BYTES = 512 << 10;

    /* for a map of short strings, with all copies; large values need a quarter of that */
    private static final long HEAP_OF_A_BYTE = ObjectSizes.scaled(32);

    /** Whether data of an encoded size never waits. */
    public static boolean isSmall(long bytes) {
        return bytes <= SMALL_BYTES;
    }

    /** Whether data of an encoded size belongs to the large share. */
    public static boolean isLarge(long bytes) {
        return bytes > MEDIUM_BYTES;
    }

    /** Returns the heap that data of an encoded size is expected to need. */
    public static long heapOf(long bytes) {
        return HEAP_OF_A_BYTE * bytes;
    }

    /** Returns the share for data of an encoded size. */
    public Share shareOf(long bytes) {
        return isLarge(bytes) ? large : medium;
    }

    /** Returns how much data of an encoded size takes from its share. */
    public long partOf(long bytes) {
        return isSmall(bytes) ? 0 : Math.min(heapOf(bytes), shareOf(bytes).capacity());
    }
}
