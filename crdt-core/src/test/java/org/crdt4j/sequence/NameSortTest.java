// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;

import java.util.SplittableRandom;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class NameSortTest {

    @ParameterizedTest
    @ValueSource(ints = {0, 1, 2, 32, 33, 1_000})
    void names_areInUnsignedOrder_andEqualOnesKeepTheirs(int size) {
        SplittableRandom random = new SplittableRandom(size);
        for (long bits : new long[] {0, 7, 0xFFFF, 3L << 44 | 0x1FF, Long.MIN_VALUE | 3, -1}) {
            long[] names = random.longs(size).map(name -> name & bits).toArray();
            int[] expected = IntStream.range(0, size)
                    .boxed()
                    .sorted((one, other) -> Long.compareUnsigned(names[one], names[other]))
                    .mapToInt(Integer::intValue)
                    .toArray();
            assertArrayEquals(expected, NameSort.indexesOf(names), "seed " + size + ", bits " + bits);
        }
    }
}
