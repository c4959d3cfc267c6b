// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.time.InstantSource;
import java.util.Map;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** The recipe as 1.4.0 had it, which lists its window with each request. Its copies have to work beside those of {@link RateLimit}. */
final class RateLimitInTransactions {
    private static final long LONGEST_LEASE = Duration.ofDays(366).toMillis();

    private final Replica replica;
    private final InstantSource clock;
    private final String windowsName;
    private final String countsName;
    private final long limit;
    private final long windowMillis;

    /** Creates a limit. All pods use the same name, limit and window for it. */
    RateLimitInTransactions(Replica replica, InstantSource clock, String name, long limit, Duration window) {
        if (limit < 0 || window.toMillis() < 1) {
            throw new IllegalArgumentException("Cannot allow " + limit + " requests in " + window);
        }
        this.replica = replica;
        this.clock = clock;
        this.windowsName = "rate/" + name + "/windows";
        this.countsName = "rate/" + name + "/counts";
        this.limit = limit;
        this.windowMillis = window.toMillis();
    }

    /** Returns whether the request may pass, and counts it if so. */
    boolean allow(String client) {
        return replica.updateAndGet(tx -> {
            // Each pod counts in a window of its own. A count is valid while its window is listed.
            ReplicatedExpiringMap<String, Long> windows = tx.expiringMap(windowsName);
            ReplicatedExpiringMap<String, Long> counts = tx.expiringMap(countsName);
            long now = clock.millis();
            long end = (now / windowMillis + 1) * windowMillis;
            String pod = replica.id() + "/";
            String own = null;
            long ownCount = 0;
            long used = 0;
            for (Map.Entry<String, Long> window : windows.snapshot().entrySet()) {
                if (window.getValue() > now) {
                    long count = counts.getOrDefault(window.getKey() + client, 0L);
                    used += count;
                    if (window.getValue() == end && window.getKey().startsWith(pod)) {
                        own = window.getKey();
                        ownCount = count;
                    }
                }
            }
            if (used >= limit) {
                return false;
            }
            if (own == null) { // no earlier window has this key, even if the clock was set back
                own = pod + replica.version().get(replica.id()) + "/";
            }
            windows.put(own, end, Duration.ofMillis(end - now)); // each time, to follow the clock
            // Counts that expired together would be removed in one long pause.
            long spread = Math.floorMod(client.hashCode() * 2654435761L, windowMillis);
            Duration lease = Duration.ofMillis(Math.min(end - now + spread, LONGEST_LEASE));
            counts.put(own + client, ownCount + 1, lease);
            return true;
        });
    }
}
