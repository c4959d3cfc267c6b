// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SplittableRandom;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Test;

final class ReplicatedYDocumentTest {

    private static Replica open(String name) {
        return Replica.builder(name).type(ReplicatedYDocument.type()).open();
    }

    private static void pull(Replica to, Replica from) {
        if (to != from) {
            from.deltasSince(to.version()).forEach(to::receive);
        }
    }

    private static String text(ReplicatedYDocument page) {
        return page.read(document -> document.text("notes").value().toString());
    }

    @Test
    void nodesAndBrowsers_haveOneDocument() {
        try (Replica dublin = open("dublin");
                Replica madrid = open("madrid")) {
            ReplicatedYDocument here = ReplicatedYDocument.of(dublin, "page");
            ReplicatedYDocument there = ReplicatedYDocument.of(madrid, "page");
            List<String> seen = new ArrayList<>();
            there.onChange(change -> seen.add(
                    change.local() + " " + change.change().text("notes").text().splices()));
            here.update(document -> document.text("notes").insert(0, "Hello"));
            pull(madrid, dublin);
            YDocument browser = new YDocument();
            browser.apply(there.read(YDocument::encode));
            browser.text("notes").insert(5, " Madrid");
            assertTrue(there.apply(browser.encode()));
            assertFalse(there.apply(browser.encode()));
            pull(dublin, madrid);
            assertEquals("Hello Madrid", text(here));
            assertEquals("Hello Madrid", text(there));
            assertEquals(
                    List.of(
                            "false [Splice[index=0, removed=0, inserted=Hello]]",
                            "true [Splice[index=5, removed=0, inserted= Madrid]]"),
                    seen);
        }
    }

    private static void type(ReplicaObjects objects, String typed) {
        ReplicatedYDocument.of(objects, "page")
                .rememberingEdits(10)
                .update(document -> document.text("notes").insert(0, typed));
    }

    @Test
    void transactionsOnALargeDocument_shareAClient_untilOneFails() {
        try (Replica dublin = open("dublin");
                Replica madrid = open("madrid")) {
            ReplicatedYDocument page = ReplicatedYDocument.of(dublin, "page");
            String large = "-".repeat(1_000);
            type(dublin, large);
            dublin.update(tx -> type(tx, "a"));
            type(dublin, "b");
            dublin.update(tx -> type(tx, "c"));
            assertEquals(2, (int) page.read(document -> document.store.clients.size()));
            assertThrows(
                    IllegalStateException.class,
                    () -> dublin.update(tx -> {
                        type(tx, "lost");
                        throw new IllegalStateException();
                    }));
            dublin.update(tx -> type(tx, "d"));
            pull(madrid, dublin);
            assertEquals("dcba" + large, text(page));
            assertEquals("dcba" + large, text(ReplicatedYDocument.of(madrid, "page")));
        }
    }

    @Test
    void undoInATransaction_reachesOnlyItsOwnEdits() {
        try (Replica replica = open("dublin")) {
            String large = "-".repeat(1_000);
            type(replica, large);
            replica.update(tx -> type(tx, "kept"));
            replica.update(tx -> {
                type(tx, "undone");
                ReplicatedYDocument page = ReplicatedYDocument.of(tx, "page");
                page.update(document -> assertTrue(document.undo()));
                page.update(document -> assertFalse(document.undo()));
            });
            assertEquals("kept" + large, text(ReplicatedYDocument.of(replica, "page")));
        }
    }

