// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.examples.snippets;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.crdt4j.jdbc.JdbcStore;
import org.crdt4j.replica.ReadToken;
import org.crdt4j.spaces.Space;
import org.crdt4j.spaces.SpaceChange;
import org.crdt4j.spaces.Spaces;
import org.crdt4j.spaces.store.MemoryStore;
import org.crdt4j.spaces.store.Store;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The code of extensions/docs/spaces/README.md. */
final class SpacesTest {

    private final Store store = new MemoryStore();

    @Test
    void cart_isInTheFileAfterClosing(@TempDir Path directory) {
        Path file = directory.resolve("shop.db");
        Store store = JdbcStore.file(file); // or JdbcStore.of(dataSource).createSchema()
        try (Spaces spaces = Spaces.builder("shop-1").store(store).open()) {
            Space ann = spaces.space("user/ann"); // loaded on use, unloaded when idle
            ann.<String>set("cart").add("milk"); // the same handles as a Replica's
        }
        try (Spaces again = Spaces.builder("shop-1").store(JdbcStore.file(file)).open()) {
            assertEquals(Set.of("milk"), again.space("user/ann").set("cart").snapshot());
        }
    }

    @Test
    void confirmedChange_isSeenWithItsToken() throws Exception {
        try (Spaces spaces = Spaces.builder("shop-1").store(store).open();
                Spaces elsewhere = Spaces.builder("shop-2").store(store).open()) {
            Space ann = spaces.space("user/ann");
            // snippet: spaces-confirm
            ann.confirm(() -> ann.counter("orders").increment()).get(30, TimeUnit.SECONDS);
            // end
            String token = ann.readToken().toText(); // in the response

            boolean seen = elsewhere.space("user/ann").await(ReadToken.parse(token), Duration.ofMinutes(2));
            assertTrue(seen);
            assertEquals(1, elsewhere.space("user/ann").counter("orders").value());
        }
    }

    @Test
    void index_followsTheChanges() {
        Map<String, Integer> cartSizes = new HashMap<>();
        long position = 0;
        try (Spaces spaces = Spaces.builder("shop-1").store(store).open()) {
            Space ann = spaces.space("user/ann");
            ann.confirm(() -> ann.<String>set("cart").add("milk")).join();
            for (SpaceChange change : spaces.changes(position, 100)) {
                Space space = spaces.space(change.space());
                Runnable copy =
                        () -> cartSizes.put(change.space(), space.set("cart").size());
                space.confirm(copy).join(); // fails if it has read a change that is dropped
                position = change.position(); // store it with your index
            }
            assertEquals(Map.of("user/ann", 1), cartSizes);
            assertEquals(List.of(), spaces.changes(position, 100));
        }
    }
}
