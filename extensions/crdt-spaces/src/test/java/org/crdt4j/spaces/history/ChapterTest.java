// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.spaces.history;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.crdt4j.error.CorruptDataException;
import org.crdt4j.spaces.protocol.Output;
import org.crdt4j.spaces.store.Store.Entry;
import org.junit.jupiter.api.Test;

/** The bytes of archived entries. */
final class ChapterTest {

    @Test
    void anyRows_comeBackFromTheirColumns() {
        long seed = Long.getLong("seed", 41);
        SplittableRandom random = new SplittableRandom(seed);
        for (int round = 0; round < 500; round++) {
            List<byte[]> rows = new ArrayList<>();
            for (int left = random.nextInt(8); left > 0; left--) {
                byte[] row = new byte[random.nextInt(1 << random.nextInt(9))];
                int[] often = {0, 0x7F, 0x80, 0xFF, random.nextInt()};
                int from = random.nextInt(often.length);
                for (int index = 0; index < row.length; index++) {
                    row[index] = (byte)
                            (random.nextInt(4) == 0 ? random.nextInt() : often[random.nextInt(from, often.length)]);
                }
                rows.add(row);
            }
            int columns = random.nextInt(Columns.MOST + 1);
            int[] lengths = rows.stream().mapToInt(row -> row.length).toArray();

            List<byte[]> back = Columns.split(Columns.join(rows, columns), lengths, columns);

            assertArrayEquals(rows.toArray(), back.toArray(), "seed " + seed);
        }
    }

    @Test
    void lengthsThatDoNotFit_areRefused() {
        assertThrows(CorruptDataException.class, () -> Columns.split(new byte[3], new int[] {2, 2}, 1));
        assertThrows(CorruptDataException.class, () -> Columns.split(new byte[3], new int[] {3}, Columns.MOST + 1));
    }

    @Test
    void risingNumbers_takeNearlyNoRoom() {
        List<Entry> entries = new ArrayList<>();
        for (long position = 1; position <= 2_000; position++) {
            byte[] data = new Output()
                    .count(1)
                    .count(100 * position)
                    .text("name")
                    .count(100 * position + 99)
                    .toBytes();
            entries.add(new Entry(position, Instant.EPOCH, "ann", data));
        }

        byte[] mark = Chapter.encode(entries);

        assertTrue(mark.length < 1_000, mark.length + " bytes");
        assertArrayEquals(
                entries.stream().map(Entry::data).toArray(),
                Chapter.of(entries).decode(mark).stream().map(Entry::data).toArray());
    }
}
