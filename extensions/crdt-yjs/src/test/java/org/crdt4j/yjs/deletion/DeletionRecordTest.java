// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs.deletion;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.HexFormat;
import java.util.Map;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.yjs.deletion.DeletionRecord.Generation;
import org.crdt4j.yjs.wire.ByteOutput;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The stored form of a record, and its bound. */
final class DeletionRecordTest {

    /* Stores have these bytes; never change them. */
    private static final String FORMAT_1 = "0102" + "00000002" + "0707" + "0808" + "00010101" + "ac02ac02";

    /* Each client has its ID as its clock. */
    private static DeletionRecord deletion(int ofSpace, int ofDocument, boolean isWithSpace, int first, int clients) {
        ByteOutput stateVector = new ByteOutput().number(clients);
        for (int client = first; client < first + clients; client++) {
            stateVector.number(client).number(client);
        }
        return DeletionRecord.of(new Generation(ofSpace, ofDocument), stateVector.toBytes(), isWithSpace);
    }

    @Test
    void format1_isWrittenAndRead() {
        DeletionRecord record = deletion(0, 1, true, 300, 1).merge(deletion(0, 0, false, 7, 2));
        assertEquals(FORMAT_1, HexFormat.of().formatHex(record.encode()));

        DeletionRecord read = DeletionRecord.decode(HexFormat.of().parseHex(FORMAT_1));
        assertEquals(Map.of(7L, 7, 8L, 8), read.clocksBefore(new Generation(0, 1)));
        assertEquals(Map.of(7L, 7, 8L, 8, 300L, 300), read.clocksBefore(new Generation(1, 0)));
        assertTrue(read.isCompleteBefore(new Generation(1, 0)));
        assertFalse(read.isCompleteBefore(new Generation(1, 1)));
        assertFalse(read.isCompleteBefore(new Generation(2, 0)));
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "0200", "0101", "010000", "01ffffffff07"})
    void otherBytes_areRefused(String hex) {
        assertThrows(
                CorruptDataException.class,
                () -> DeletionRecord.decode(HexFormat.of().parseHex(hex)));
    }

    @Test
    void spaceThatWasDeletedWithoutARecord_isNotCoveredByTheRecordOfItsDocument() {
        assertFalse(deletion(0, 0, false, 7, 1).isCompleteBefore(new Generation(1, 0)));
    }

    @Test
    void beyondTheBound_theOldestDeletionIsLeftOut() {
        int half = DeletionRecord.MAX_ENTRIES / 2 - 1;
        DeletionRecord full = deletion(0, 0, false, 1, half).merge(deletion(0, 1, false, 100_000, half));
        assertTrue(full.isCompleteBefore(new Generation(0, 2)));

        DeletionRecord later = full.merge(deletion(0, 2, false, 200_000, 1));

        assertEquals(half + 1, later.clocksBefore(new Generation(0, 3)).size());
        assertFalse(later.clocksBefore(new Generation(0, 3)).containsKey(1L));
        assertFalse(later.isCompleteBefore(new Generation(0, 3)));
    }

    @Test
    void documentWithTooManyClients_keepsThoseThatHaveWrittenMost() {
        DeletionRecord record = DeletionRecord.decode(
                deletion(0, 0, false, 1, DeletionRecord.MAX_ENTRIES).encode());

        Map<Long, Integer> clocks = record.clocksBefore(new Generation(0, 1));
        assertEquals(DeletionRecord.MAX_ENTRIES - 1, clocks.size());
        assertFalse(clocks.containsKey(1L));
        assertFalse(record.isCompleteBefore(new Generation(0, 1)));
    }
}
