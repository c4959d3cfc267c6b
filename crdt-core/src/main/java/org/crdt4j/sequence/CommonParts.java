// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.sequence;

import java.util.Arrays;
import java.util.List;
import org.crdt4j.annotation.InternalApi;

/** Finds what two sequences have in common, for the sequences of other modules. */
@InternalApi
public final class CommonParts {

    private CommonParts() {}

    /** Compares two texts word by word. Returns for each unit of the second its index in the first, or -1; the indexes ascend. */
    public static int[] ofTexts(String one, String other) {
        return indexes(WordDifferences.between(one, other), other.length());
    }

    /** Does the same for the elements of two lists. */
    public static int[] ofLists(List<?> one, List<?> other) {
        return indexes(Differences.between(one, other), other.size());
    }

    private static int[] indexes(List<Differences.Hunk> hunks, int length) {
        int[] indexes = new int[length];
        Arrays.fill(indexes, -1);
        int from = 0;
        int at = 0;
        for (Differences.Hunk hunk : hunks) {
            while (at < hunk.otherFrom()) {
                indexes[at++] = from++;
            }
            from = hunk.to();
            at = hunk.otherTo();
        }
        while (at < length) {
            indexes[at++] = from++;
        }
        return indexes;
    }
}
