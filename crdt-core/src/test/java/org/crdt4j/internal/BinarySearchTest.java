// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class BinarySearchTest {

    @Test
    void results_areThoseOfTheJdk() {
        for (int size = 0; size < 10; size++) {
            List<Integer> even =
                    IntStream.range(0, size).mapToObj(index -> 2 * index).toList();
            Object[] padded = even.toArray(new Object[size + 2]);
            for (int key : IntStream.rangeClosed(-1, 2 * size).toArray()) {
                int expected = Collections.binarySearch(even, key);
                assertEquals(expected, BinarySearch.indexOf(padded, size, key));
                assertEquals(expected, BinarySearch.indexOf(even, element -> element + 1, key + 1));
                assertEquals(
                        expected < 0 ? -1 - expected : expected,
                        BinarySearch.countLeading(even, element -> element < key));
            }
        }
    }
}
