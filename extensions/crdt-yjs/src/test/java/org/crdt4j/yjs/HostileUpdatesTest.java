// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.error.CrdtException;
import org.crdt4j.error.LimitExceededException;
import org.crdt4j.house.Scale;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.Test;

/** Arbitrary bytes are either refused with a typed exception without any change, or accepted. */
final class HostileUpdatesTest {

    private final YDocument document = new YDocument(1);

    @Test
    void damagedUpdates_areRefusedOrTaken() {
        int refused = 0;
        for (int seed = 1; seed <= Scale.of(300); seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            List<byte[]> updates = new ArrayList<>();
            YDocument author = Described.open(new YDocument(5));
            author.onChange(change -> updates.add(change.update()));
            for (int i = 0; i < 10; i++) {
                RandomEdits.make(author, random);
            }
            YDocument victim = Described.open(new YDocument(6));
            for (byte[] update : updates) {
                for (int tries = random.nextInt(4); tries > 0; tries--) {
                    refused += isRefused(victim, damaged(update, random)) ? 1 : 0;
                }
                victim.apply(update);
            }
        }
        assertTrue(refused > 100, () -> "damage is not noticed");
    }

    private static byte[] damaged(byte[] update, SplittableRandom random) {
        byte[] damaged = update.clone();
        for (int left = random.nextInt(3); left >= 0; left--) {
            damaged[random.nextInt(damaged.length)] = (byte) random.nextInt(random.nextBoolean() ? 256 : 8);
        }
        return damaged;
    }

    private static boolean isRefused(YDocument victim, byte[] update) {
        byte[] before = victim.encode();
        try {
            victim.apply(update);
            victim.value();
            return false;
        } catch (CrdtException refusal) {
            assertArrayEquals(before, victim.encode());
            return true;
        }
    }

    @Test
    void truncatedUpdate_isRefused() {
        YDocument author = new YDocument(5);
        author.text("notes").insert(0, "Dublin");
        byte[] update = author.encode();
        for (int length = 0; length < update.length; length++) {
            byte[] start = java.util.Arrays.copyOf(update, length);
            assertThrows(CorruptDataException.class, () -> document.apply(start));
        }
        assertEquals(List.of(), List.copyOf(document.names()));
    }

    /* One client with 2^30 deleted elements of length 1, encoded by run lengths. */
    @Test
    void fewBytesThatStandForManyItems_areRefused() {
        ByteOutput update = new ByteOutput().octet(0);
        ByteOutput nothing = new ByteOutput();
        ByteOutput client = new ByteOutput().octet(5);
        ByteOutput same = new ByteOutput().octet(0);
        ByteOutput ones = new ByteOutput().octet(0x41).number(1L << 40);
        update.part(nothing).part(client).part(nothing).part(nothing).part(same);
        update.part(new ByteOutput().string(""));
        update.part(nothing).part(nothing).part(ones);
        update.number(1).number(1 << 30).number(0).number(0);
        assertThrows(LimitExceededException.class, () -> document.applyV2(update.toBytes()));
    }

    @Test
    void updatesThatWaitForever_haveALimit() {
        YDocument author = new YDocument(5);
        List<byte[]> updates = new ArrayList<>();
        author.onChange(change -> updates.add(change.update()));
        for (int i = 0; i < 6; i++) {
            author.text("notes").insert(0, "x".repeat(1 << 20));
        }
        for (int i = 1; i < 4; i++) {
            document.apply(updates.get(i));
        }
        assertThrows(LimitExceededException.class, () -> document.apply(updates.get(4)));
        assertTrue(document.isWaiting());
        document.apply(updates.get(0)); // the others wait for it
        document.apply(updates.get(4));
        document.apply(updates.get(5));
        assertEquals(6 << 20, document.text("notes").length());
    }

    private static byte[] textAt(long client, int clock, String text) {
        ByteOutput update = new ByteOutput().number(1).number(1).number(client).number(clock);
        return update.octet(Item.TEXT)
                .number(1)
                .string("notes")
                .string(text)
                .number(0)
                .toBytes();
    }

    /* Each has one new element, and would be kept whole. */
    @Test
    void waitingUpdatesThatOverlap_countWithTheirFullSize() {
        String text = "x".repeat(1 << 20);
        for (int clock = 1; clock < 4; clock++) {
            document.apply(textAt(5, clock, text));
        }
        assertThrows(LimitExceededException.class, () -> document.apply(textAt(5, 4, text)));
    }

    @Test
    void waitingUpdateThatIsRepeated_isKeptOnce() {
        for (int i = 0; i < 10; i++) {
            document.apply(textAt(5, 1, "b"));
        }
        assertEquals(1, document.store.clients.get(5L).stillWaiting().size());
    }

    @Test
    void clientsWithoutItems_takeNoMemory() {
        ByteOutput update = new ByteOutput().number(100);
        for (int client = 100; client < 200; client++) {
            update.number(0).number(client).number(0);
        }
        document.apply(update.number(0).toBytes());
        assertEquals(Set.of(1L), document.store.clients.keySet());
    }

    @Test
    void snapshotWhoseContentIsGone_isRefused() {
        document.text("notes").insert(0, "Dublin");
        byte[] snapshot = {0, 1, 1, 6}; // no deletes; six elements of client 1
        assertEquals(
                "Dublin",
                YSnapshots.restore(document.encode(), snapshot).text("notes").value());
        assertThrows(CorruptDataException.class, () -> YSnapshots.restore(new YDocument().encode(), snapshot));
        document.text("notes").delete(0, 3);
        assertThrows(CorruptDataException.class, () -> YSnapshots.restore(document.encode(), snapshot));
    }

    @Test
    void deeplyNestedTypes_doNotOverflowTheStack() {
        YArray array = document.array("a");
        for (int i = 0; i < 20_000; i++) {
            array = array.insertArray(0);
        }
        assertThrows(LimitExceededException.class, document::value);
        YDocument other = new YDocument(2);
        other.apply(document.encode());
        document.array("a").delete(0, 1);
        other.apply(document.encode());
        assertEquals(List.of(), other.array("a").value());
    }
}
