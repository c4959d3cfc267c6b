// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.events;

import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value of the application with the time of its event. A hash of the value's bytes stands for it in all comparisons.
 * The hash is stored, so replicas with different versions of the value's class break a tie alike.
 */
record Payload(Instant time, long hash, Object value) {

    static final Comparator<Payload> EARLIEST =
            Comparator.comparing(Payload::time).thenComparingLong(Payload::hash);
    static final Comparator<Payload> LATEST = EARLIEST.reversed();

    /** Hashes the bytes with 64-bit FNV-1a. */
    static Payload of(Instant time, Object value, byte[] encoded) {
        long hash = 0xcbf29ce484222325L;
        for (byte each : encoded) {
            hash = (hash ^ (each & 0xff)) * 0x100000001b3L;
        }
        return new Payload(time, hash, value);
    }

    static @Nullable Payload read(@Nullable Object stored) {
        return stored instanceof List<?> list
                ? new Payload((Instant) list.get(0), (Long) list.get(1), list.get(2))
                : null;
    }

    /** Returns only the value of a stored payload. */
    static @Nullable Object valueOf(@Nullable Object stored) {
        return stored instanceof List<?> list ? list.get(2) : null;
    }

    static @Nullable List<?> stored(@Nullable Payload payload) {
        return payload == null ? null : List.of(payload.time, payload.hash, payload.value);
    }

    @Override
    public boolean equals(@Nullable Object object) {
        return object instanceof Payload other && hash == other.hash && time.equals(other.time);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(hash);
    }
}
