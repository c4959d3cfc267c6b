// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.BitSet;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

final class DifferencesTest {

    private static int longestCommon(int[] one, int[] other) {
        int[][] lengths = new int[one.length + 1][other.length + 1];
        for (int x = 0; x < one.length; x++) {
            for (int y = 0; y < other.length; y++) {
                lengths[x + 1][y + 1] =
                        one[x] == other[y] ? lengths[x][y] + 1 : Math.max(lengths[x][y + 1], lengths[x + 1][y]);
            }
        }
        return lengths[one.length][other.length];
    }

    @Test
    void hunks_leaveALongestCommonSubsequence() {
        for (int seed = 0; seed < 2_000; seed++) {
            SplittableRandom random = new SplittableRandom(seed);
            int[] one = random.ints(random.nextInt(24), 0, 4).toArray();
            int[] other = random.ints(random.nextInt(24), 0, 4).toArray();
            List<Differences.Hunk> hunks = Differences.between(one, other, 1);
            BitSet kept = new BitSet();
            BitSet otherKept = new BitSet();
            kept.set(0, one.length);
            otherKept.set(0, other.length);
            for (Differences.Hunk hunk : hunks) {
                kept.clear(hunk.from(), hunk.to());
                otherKept.clear(hunk.otherFrom(), hunk.otherTo());
            }
            assertArrayEquals(at(kept, one), at(otherKept, other), "seed " + seed);
            assertEquals(longestCommon(one, other), kept.cardinality(), "seed " + seed);
        }
    }

    private static int[] at(BitSet indexes, int[] numbers) {
        return indexes.stream().map(index -> numbers[index]).toArray();
    }

    @Test
    void increasingSubsequence_skipsNegativeNumbers() {
        assertEquals("{0, 2, 3}", longestIn(0, -1, 2, 7));
        assertEquals("{1, 3}", longestIn(7, 0, -1, 2));
        assertEquals("{}", longestIn(-1));
    }

    private static String longestIn(int... numbers) {
        return IncreasingSubsequence.longestIn(numbers).toString();
    }
}
