// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import org.crdt4j.error.LimitExceededException;
import org.crdt4j.spaces.loaded.LoadedSpace;
import org.crdt4j.spaces.replica.host.CheckedUpload;

/** Keeps clients from adding to a full space, and lets them make room in it. */
final class SizeLimit {

    /* An upload can also add traces, which no value shows. Beyond twice the limit, its size must therefore be in proportion to what it removes. */
    private static final long BYTES_OF_ANY_REMOVAL = 1 << 10;
    private static final long BYTES_FOR_A_FREED_BYTE = 16;

    /* Measuring takes about as long as sending this fraction of the bytes. */
    private static final long PRICE_DIVISOR = 16;

    private SizeLimit() {}

    /**
     * Checks an upload against the size of its space.
     *
     * @param bytes the size in which it was sent
     * @param allowance pays for the measurements
     * @throws LimitExceededException if the space is full and the upload would add to it
     */
    static void check(LoadedSpace loaded, long limit, CheckedUpload upload, int bytes, Allowance allowance) {
        if (!loaded.isLargerThan(limit)) {
            return;
        }
        allowance.spendAtMost(limit / PRICE_DIVISOR);
        long freed = upload.bytesFreed();
        boolean isRemoval = freed > 0 && bytes <= BYTES_OF_ANY_REMOVAL + BYTES_FOR_A_FREED_BYTE * freed;
        if (!isRemoval && (freed < 0 || loaded.isLargerThan(2 * limit))) {
            throw new LimitExceededException("the space takes more than the " + limit
                    + " bytes that the server allows: remove content to make room");
        }
    }
}
