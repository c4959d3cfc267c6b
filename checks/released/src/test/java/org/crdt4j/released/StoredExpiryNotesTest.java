// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.released;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.crdt4j.replica.Replica;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The notes of expiry in a directory of 0.4.0 still tell a writer that returns what has expired, and what was brought back. {@link
 * ExpiryProgram} wrote the files with the released jars; never change them.
 */
final class StoredExpiryNotesTest {
    private final ExpiryProgram program = new ExpiryProgram();

    @TempDir
    Path directory;

    @BeforeEach
    void unpack() throws IOException {
        Recordings.unzip("0.4.0-expiry.zip", directory);
        program.pass(ExpiryProgram.END);
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "journal"})
    void concurrentChange_bringsBackWhatHasExpired_butNotWhatWasDeleted(String part) {
        String expired = "cart/" + part + "/expired";
        String deleted = "cart/" + part + "/deleted";
        program.pass(Duration.ofDays(1_000));
        try (Replica shop = program.openShop(directory);
                Replica writer = writerThatWasAway(part)) {
            shop.expire(); // drops the notes that are kept for replicas of 0.3.0, so only those of 0.4.0 can help
            assertCart(shop, expired, 0);
            ExpiryProgram.add(writer, expired, "eggs", 3);
            ExpiryProgram.add(writer, deleted, "eggs", 3);

            ExpiryProgram.meet(shop, writer);
            for (Replica replica : List.of(shop, writer)) {
                assertCart(replica, expired, 103, "eggs", "milk");
                assertCart(replica, deleted, 3, "eggs");
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"snapshot", "journal"})
    void contentThatTheReleaseHasBroughtBack_isNotDoubledByASecondWriter(String part) {
        String revived = "cart/" + part + "/revived";
        try (Replica shop = program.openShop(directory);
                Replica writer = writerThatWasAway(part)) {
            assertCart(shop, revived, 120, "milk", "tea");
            ExpiryProgram.add(writer, revived, "eggs", 3);

            ExpiryProgram.meet(shop, writer);
            assertCart(shop, revived, 123, "eggs", "milk", "tea");
            assertCart(writer, revived, 123, "eggs", "milk", "tea");
        }
    }

    @Test
    void timeToLive_countsFromTheChangeThatTheReleaseHasStored() {
        program.pass(Duration.ofDays(20));
        try (Replica shop = program.openShop(directory)) {
            shop.expire();
            assertCart(shop, "cart/fresh", 100, "milk");

            program.pass(Duration.ofDays(20));
            shop.expire();
            assertCart(shop, "cart/fresh", 0);
        }
    }

    private Replica writerThatWasAway(String part) {
        Replica writer = program.replica("writer").open();
        assertEquals(List.of(), writer.importFrom(ExpiryProgram.exportBeforeExpiry(directory, part)));
        return writer;
    }

    /** Takes the items in alphabetical order, since the order of concurrent insertions into the text depends on random identities. */
    private static void assertCart(Replica replica, String cart, long cents, String... items) {
        String where = cart + " at " + replica.name();
        assertEquals(Set.of(items), replica.set(cart + "/items").snapshot(), where);
        assertEquals(cents, replica.counter(cart + "/cents").value(), where);
        List<String> noted = Stream.of(replica.text(cart + "/note").toString().split(";", -1))
                .filter(item -> !item.isEmpty())
                .sorted()
                .toList();
        assertEquals(List.of(items), noted, where);
    }
}
