// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.net.node;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.crdt4j.causality.VersionVector;

/** The version of a site never decreases, even after a restart, as long as it keeps its disk. */
final class MonotonicVersionsCheck implements Checker {

    private record Life(int port, int life) {}

    private final Map<Life, VersionVector> versions = new HashMap<>();

    @Override
    public void observe(SimulatedSite site) {
        VersionVector now = site.replica().version();
        VersionVector before = versions.put(new Life(site.port, site.lives()), now);
        if (before != null && !now.covers(before) && !hasSeen(site, before)) {
            throw new IllegalStateException("the version of " + site + " fell from " + before + " to " + now);
        }
    }

    /* a version leaves out retired replicas */
    private static boolean hasSeen(SimulatedSite site, VersionVector version) {
        try {
            return site.replica().await(version, Duration.ZERO);
        } catch (InterruptedException interruption) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException(interruption);
        }
    }
}
