// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

/**
 * The difference of two covers.
 *
 * @param cover a cover
 * @param leftOut the dots to leave out
 */
record CoverDifference(DotCover cover, DotCover leftOut) implements DotCover {

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        return cover.covers(origin, counter) && !leftOut.covers(origin, counter);
    }

    @Override
    public long alikeUntil(ReplicaId origin, long low, long high) {
        return Math.min(cover.alikeUntil(origin, low, high), leftOut.alikeUntil(origin, low, high));
    }
}
