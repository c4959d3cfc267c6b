// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.service;

import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.crdt4j.events.Lateness;

/**
 * The settings of one node.
 *
 * @param name the name of this node
 * @param nodes the names of all nodes that may write, including this one
 * @param directory where this node stores its replica
 * @param port where this node listens for the others; 0 for any free port
 * @param seeds addresses of other nodes, as {@code host:port}
 * @param times the same at all nodes
 */
public record Settings(String name, List<String> nodes, Path directory, int port, List<String> seeds, Times times) {

    /**
     * How long the service waits.
     *
     * @param lateness how late an event may come, including an outage of a consumer; orders are settled after it
     * @param silence for how long a bus is shown after its last position
     * @param timeout how long the bank and the fraud check may take
     * @param keep for how long payments, posts and orders are kept; longer than any chargeback, return or partition takes
     * @param pause the time between two upkeeps, and before the consumer tries again after a failure
     */
    public record Times(Lateness lateness, Duration silence, Duration timeout, Duration keep, Duration pause) {

        /** Times to begin with in a real service. */
        public static final Times USUAL = new Times(
                Lateness.of(Duration.ofHours(1)),
                Duration.ofMinutes(5),
                Duration.ofHours(2),
                Duration.ofDays(180),
                Duration.ofSeconds(5));
    }
}
