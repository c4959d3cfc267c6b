// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BiFunction;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.SpacesBuilder;

/** A server whose clock stands still. It fills the cart of a user in a database if the user is new, and returns the data that can expire. */
public final class CartsProgram implements BiFunction<String, String, String> {

    /** Creates the program. */
    public CartsProgram() {}

    static SpacesBuilder server(String database, Duration elapsed) {
        return Spaces.builder("shop")
                .store(SpacesProgram.store(database))
                .timeToLive("cart", Duration.ofDays(30))
                .replicas(replica ->
                        replica.time(() -> Instant.parse("2020-01-01T00:00:00Z").plus(elapsed)));
    }

    @Override
    public String apply(String database, String user) {
        try (Spaces spaces =
                server(database, Duration.ZERO).pollEvery(Duration.ofDays(1)).open()) {
            Space space = spaces.space(user);
            if (space.counter("visits").value() == 0) {
                space.counter("visits").increment();
                space.set("cart").add("milk");
                space.expiringMap("codes").put("login", "4711", Duration.ofDays(1));
            }
            return space.set("cart").snapshot() + " "
                    + space.expiringMap("codes").snapshot();
        }
    }
}