    @Test
    void editWithoutEffect_isNoEvent() {
        try (Replica replica = open("dublin")) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page");
            page.update(document -> document.text("notes").insert(0, ""));
            page.update(document -> document.map("meta").remove("a"));
            assertTrue(replica.version().isEmpty());
        }
    }

    @Test
    void refusedEdits_leaveNothing() {
        Limits limits = Limits.defaults().withMaxMessageBytes(20_000).withMaxValueBytes(20_000);
        try (Replica replica = Replica.builder("dublin")
                        .codec(Codec.standard().with(limits))
                        .open();
                Replica other = open("madrid")) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page");
            page.update(document -> document.text("notes").insert(0, "Hello"));
            assertThrows(
                    LimitExceededException.class,
                    () -> page.update(document -> {
                        document.text("notes").insert(2, "x".repeat(30_000));
                        document.text("notes").delete(0, 1);
                    }));
            assertEquals("Hello", text(page));
            assertThrows(
                    ArithmeticException.class,
                    () -> page.update(document -> {
                        document.text("notes").insert(2, "x");
                        throw new ArithmeticException();
                    }));
            assertThrows(CorruptDataException.class, () -> page.apply(new byte[] {1, 2, 3}));
            page.update(document -> document.text("notes").insert(5, "!"));
            pull(other, replica);
            assertEquals("Hello!", text(ReplicatedYDocument.of(other, "page")));
        }
    }

    @Test
    void whatIsKeptOfADocument_cannotBeEdited() {
        try (Replica replica = open("dublin")) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page");
            YText kept = page.read(document -> document.text("notes"));
            assertThrows(IllegalStateException.class, () -> kept.insert(0, "x"));
            assertThrows(
                    IllegalStateException.class,
                    () -> page.read(document -> {
                        document.apply(new byte[] {0, 0});
                        return 0;
                    }));
        }
    }

    @Test
    void transaction_editsADocumentAndOtherObjects() {
        try (Replica replica = open("dublin")) {
            replica.update(tx -> {
                ReplicatedYDocument.of(tx, "page")
                        .update(document -> document.text("notes").insert(0, "Hello"));
                tx.counter("pages").increment();
            });
            assertThrows(
                    ArithmeticException.class,
                    () -> replica.update(tx -> {
                        ReplicatedYDocument.of(tx, "page")
                                .update(document -> document.text("notes").delete(0, 5));
                        throw new ArithmeticException();
                    }));
            assertEquals("Hello", text(ReplicatedYDocument.of(replica, "page")));
        }
    }

    @Test
    void storedDocument_opens() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica replica = Replica.builder("dublin").storage(storage).open()) {
            ReplicatedYDocument page = ReplicatedYDocument.of(replica, "page");
            page.update(document -> document.text("notes").insert(0, "Hello", Map.of("bold", true)));
            replica.checkpoint();
            page.update(document -> document.text("notes").insert(5, "!"));
        }
        try (Replica replica = Replica.builder("dublin")
                .type(ReplicatedYDocument.type())
                .storage(storage)
                .open()) {
            assertEquals("Hello!", text(ReplicatedYDocument.of(replica, "page")));
        }
    }

    @Test
    void randomHistories_endEqual() {
        for (int seed = 1; seed <= Scale.of(60); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<Replica> replicas = List.of(open("a"), open("b"), open("c"));
            for (int step = 0; step < 40; step++) {
                Replica one = replicas.get(random.nextInt(3));
                if (random.nextInt(3) > 0) {
                    ReplicatedYDocument.of(one, "page")
                            .update(document -> RandomEdits.make(Described.open(document), random));
                } else {
                    pull(one, replicas.get(random.nextInt(3)));
                }
            }
            for (int round = 0; round < 2; round++) {
                replicas.forEach(to -> replicas.forEach(from -> pull(to, from)));
            }
            List<String> states = replicas.stream()
                    .map(replica -> ReplicatedYDocument.of(replica, "page")
                            .read(document -> Described.of(Described.open(document))
                                    + Arrays.toString(document.stateVector())
                                    + document.isWaiting()))
                    .distinct()
                    .toList();
            assertEquals(1, states.size(), "seed " + seed);
            assertTrue(states.get(0).endsWith("false"), "seed " + seed);
            replicas.forEach(Replica::close);
        }
    }
}
