// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.client;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.time.Duration;
import org.crdt4j.spaces.store.MemoryStore;
import org.junit.jupiter.api.Test;

/** The time of a device does not go back with its date. */
final class DeviceTimeTest {

    private static final long NOON = 1_800_000_000_000L;
    private static final long YEAR = Duration.ofDays(365).toMillis();

    private long date = NOON;
    private long nanos;
    private final Device device = new Device(new MemoryStore(), () -> date, () -> nanos);

    private void setTheDateBackAfter(long millis) {
        nanos += Duration.ofMillis(millis).toNanos();
        date += millis - 2 * YEAR;
    }

    @Test
    void theDelayOfTheNetworkDoesNotMakeALaterWriteOlder() {
        device.setTime(NOON - 300, 300);
        assertEquals(NOON, device.time().millis());

        setTheDateBackAfter(10);

        assertEquals(NOON + 10, device.time().millis());
    }

    @Test
    void itDoesNotCountOnFromADateInTheFuture() {
        date += YEAR;
        device.setTime(NOON, 0);

        setTheDateBackAfter(10);

        assertEquals(NOON + 10, device.time().millis());
    }
}
