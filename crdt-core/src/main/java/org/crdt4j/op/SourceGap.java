// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.op;

import java.util.Objects;

/**
 * A range of missing events in a partition that later events wait for.
 *
 * @param source the partition
 * @param first the first missing offset
 * @param last the last missing offset
 */
public record SourceGap(SourcePartition source, long first, long last) {

    /** Refuses null and an invalid range. */
    public SourceGap {
        Objects.requireNonNull(source, "source");
        if (first < 0 || last < first) {
            throw new IllegalArgumentException("no gap: " + first + " to " + last);
        }
    }

    @Override
    public String toString() {
        return source + "@" + first + (last == first ? "" : ".." + last);
    }
}
