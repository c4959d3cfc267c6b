// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.server;

import java.util.Collections;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.crdt4j.crdt.PrintableText;
import org.crdt4j.platform.Logger.Level;
import org.crdt4j.spaces.sync.SyncReason;
import org.jspecify.annotations.Nullable;

/** Counts and logs what an endpoint refuses, by the kind of the reason. Thread-safe. */
final class RefusalLog {

    /* Clients can cause refusals at will, so only one of each kind in this time is a warning. */
    private static final long TICKS_BETWEEN_WARNINGS = 60L * EndpointSettings.TICKS_A_SECOND;

    private record Tally(AtomicLong count, AtomicLong warnsAt) {}

    private final Map<SyncReason.Kind, Tally> tallies = new EnumMap<>(SyncReason.Kind.class);
    private final LongSupplier ticks;

    RefusalLog(LongSupplier ticks) {
        this.ticks = ticks;
        for (SyncReason.Kind kind : SyncReason.Kind.values()) {
            tallies.put(kind, new Tally(new AtomicLong(), new AtomicLong()));
        }
    }

    /**
     * Records a refusal.
     *
     * @param user null if the client has not logged in
     * @param space null if the whole connection is refused
     */
    @SuppressWarnings("NullAway") // the map has all kinds
    void add(@Nullable String user, @Nullable String space, SyncReason reason) {
        Tally tally = tallies.get(reason.kind());
        long count = tally.count.incrementAndGet();
        long now = ticks.getAsLong();
        long due = tally.warnsAt.get();
        boolean warns = now >= due && tally.warnsAt.compareAndSet(due, now + TICKS_BETWEEN_WARNINGS);
        Hub.LOGGER.log(
                warns ? Level.WARNING : Level.DEBUG,
                () -> PrintableText.escape("the server has refused "
                        + (space == null ? "the connection" : "a request for space '" + space + "'")
                        + (user == null ? " of a client" : " of user '" + user + "'")
                        + " (" + reason.kind() + ", refusal " + count + " of this kind): " + reason.message()));
    }

    /** Returns the number of refusals of each kind. */
    Map<SyncReason.Kind, Long> counts() {
        Map<SyncReason.Kind, Long> counts = new EnumMap<>(SyncReason.Kind.class);
        tallies.forEach((kind, tally) -> counts.put(kind, tally.count.get()));
        return Collections.unmodifiableMap(counts);
    }
}
