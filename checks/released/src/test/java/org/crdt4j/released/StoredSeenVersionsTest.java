// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;
import org.crdt4j.net.storage.DurableStorage;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * A note of expiry can refer to a shared version, which says what its author had seen. Without that, an earlier writer of a reused name
 * takes its old change for a concurrent one. {@link #main} wrote such notes with the jars of 0.9.0; never change the files.
 */
final class StoredSeenVersionsTest {
    private static final String CART = "cart/ann";

    private final ExpiryProgram program = new ExpiryProgram();

    @TempDir
    Path directory;

    public static void main(String[] arguments) {
        for (String part : List.of("snapshot", "journal")) {
            new StoredSeenVersionsTest().write(Path.of(arguments[0], part));
        }
    }

    /** The cart of the till is deleted and dropped. The shop fills it again, and lets it expire while the till is away. */
    private void write(Path part) {
        try (Replica shop = program.openShop(part);
                Replica till = openTill(part)) {
            till.set(CART).add("tea");
            ExpiryProgram.meet(shop, till);
            shop.set(CART).delete();
            for (int day = 0; day < 10; day++) {
                program.pass(Duration.ofDays(1));
                shop.compact();
                shop.expire();
            }
            shop.set(CART).add("milk");
            ExpiryProgram.meet(shop, till);
            program.pass(Duration.ofDays(35));
            shop.expire();
            if (part.endsWith("snapshot")) {
                shop.checkpoint();
            }
        }
    }

    private Replica openTill(Path part) {
        return program.replica("till")
                .storage(DurableStorage.open(part.resolve("till")))
                .open();
    }

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip("0.9.0-expiry.zip", directory);
        program.pass(Duration.ofDays(45));
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "journal"})
    void earlierWriter_bringsNothingBack(String part) {
        assertCartAfterMeeting(part, till -> {}, Set.of());
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "journal"})
    void concurrentChange_bringsBackWhatHasExpired(String part) {
        assertCartAfterMeeting(part, till -> till.set(CART).add("eggs"), Set.of("milk", "eggs"));
    }

    private void assertCartAfterMeeting(String part, Consumer<Replica> change, Set<String> expected) {
        try (Replica shop = program.openShop(directory.resolve(part));
                Replica till = openTill(directory.resolve(part))) {
            assertEquals(Set.of(), shop.set(CART).snapshot());
            assertEquals(Set.of("milk"), till.set(CART).snapshot());
            change.accept(till);
            ExpiryProgram.meet(shop, till);
            assertEquals(expected, shop.set(CART).snapshot());
            assertEquals(expected, till.set(CART).snapshot());
        }
    }
}
