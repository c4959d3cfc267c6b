// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;
import org.crdt4j.replica.Replica;
import org.crdt4j.replica.ReplicatedMovableList;
import org.junit.jupiter.api.Test;

/** Undo, cursors and whole copies of lists whose items move. */
class MovableListHistoryTest {

    private final AtomicLong millis = new AtomicLong(1_000);
    private final Replica replica = open("one");
    private final Replica other = open("other");
    private final ReplicatedMovableList<String> mine = replica.movableList("songs");
    private final ReplicatedMovableList<String> theirs = other.movableList("songs");

    private Replica open(String name) {
        return Replica.builder(name)
                .time(() -> Instant.ofEpochMilli(millis.incrementAndGet()))
                .open();
    }

    private void link() {
        replica.onPush(other::receive);
        other.onPush(replica::receive);
    }

    @Test
    void movesSetsAndRemovals_areUndoneAndRedone() {
        mine.addAll(List.of("a", "b", "c"));
        mine.move(0, 2);
        mine.set(0, "B");
        mine.remove(1);
        assertEquals(List.of("B", "a"), mine.snapshot());

        assertTrue(mine.undo());
        assertEquals(List.of("B", "c", "a"), mine.snapshot());
        assertTrue(mine.undo());
        assertEquals(List.of("b", "c", "a"), mine.snapshot());
        assertTrue(mine.undo());
        assertEquals(List.of("a", "b", "c"), mine.snapshot());
        assertTrue(mine.redo());
        assertTrue(mine.redo());
        assertTrue(mine.redo());
        assertFalse(mine.redo());
        assertEquals(List.of("B", "a"), mine.snapshot());
    }

    @Test
    void whatOthersHaveMovedSince_staysThere() {
        link();
        mine.addAll(List.of("a", "b", "c"));
        mine.update(list -> {
            list.move(0, 1);
            list.set(1, "A");
        });
        theirs.move(1, 2);

        assertTrue(mine.undo());

        assertEquals(List.of("b", "c", "a"), theirs.snapshot());
        assertEquals(theirs.snapshot(), mine.snapshot());
    }

    @Test
    void undoOfASet_losesAgainstAConcurrentSet_andNotAgainstAConcurrentMove() {
        mine.addAll(List.of("a", "b"));
        mine.update(list -> {
            list.set(0, "A");
            list.set(1, "B");
        });
        other.receiveAll(replica.deltasSince(other.version()));
        theirs.set(0, "theirs");
        theirs.move(1, 0);

        mine.undo();

        replica.receiveAll(other.deltasSince(replica.version()));
        assertEquals(List.of("b", "theirs"), mine.snapshot());
    }

    @Test
    void removalThatTwoHaveMadeAndUndone_bringsTheItemBackOnce() {
        mine.addAll(List.of("a", "b"));
        other.receiveAll(replica.deltasSince(other.version()));
        mine.remove(0);
        theirs.remove(0);
        mine.undo();
        theirs.undo();
        link();
        replica.receiveAll(other.deltasSince(replica.version()));
        other.receiveAll(replica.deltasSince(other.version()));

        assertEquals(List.of("a", "b"), mine.snapshot());
        assertEquals(List.of("a", "b"), theirs.snapshot());
    }

    @Test
    void everything_isUndoneAndRedone() {
        for (int seed = 0; seed < Scale.of(50); seed++) {
            Random random = new Random(seed);
            ReplicatedMovableList<Integer> list = replica.movableList("random" + seed);
            List<List<Integer>> seen = new ArrayList<>(List.of(List.of()));
            for (int step = 0; step < 20; step++) {
                change(list, random);
                if (!seen.get(seen.size() - 1).equals(list.snapshot())) {
                    seen.add(list.snapshot());
                }
            }
            for (int step = seen.size() - 2; step >= 0; step--) {
                assertTrue(list.undo());
                assertEquals(seen.get(step), list.snapshot(), "seed " + seed);
            }
            for (int step = 1; step < seen.size(); step++) {
                assertTrue(list.redo());
                assertEquals(seen.get(step), list.snapshot(), "seed " + seed);
            }
        }
    }

    private static void change(ReplicatedMovableList<Integer> list, Random random) {
        int size = list.size();
        int value = random.nextInt(1_000_000);
        switch (size == 0 ? 0 : random.nextInt(6)) {
            case 0 -> list.addAll(List.of(value, value + 1));
            case 1 -> list.add(random.nextInt(size + 1), value);
            case 2 -> list.set(random.nextInt(size), value);
            case 3 -> list.remove(random.nextInt(size));
            case 4 -> list.clear();
            default -> list.move(random.nextInt(size), random.nextInt(size));
        }
    }

    @Test
    void cursor_goesWithItsItem() {
        link();
        mine.addAll(List.of("a", "b", "c"));
        Cursor atB = Cursor.parse(mine.cursorBefore(1).toString());
        Cursor afterB = mine.cursor(2);

        theirs.move(1, 2);
        theirs.add(0, "new");

        assertEquals(3, mine.indexOf(atB));
        assertEquals(4, theirs.indexOf(afterB));
        theirs.remove(3);
        assertEquals(2, mine.indexOf(atB), "after the item that was before it");
        theirs.clear();
        assertEquals(0, mine.indexOf(atB));
        assertEquals(0, mine.indexOf(mine.cursor(0)));
        assertThrows(IndexOutOfBoundsException.class, () -> mine.cursor(1));
    }

    @Test
    void wholeCopy_movesAndSetsTheSameItems() {
        link();
        mine.addAll(List.of("a", "b", "c", "d"));
        List<String> shown = mine.snapshot();
        theirs.set(0, "A");
        theirs.add(4, "e");

        mine.edit(shown, List.of("d", "a", "B", "c"));

        assertEquals(List.of("d", "A", "B", "c", "e"), theirs.snapshot());
    }

    @Test
    void wholeCopy_isWhatItShouldBe() {
        for (int seed = 0; seed < Scale.of(200); seed++) {
            Random random = new Random(seed);
            ReplicatedMovableList<Integer> list = replica.movableList("copies" + seed);
            for (int round = 0; round < 4; round++) {
                List<Integer> after = IntStream.range(0, random.nextInt(9))
                        .mapToObj(item -> random.nextInt(6))
                        .toList();
                list.edit(list.snapshot(), after);
                assertEquals(after, list.snapshot(), "seed " + seed);
            }
        }
    }
}
