// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import org.crdt4j.annotation.InternalApi;

/**
 * How far the replicas have forgotten the traces of removed data, because the application has chosen so.
 *
 * @param time the traces of removals that were known at this time may be gone
 * @param events the events that were known at that time
 */
@InternalApi
public record Forgotten(HybridTimestamp time, VersionVector events) {

    /** Nothing has been forgotten. */
    public static final Forgotten NOTHING = new Forgotten(HybridTimestamp.ZERO, VersionVector.empty());

    /** Returns whether nothing has been forgotten. */
    public boolean isNothing() {
        return events.isEmpty();
    }

    /** Returns whether a forgotten removal may have overruled a write with this time. */
    public boolean isAfter(HybridTimestamp write) {
        return write.compareTo(time) < 0;
    }
}
