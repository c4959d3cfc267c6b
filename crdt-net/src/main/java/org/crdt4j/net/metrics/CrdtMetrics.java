// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.metrics;

import java.util.function.LongSupplier;
import org.crdt4j.net.node.GossipNode;

/**
 * Receives the meters of a node: implement it for a metrics library, or use {@link MicrometerMetrics}.
 *
 * <pre>{@code
 * CrdtMetrics.bind(node, (meter, value) -> library.register(meter.name(), meter.tags(), value));
 * }</pre>
 */
@FunctionalInterface
public interface CrdtMetrics {

    /**
     * Adds a meter.
     *
     * @param meter the description of the meter
     * @param value reads its value; may be called by any thread, also after the node was closed; briefly takes the lock of the node or of
     * the replica
     */
    void add(Meter meter, LongSupplier value);

    /**
     * Adds all meters of a node and its replica, once each. Afterwards they cost nothing except when a value is read. A meter
     * that names another replica is added later, while {@code crdt4j.replica.compaction.awaited} or {@code crdt4j.replica.times.ahead} is read.
     *
     * @param metrics receives them
     */
    static void bind(GossipNode node, CrdtMetrics metrics) {
        Catalogue.bind(node, metrics);
    }
}
