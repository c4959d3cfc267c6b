// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.ReplicaId;

/**
 * Orders the children on one side of an element. Those by the author of the parent are nearest to it, so two paragraphs that were started
 * at one position do not interleave as they grow. Otherwise the greater name is nearer, which for one replica is the later element.
 */
final class Siblings {

    private Siblings() {}

    /** Returns a negative number if the first element is nearer to the parent than the other, and 0 only for the same element. */
    static int compare(long name, long other, long parent, Authors authors) {
        ReplicaId origin = authors.origin(name);
        ReplicaId otherOrigin = authors.origin(other);
        if (parent != Authors.START) {
            long author = authors.origin(parent).id();
            boolean isOwn = origin.id() == author;
            if (isOwn != (otherOrigin.id() == author)) {
                return isOwn ? -1 : 1;
            }
        }
        int order = otherOrigin.compareTo(origin);
        return order == 0 ? Long.compare(other, name) : order;
    }
}
