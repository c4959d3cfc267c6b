// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.fleet;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.crdt4j.testkit.proxy.FrameFaults;
import org.jspecify.annotations.Nullable;

/**
 * The result of a run.
 *
 * @param delivered the number of events delivered to each site
 * @param took the whole time, without the start of the processes
 * @param cut what happened while the link was cut; null if it was not
 * @param killed the site that was killed and started again, if any
 * @param settled the time from the last event until all sites had converged
 * @param bytesSent the bytes that each site has written to its sockets
 * @param faults what happened to messages between the sites
 * @param disagreements files in which a site differs from the first; empty if all are identical
 */
public record RunResult(
        Map<String, Integer> delivered,
        Duration took,
        @Nullable Cut cut,
        @Nullable String killed,
        Duration settled,
        Map<String, Long> bytesSent,
        FrameFaults.Counts faults,
        List<String> disagreements) {

    /**
     * The time in which the two sides were disconnected.
     *
     * @param from the time of the last event before it, in milliseconds since 1970
     * @param to the time of the last event in it, in milliseconds since 1970
     * @param events the number of events delivered meanwhile
     * @param healing the time from the end of the cut until all sites had converged
     */
    public record Cut(long from, long to, int events, Duration healing) {}

    RunResult withDisagreements(List<String> found) {
        return new RunResult(delivered, took, cut, killed, settled, bytesSent, faults, List.copyOf(found));
    }

    /**
     * Returns the number of delivered events.
     *
     * @return the sum over all sites
     */
    public int totalDelivered() {
        return delivered.values().stream().mapToInt(Integer::intValue).sum();
    }

    /**
     * Returns the number of sent bytes.
     *
     * @return the sum over all sites
     */
    public long totalBytes() {
        return bytesSent.values().stream().mapToLong(Long::longValue).sum();
    }

    /**
     * Returns whether the sites have converged.
     *
     * @return whether the files of all sites are identical
     */
    public boolean agreed() {
        return disagreements.isEmpty();
    }
}
