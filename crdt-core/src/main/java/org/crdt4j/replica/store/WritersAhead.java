// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.store;

import java.time.Duration;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.crdt4j.causality.HybridTimestamp;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.causality.VersionVector;
import org.crdt4j.crdt.Causal;
import org.crdt4j.crdt.FutureWrites;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.platform.Logger;
import org.crdt4j.platform.Logger.Level;
import org.jspecify.annotations.Nullable;

/** Logs and remembers the replicas whose writes arrive with times that are more than {@code maxSkew} ahead. Guarded by the replica's lock. */
final class WritersAhead {

    private static final Logger LOGGER = Logger.named("org.crdt4j.replica");

    /* A writer is remembered so long after its last such write, and is logged at most once in this time. */
    private static final long MEMORY_NANOS = Duration.ofHours(1).toNanos();

    /* At a replica whose own clock is behind, all writers are ahead. */
    private static final int MAX_WRITERS = 16;

    private record Sighting(long leadMillis, long at, long loggedAt) {}

    private final ReplicaSettings settings;
    private final Map<ReplicaId, Sighting> sightings = new HashMap<>();

    WritersAhead(ReplicaSettings settings) {
        this.settings = settings;
    }

    /**
     * Takes content with such a time, before an object joins it.
     *
     * @param content the delta, or null if it is not at hand as a whole
     * @param events the latest events of the content
     */
    void note(ObjectEntry<?, ?, ?> entry, HybridTimestamp latest, @Nullable Object content, VersionVector events) {
        VersionVector known = entry.clock().vector();
        List<ReplicaId> writers = events.origins().stream()
                .filter(origin -> events.get(origin) > known.get(origin))
                .toList();
        Map<ReplicaId, HybridTimestamp> times = new TreeMap<>();
        if (content instanceof Causal<?> delta) {
            FutureWrites.forEachWrite(delta.store(), (dot, time) -> {
                if (!known.covers(dot)) {
                    times.merge(dot.replica(), time, HybridTimestamp::max);
                }
            });
        } else if (writers.size() == 1) {
            times.put(writers.get(0), latest);
        }
        HybridTimestamp limit = settings.clock().latestAcceptable();
        times.forEach((writer, time) -> {
            if (time.compareTo(limit) > 0) {
                note(writer, entry.name(), time);
            }
        });
    }

    private void note(ReplicaId writer, String object, HybridTimestamp time) {
        long wall = settings.clock().wallMillis();
        long now = settings.monotonicNanos();
        forgetOld(now);
        Sighting last = sightings.get(writer);
        if (last == null && sightings.size() == MAX_WRITERS) {
            return;
        }
        long loggedAt = last == null || now - last.loggedAt >= MEMORY_NANOS ? now : last.loggedAt;
        sightings.put(writer, new Sighting(time.millis() - wall, now, loggedAt));
        if (last == null || loggedAt != last.loggedAt) {
            LOGGER.log(
                    Level.WARNING,
                    "the times of replica {0} are ahead: its write to {1} has the time {2}, but this clock shows {3}."
                            + " The write was accepted, and wins against concurrent ones. Compare both clocks with a"
                            + " time server, and correct the wrong one",
                    writer,
                    PrintableText.escape(ObjectNames.quoted(object)),
                    time.toInstant(),
                    Instant.ofEpochMilli(wall));
        }
    }

    private void forgetOld(long now) {
        sightings.values().removeIf(each -> now - each.at >= MEMORY_NANOS);
    }

    /** Returns the writers of the last hour, and how far the last such write of each was ahead when it arrived. */
    Map<ReplicaId, Duration> leads() {
        forgetOld(settings.monotonicNanos());
        Map<ReplicaId, Duration> leads = new TreeMap<>();
        sightings.forEach((writer, last) -> leads.put(writer, Duration.ofMillis(last.leadMillis)));
        return leads;
    }
}
