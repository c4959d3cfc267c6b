// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.recipes;

import java.time.Duration;
import java.time.InstantSource;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedExpiringMap;

/** The recipe as 1.3.0 had it, whose counts end with their window. Its copies have to work beside those of {@link RateLimit}. */
final class RateLimitWithoutSpread {
    private final Replica replica;
    private final InstantSource clock;
    private final String name;
    private final long limit;
    private final long windowMillis;

    /** Creates a limit. All pods use the same name, limit and window for it. */
    RateLimitWithoutSpread(Replica replica, InstantSource clock, String name, long limit, Duration window) {
        if (limit < 0 || window.toMillis() < 1) {
            throw new IllegalArgumentException("Cannot allow " + limit + " requests in " + window);
        }
        this.replica = replica;
        this.clock = clock;
        this.name = "rate/" + name;
        this.limit = limit;
        this.windowMillis = window.toMillis();
    }

    /** Returns whether the request may pass, and counts it if so. */
    boolean allow(String client) {
        return replica.updateAndGet(tx -> {
            ReplicatedExpiringMap<String, Long> windows = tx.expiringMap(name + "/windows");
            ReplicatedExpiringMap<String, Long> counts = tx.expiringMap(name + "/counts");
            long now = clock.millis();
            long used = windows.snapshot().entrySet().stream()
                    .filter(window -> window.getValue() > now)
                    .mapToLong(window -> counts.getOrDefault(window.getKey() + client, 0L))
                    .sum();
            if (used >= limit) {
                return false;
            }
            // Each pod counts in a window of its own, whose entries expire when it ends.
            long end = (now / windowMillis + 1) * windowMillis;
            Duration rest = Duration.ofMillis(end - now);
            String own = replica.id() + "/" + end + "/";
            counts.put(own + client, counts.getOrDefault(own + client, 0L) + 1, rest);
            windows.put(own, end, rest);
            return true;
        });
    }
}
