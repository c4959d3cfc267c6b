// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

/**
 * The union of two covers.
 *
 * @param one a cover
 * @param two another cover
 */
record CoverUnion(DotCover one, DotCover two) implements DotCover {

    @Override
    public boolean covers(ReplicaId origin, long counter) {
        return one.covers(origin, counter) || two.covers(origin, counter);
    }

    @Override
    public long contiguous(ReplicaId origin) {
        return Math.max(one.contiguous(origin), two.contiguous(origin));
    }

    @Override
    public long alikeUntil(ReplicaId origin, long low, long high) {
        return Math.min(one.alikeUntil(origin, low, high), two.alikeUntil(origin, low, high));
    }
}
