// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** How often problems are logged. */
final class WarningsTest {

    @Test
    void eachKindIsLoggedOnceAMinute_howeverOftenAnotherOccurs() {
        AtomicLong seconds = new AtomicLong();
        Warnings warnings = new Warnings(() -> TimeUnit.SECONDS.toNanos(seconds.get()));
        try (Logged log = new Logged(" at second ")) {
            for (long now = 0; now < 130; now = seconds.incrementAndGet()) {
                warnings.warn("writing", "writing at second " + now, new IllegalStateException());
                if (now == 70) {
                    warnings.warn("reading", "reading at second " + now, null);
                    warnings.warn("writing", "another cause at second " + now, new SecurityException());
                }
            }
            assertEquals(
                    List.of(
                            "WARNING writing at second 0",
                            "WARNING writing at second 60",
                            "WARNING reading at second 70",
                            "WARNING another cause at second 70",
                            "WARNING writing at second 120"),
                    log.lines());
        }
    }
}
