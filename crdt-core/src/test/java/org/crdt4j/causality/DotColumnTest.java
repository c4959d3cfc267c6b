// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.causality;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

/** How the join of two whole states compares and copies rows. */
class DotColumnTest {

    private static final ReplicaId A = ReplicaId.of(1);
    private static final DotSet TWO_DOTS = DotSet.of(new Dot(A, 100), new Dot(A, 101));

    private static DotSetColumn column(int rows, int... changedRows) {
        DotSetColumn column = new DotSetColumn();
        column.reserve(rows);
        for (int row = 0; row < rows; row++) {
            column.set(row, DotSet.of(A, row + 1));
        }
        for (int row : changedRows) {
            column.set(row, DotSet.of(A, 1_000 + row));
        }
        return column;
    }

    @Test
    void differing_namesTheRows_whileAtMostAnEighthDiffers() {
        assertArrayEquals(new int[] {0, 15}, column(16).differing(16, column(16, 0, 15), 16));
        assertArrayEquals(new int[] {}, column(16).differing(16, column(18), 18));
        assertNull(column(16).differing(16, column(16, 0, 7, 15), 16));
        assertNull(column(16).differing(16, column(19), 19));
    }

    @Test
    void differing_comparesNoColumnWithSeveralDotsInARow() {
        DotSetColumn several = column(16);
        several.set(3, TWO_DOTS);

        assertNull(several.differing(16, column(16), 16));
        assertNull(column(16).differing(16, several, 16));
    }

    @Test
    void take_copiesOneDotOrSeveral() {
        DotSetColumn source = column(2, 0);
        source.set(1, TWO_DOTS);
        DotSetColumn target = column(2);

        target.take(0, source, 0);
        target.take(1, source, 1);

        assertEquals(source.get(0), target.get(0));
        assertTrue(target.isOne(0));
        assertEquals(TWO_DOTS, target.get(1));
    }

    @Test
    void take_copiesADotOfAReplicaBeyondTheDictionary() {
        DotSetColumn full = column(0);
        full.reserve(1);
        for (int replica = 0; replica < DotColumn.MAX_REPLICAS; replica++) {
            full.set(0, DotSet.of(ReplicaId.of(2 + replica), 1));
        }

        full.take(0, column(1), 0);

        assertEquals(DotSet.of(A, 1), full.get(0));
    }
}
