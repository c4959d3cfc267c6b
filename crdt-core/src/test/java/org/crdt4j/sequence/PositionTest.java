// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.management.ThreadMXBean;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntUnaryOperator;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.crdt4j.causality.Dot;
import org.crdt4j.causality.ReplicaId;
import org.crdt4j.codec.Codec;
import org.crdt4j.error.CorruptDataException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PositionTest {

    private static Dot event(int replica, int number) {
        return new Dot(ReplicaId.of(replica), number);
    }

    private static Position at(List<Position> positions, int index) {
        return index < 0 || index >= positions.size() ? null : positions.get(index);
    }

    @Property(tries = 200)
    void newPositions_areWhereTheyWereAskedFor(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Position> positions = new ArrayList<>();
        int index = 0;
        for (int number = 1; number < 200; number++) {
            index = switch (random.nextInt(4)) {
                case 0 -> random.nextInt(positions.size() + 1);
                case 1 -> Math.min(index + 1, positions.size());
                default -> Math.min(index, positions.size());
            };
            Position left = at(positions, index - 1);
            Position right = at(positions, index);
            positions.add(index, between(left, right, event(random.nextInt(3), number)));
            if (random.nextInt(5) == 0) {
                positions.remove(random.nextInt(positions.size()));
            }
        }
        for (int one = 0; one < positions.size(); one++) {
            for (int other = 0; other < positions.size(); other++) {
                int order = positions.get(one).compareTo(positions.get(other));
                assertEquals(Integer.signum(Integer.compare(one, other)), Integer.signum(order), "seed " + seed);
            }
        }
    }

    @Test
    void concurrentRows_areNotMixed() {
        for (boolean backwards : new boolean[] {false, true}) {
            Position first = between(null, null, event(1, 1));
            Position last = between(first, null, event(2, 1));
            List<Position> all = new ArrayList<>();
            for (int writer = 3; writer < 6; writer++) {
                List<Position> row = new ArrayList<>();
                for (int number = 1; number <= 5; number++) {
                    int index = backwards ? 0 : row.size();
                    Position left = index == 0 ? first : at(row, index - 1);
                    Position right = index == row.size() ? last : at(row, index);
                    row.add(index, between(left, right, event(writer, number)));
                }
                all.addAll(row);
            }
            List<Position> sorted = all.stream().sorted().toList();
            for (int start = 0; start < 15; start += 5) {
                List<Position> row = sorted.subList(start, start + 5);
                assertEquals(row, all.subList(all.indexOf(row.get(0)), all.indexOf(row.get(0)) + 5));
            }
        }
    }

    @Test
    void itemsInARow_haveShortPositions() {
        Position last = null;
        Position first = null;
        for (int number = 1; number <= 1_000; number++) {
            last = between(last, null, event(1, number));
            first = between(null, first, event(1, number));
        }
        Codec codec = Codec.standard();
        for (Position position : List.of(last, first)) {
            byte[] bytes = codec.encode(Position.format(), position);
            assertTrue(bytes.length < 30, bytes.length + " bytes");
            assertEquals(position, codec.decode(Position.format(), bytes));
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 3, 7})
    void replicasThatTakeTurns_haveShortPositions_atBothEndsAndBetweenTwoItems(int writers) {
        List<IntUnaryOperator> places =
                List.of(size -> size, size -> 0, size -> Math.min(1, size), size -> Math.max(0, size - 1));
        for (IntUnaryOperator place : places) {
            for (int inARow = 1; inARow <= 3; inARow++) {
                List<Position> positions = new ArrayList<>();
                for (int number = 1; number <= 300; number++) {
                    insert(positions, place.applyAsInt(positions.size()), event(number / inARow % writers, number));
                }
                assertTrue(longest(positions) < 120, longest(positions) + " bytes");
            }
        }
    }

    @Test
    void insertsInTheMiddle_haveShortPositions() {
        for (int before = 0; before < 4; before++) {
            List<Position> positions = new ArrayList<>();
            for (int number = 1; number <= 1_000; number++) {
                insert(positions, number <= before ? positions.size() : positions.size() / 2, event(1, number));
            }
            assertTrue(longest(positions) < 120, longest(positions) + " bytes");
        }
    }

    /* Events that are further apart make no row, as in a document. */
    @ParameterizedTest
    @CsvSource({"1, 1, 700", "2, 1, 1000", "5, 1, 1500", "1, 5, 400", "2, 5, 400", "50, 5, 550"})
    void insertsOnARandomSideOfTheLatest_takeLittleMoreEach(int writers, int apart, int most) {
        SplittableRandom random = new SplittableRandom(1);
        List<Position> positions = new ArrayList<>();
        int index = 0;
        for (int number = 1; number <= 1_000; number++) {
            insert(positions, index, event(random.nextInt(writers), number * apart));
            index += random.nextInt(2);
        }
        assertTrue(longest(positions) < most, longest(positions) + " bytes");
    }

    /* Each writer counts its own events, so each insert is beside the writer's previous one. */
    @ParameterizedTest
    @CsvSource({"2, 2", "2, 4", "3, 2", "3, 4"})
    void writersInStrictTurns_takeLittleMoreEach_betweenTheLatestInserts(int writers, int period) {
        List<Position> positions = new ArrayList<>();
        for (int done = 0, index = 0; done < 1_000; done++) {
            insert(positions, index, event(done % writers, 1 + done / writers));
            index += done % period < period / 2 ? 1 : 0;
        }
        assertTrue(longest(positions) < 900, longest(positions) + " bytes");
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "1, 1", "3, 0", "3, 1"})
    void insertsOnOneSide_stopGrowing_alsoInAGapThatWasDividedOften(int writers, int side) {
        SplittableRandom random = new SplittableRandom(1);
        List<Position> positions = new ArrayList<>();
        int index = 0;
        int number = 1;
        for (; number <= 200; number++) {
            insert(positions, index, event(random.nextInt(2), number));
            index += random.nextInt(2);
        }
        int before = longest(positions);
        for (; number <= 2_000; number++) {
            insert(positions, index, event(number % writers, number));
            index += side;
        }
        assertTrue(longest(positions) < before + 80, longest(positions) + " bytes after " + before);
    }

    @Test
    void insertIntoAGapThatWasDividedOften_allocatesInProportionToItsPath() {
        SplittableRandom random = new SplittableRandom(1);
        List<Position> positions = new ArrayList<>();
        ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
        long before = threads.getCurrentThreadAllocatedBytes();
        for (int number = 1, index = 0; number <= 3_000; number++) {
            insert(positions, index, event(random.nextInt(2), number));
            index += random.nextInt(2);
        }
        long each = (threads.getCurrentThreadAllocatedBytes() - before) / 3_000;
        assertTrue(each < 4_000, each + " bytes");
    }

    @Property(tries = 40)
    void rowsAreNotMixed_inAGapThatWasDividedOften(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Position> shared = new ArrayList<>();
        int writers = 1 + random.nextInt(5);
        int number = 0;
        int gap = 0;
        for (int left = 40 + random.nextInt(400); left > 0; left--) {
            insert(shared, gap, event(random.nextInt(writers), ++number));
            gap += random.nextInt(2);
        }
        List<List<Position>> blocks = new ArrayList<>();
        for (int writer = 0; writer < 6; writer++) {
            List<Position> own = new ArrayList<>(shared);
            int way = random.nextInt(3);
            int count = 1 + random.nextInt(90);
            for (int done = 0, index = gap; done < count; done++) {
                insert(own, index, event(writer, number + 1 + done));
                index += way == 2 ? random.nextInt(2) : way;
            }
            blocks.add(own.subList(gap, gap + count));
        }
        assertNotMixed(blocks, seed);
    }

    @Property(tries = 300)
    void whatReplicasInsertIntoOneGap_isNotMixed_afterAnyHistory(@ForAll long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Position> shared = new ArrayList<>();
        int number = 0;
        int gap = 0;
        int writer = 0;
        int turns = 1 + random.nextInt(12);
        for (int left = random.nextInt(60); left > 0; left--) {
            writer = random.nextInt(turns) == 0 ? random.nextInt(3) : writer;
            insert(shared, gap, event(writer, ++number));
            gap = random.nextInt(10) == 0 ? random.nextInt(shared.size() + 1) : gap + Math.min(1, random.nextInt(4));
        }
        List<List<Position>> blocks = new ArrayList<>();
        for (writer = 0; writer < 4; writer++) {
            List<Position> own = new ArrayList<>(shared);
            int way = random.nextInt(3);
            int count = 1 + random.nextInt(45);
            for (int done = 0; done < count; done++) {
                insert(own, gap + (way == 0 ? done : way == 1 ? 0 : done / 2), event(writer, number + 1 + done));
            }
            blocks.add(own.subList(gap, gap + count));
        }
        assertNotMixed(blocks, seed);
    }

    private static void assertNotMixed(List<List<Position>> blocks, long seed) {
        List<Position> merged = blocks.stream().flatMap(List::stream).sorted().toList();
        for (List<Position> block : blocks) {
            int start = merged.indexOf(block.get(0));
            assertTrue(block.equals(merged.subList(start, start + block.size())), "seed " + seed);
        }
    }

    private static void insert(List<Position> positions, int index, Dot event) {
        Position left = at(positions, index - 1);
        Position right = at(positions, index);
        Position made = Position.between(left, right, event, event.counter() - 1);
        assertTrue((left == null || left.compareTo(made) < 0) && (right == null || made.compareTo(right) < 0));
        positions.add(index, made);
    }

    private static int longest(List<Position> positions) {
        Codec codec = Codec.standard();
        Position longest = null;
        int most = 0;
        for (Position position : positions) {
            int length = codec.encode(Position.format(), position).length;
            longest = length > most ? position : longest;
            most = Math.max(most, length);
        }
        assertEquals(longest, codec.decode(Position.format(), codec.encode(Position.format(), longest)));
        return most;
    }

    @Test
    void positionsThatAreNone_areRefused() {
        Codec codec = Codec.standard();
        byte[] bytes = codec.encode(Position.format(), between(null, null, event(1, 1)));
        for (int cut = 1; cut < bytes.length; cut++) {
            byte[] part = java.util.Arrays.copyOf(bytes, cut);
            assertThrows(CorruptDataException.class, () -> codec.decode(Position.format(), part));
        }
    }

    private static Position between(@Nullable Position left, @Nullable Position right, Dot event) {
        return Position.between(left, right, event, event.counter() - 1);
    }
}
