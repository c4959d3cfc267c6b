// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import org.crdt4j.codec.Codec;
import org.crdt4j.codec.Limits;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.InMemoryStorage;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicaBuilder;
import org.crdt4j.replica.ReplicaObjects;
import org.junit.jupiter.api.Test;

/** Documents that are larger than a message. */
final class LargeDocumentsTest {

    private static final int MESSAGE = 20_000;

    private static ReplicaBuilder replica(String name) {
        return Replica.builder(name)
                .type(ReplicatedYDocument.type())
                .codec(Codec.standard().with(Limits.defaults().withMaxMessageBytes(MESSAGE)));
    }

    private static ReplicatedYDocument page(ReplicaObjects replica) {
        return ReplicatedYDocument.of(replica, "page");
    }

    private static void fill(Replica replica) {
        for (int i = 0; i < 40; i++) {
            String paragraph = (i + " \uD83D\uDE00 ").repeat(1_000);
            page(replica).update(document -> document.text("notes").insert(0, paragraph));
        }
        assertTrue(page(replica).read(YDocument::encodeV2).length > 10 * MESSAGE);
    }

    private static void talk(Replica to, Replica from, byte[] message) {
        assertTrue(message.length <= MESSAGE);
        to.receive(message).replies().forEachRemaining(reply -> talk(from, to, reply));
    }

    @Test
    void largeDocument_reachesANewNode_andSurvivesSnapshots() {
        InMemoryStorage first = new InMemoryStorage();
        InMemoryStorage second = new InMemoryStorage();
        byte[] expected;
        try (Replica dublin = replica("dublin").storage(first).open()) {
            fill(dublin);
            expected = page(dublin).read(YDocument::encode);
            dublin.checkpoint();
        }
        try (Replica dublin = replica("dublin").storage(first).open();
                Replica madrid = replica("madrid").storage(second).open()) {
            talk(madrid, dublin, dublin.digest());
            assertEquals(dublin.version(), madrid.version());
            assertArrayEquals(expected, page(madrid).read(YDocument::encode));
        }
        try (Replica madrid = replica("madrid").storage(second).open()) {
            assertArrayEquals(expected, page(madrid).read(YDocument::encode));
        }
    }

    @Test
    void transferThatIsInterruptedByARestart_isCompletedLater() {
        InMemoryStorage storage = new InMemoryStorage();
        try (Replica dublin = replica("dublin").open()) {
            fill(dublin);
            try (Replica madrid = replica("madrid").storage(storage).open()) {
                List<byte[]> pieces = dublin.deltasSince(madrid.version());
                pieces.subList(0, pieces.size() / 2).forEach(madrid::receive);
                assertEquals(
                        0,
                        page(madrid)
                                .<Integer>read(
                                        document -> document.text("notes").length()));
                madrid.checkpoint();
            }
            page(dublin).update(document -> document.text("notes").insert(0, "later"));
            try (Replica madrid = replica("madrid").storage(storage).open()) {
                talk(madrid, dublin, dublin.digest());
                assertArrayEquals(
                        page(dublin).read(YDocument::encode), page(madrid).read(YDocument::encode));
            }
        }
    }

    @Test
    void slices_joinInAnyOrder_andHoweverOftenTheyArrive() {
        Codec codec = Codec.standard();
        for (int seed = 0; seed < Scale.of(20); seed++) {
            Random random = new Random(seed);
            YDocument document = new YDocument(1);
            document.text("notes").insert(0, random.longs(100).boxed().toList().toString());
            DocumentState whole = new DocumentState(document.encodeV2());
            List<DocumentState> parts = new ArrayList<>(whole.halves());
            assertThrows(CorruptDataException.class, parts.get(0)::update);
            for (int i = 0; i < 20; i++) {
                DocumentState part = parts.get(random.nextInt(parts.size()));
                if (parts.addAll(part.halves()) && random.nextInt(4) > 0) {
                    parts.remove(part);
                }
            }
            Collections.shuffle(parts, random);
            DocumentState joined = DocumentState.EMPTY;
            for (DocumentState part : parts) {
                joined = codec.decode(DocumentState.FORMAT, codec.encode(DocumentState.FORMAT, joined.join(part)));
            }
            assertEquals(whole, joined, "seed " + seed);
            assertEquals(whole, whole.join(parts.get(0)), "seed " + seed);
        }
    }

    @Test
    void largeEdits_areNotAllKeptForPeers() {
        try (Replica dublin = Replica.builder("dublin").open()) {
            page(dublin).update(document -> document.text("notes").insert(0, "Hello"));
            var early = dublin.version();
            for (int i = 0; i < 6; i++) {
                page(dublin).update(document -> document.text("notes").insert(0, "x".repeat(1 << 20)));
                page(dublin).update(document -> document.text("notes").delete(0, 1 << 20));
            }
            assertTrue(dublin.deltasSince(early).stream()
                            .mapToInt(message -> message.length)
                            .sum()
                    < 1_000);
        }
    }
}
