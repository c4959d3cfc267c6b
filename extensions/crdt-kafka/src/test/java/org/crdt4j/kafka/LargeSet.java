// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.crdt4j.house.Scale;

/** Makes a set that does not fit into one record. */
final class LargeSet {
    private static final int ELEMENTS = 40_000;

    private LargeSet() {}

    /** The gate takes the same number of bytes in fewer and longer elements, which is cheaper. */
    static Set<String> elements() {
        int repetitions = Scale.isFull() ? 1 : 40;
        return IntStream.range(0, ELEMENTS / repetitions)
                .mapToObj(number -> ("an element of a large set with the number " + number).repeat(repetitions))
                .collect(Collectors.toSet());
    }
}
