// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.platform;

import java.time.Clock;
import java.time.Instant;
import java.time.InstantSource;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.function.LongSupplier;

/** Makes instances of {@link Clock}, which the library uses inside because Android has no {@code InstantSource} before API 34. */
public final class Clocks {

    /** A clock that always shows the start of 1970. */
    public static final Clock EPOCH = Clock.fixed(Instant.EPOCH, ZoneOffset.UTC);

    private Clocks() {}

    /** Returns a clock that shows the time of a source that an application has given. */
    public static Clock of(InstantSource source) {
        return source instanceof Clock clock ? clock : source.withZone(ZoneOffset.UTC);
    }

    /** Returns a clock that asks a function for the milliseconds since 1970. */
    public static Clock ofMillis(LongSupplier millis) {
        return new OfMillis(millis, ZoneOffset.UTC);
    }

    private static final class OfMillis extends Clock {

        private final LongSupplier millis;
        private final ZoneId zone;

        OfMillis(LongSupplier millis, ZoneId zone) {
            this.millis = millis;
            this.zone = zone;
        }

        @Override
        public long millis() {
            return millis.getAsLong();
        }

        @Override
        public Instant instant() {
            return Instant.ofEpochMilli(millis());
        }

        @Override
        public ZoneId getZone() {
            return zone;
        }

        @Override
        public Clock withZone(ZoneId other) {
            return new OfMillis(millis, other);
        }
    }
}
