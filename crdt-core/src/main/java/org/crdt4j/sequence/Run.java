// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;

/**
 * Adjacent elements with consecutive names that are all visible or all removed.
 *
 * @param origin the replica that inserted them
 * @param first the number of the first
 * @param length the number of elements
 * @param removed whether they are removed
 */
record Run(ReplicaId origin, long first, int length, boolean removed) {

    long last() {
        return first + length - 1;
    }

    Dot dot(int offset) {
        return new Dot(origin, first + offset);
    }
}
