// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.yjs;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The chunks behave like one list while items are added, split, merged and taken back. */
final class PlacedItemsTest {
    private static final int MANY = 6 * PlacedItems.MAX_CHUNK;

    private final ClientItems client = new ClientItems(1);
    private final List<Item> expected = new ArrayList<>();

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void items_areFoundByIndexAndClock(long seed) {
        Random random = new Random(seed);
        for (int round = 0; round < 2; round++) {
            while (expected.size() < MANY) {
                addOrSplit(random);
                check(random.nextInt(expected.size()), seed);
            }
            for (int index = 0; index < expected.size(); index++) {
                check(index, seed);
            }
            while (!expected.isEmpty()) {
                check(random.nextInt(expected.size()), seed);
                mergeOrTakeBack(random);
            }
            assertEquals(0, client.size());
            assertEquals(0, client.end());
        }
    }

    private void addOrSplit(Random random) {
        int index = expected.isEmpty() ? 0 : random.nextInt(expected.size());
        if (expected.isEmpty() || expected.get(index).length == 1) {
            insert(expected.size(), client.end(), 1 + random.nextInt(100));
        } else {
            Item item = expected.get(index);
            int rest = 1 + random.nextInt(item.length - 1);
            item.length -= rest;
            insert(index + 1, item.end(), rest);
        }
    }

    private void insert(int index, int clock, int length) {
        Item item = new Item(client, clock, Item.DELETED, length, null);
        expected.add(index, item);
        client.insert(index, item);
    }

    private void mergeOrTakeBack(Random random) {
        int from = random.nextInt(expected.size());
        int count = 1 + random.nextInt(Math.min(expected.size() - from, random.nextInt(50) == 0 ? MANY : 3));
        if (from == 0) {
            from = expected.size() - count;
        } else {
            Item left = expected.get(from - 1);
            left.length = expected.get(from + count - 1).end() - left.clock;
        }
        expected.subList(from, from + count).clear();
        client.remove(from, count);
    }

    private void check(int index, long seed) {
        Item item = expected.get(index);
        String message = "seed " + seed;
        assertEquals(expected.size(), client.size(), message);
        assertEquals(expected.get(expected.size() - 1).end(), client.end(), message);
        assertEquals(index, client.indexOf(item.end() - 1), message);
        assertEquals(index, client.indexOf(item.clock), message);
        assertSame(item, client.get(index), message);
    }
}
