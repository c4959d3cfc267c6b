// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;

/** Writes the SQLite file of each {@code VERSION-deadlines.zip}, for the {@link Recorder}. Each space has a deadline, and is not opened again. */
final class DeadlinesProgram {
    private static final Instant START = Instant.parse("2021-01-01T00:00:00Z");

    private DeadlinesProgram() {}

    /** Returns a server without times to live, whose clock stands still on the given day. */
    static SpacesBuilder server(Path file, int day) {
        return Spaces.builder("shop")
                .store(JdbcStore.file(file))
                .replicas(replica -> replica.time(() -> START.plus(Duration.ofDays(day))));
    }

    /** Returns such a server whose carts expire after 30 days. */
    static SpacesBuilder shop(Path file, int day) {
        return server(file, day).timeToLive("cart", Duration.ofDays(30));
    }

    public static void main(String[] arguments) {
        Path file = Path.of(arguments[0]);
        try (Spaces shop = shop(file, 0).open()) {
            shop.space("ann").set("cart").add("milk");
            shop.space("ann").set("wishes").add("piano");
            shop.space("codes").expiringMap("codes").put("short", "1", Duration.ofDays(25));
            shop.space("codes").expiringMap("codes").put("long", "2", Duration.ofDays(100));
        }
        try (Spaces shop = shop(file, 20).open()) {
            shop.space("bob").set("cart").add("tea");
        }
    }
}
