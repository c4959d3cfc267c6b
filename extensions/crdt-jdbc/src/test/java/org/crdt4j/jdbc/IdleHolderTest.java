// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.nio.file.Path;
import java.time.Duration;
import org.crdt4j.faults.Line;
import org.crdt4j.replica.TakeResult;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** SQLite has no signal that makes a process load a space, so the holder of rights keeps it loaded. */
@Tag("slow")
final class IdleHolderTest {

    @TempDir
    Path directory;

    private Spaces open(String name) {
        return Spaces.builder(name)
                .store(JdbcStore.file(directory.resolve("shop.db")))
                .unloadAfter(Duration.ofMillis(1))
                .pollEvery(Duration.ofMillis(20))
                .open();
    }

    @Test
    void stockIsSold_whileItsHolderIsIdle() throws InterruptedException {
        try (Spaces office = open("office");
                Spaces till = open("till")) {
            Space shop = office.space("shop");
            shop.confirm(() -> shop.boundedCounter("stock").increment(100)).join();
            office.space("used later").counter("visits").increment();
            Line.until(() -> office.stats().loaded() < 2);

            assertEquals(1, office.stats().loaded());
            assertEquals(
                    TakeResult.TAKEN, till.space("shop").boundedCounter("stock").take(1, Duration.ofMinutes(2)));
        }
    }
}
