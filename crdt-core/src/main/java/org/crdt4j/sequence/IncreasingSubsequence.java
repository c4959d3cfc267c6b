// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.BitSet;

/** Finds a longest increasing subsequence, in O(n log n). */
final class IncreasingSubsequence {

    private static final int NONE = -1;

    private IncreasingSubsequence() {}

    /** Returns the indexes of its numbers. Negative numbers are skipped. */
    static BitSet longestIn(int[] numbers) {
        BitSet indexes = new BitSet(numbers.length);
        int last = NONE;
        for (int index = 0; index < numbers.length; index++) {
            if (numbers[index] > last) {
                indexes.set(index);
                last = numbers[index];
            } else if (numbers[index] >= 0) {
                return search(numbers);
            }
        }
        return indexes;
    }

    private static BitSet search(int[] numbers) {
        int[] previous = new int[numbers.length];
        int[] ends = new int[numbers.length];
        int length = 0;
        for (int index = 0; index < numbers.length; index++) {
            if (numbers[index] >= 0) {
                int low = length > 0 && numbers[ends[length - 1]] < numbers[index] ? length : 0;
                int high = length;
                while (low < high) {
                    int middle = (low + high) >>> 1;
                    if (numbers[ends[middle]] < numbers[index]) {
                        low = middle + 1;
                    } else {
                        high = middle;
                    }
                }
                previous[index] = low == 0 ? NONE : ends[low - 1];
                ends[low] = index;
                length = Math.max(length, low + 1);
            }
        }
        BitSet indexes = new BitSet(numbers.length);
        for (int index = length == 0 ? NONE : ends[length - 1]; index != NONE; index = previous[index]) {
            indexes.set(index);
        }
        return indexes;
    }
}
