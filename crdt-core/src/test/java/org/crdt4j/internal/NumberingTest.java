// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;

final class NumberingTest {

    private static Numbering<String> of(int size) {
        Numbering<String> numbering = new Numbering<>();
        for (int number = 0; number < size; number++) {
            assertEquals(-1, numbering.find("item " + number));
            assertEquals(number, numbering.add("item " + number));
        }
        return numbering;
    }

    @Test
    void items_areFoundWhetherFewOrMany_andNotAfterClear() {
        for (int size = 0; size <= 3 * Numbering.FEW; size++) {
            Numbering<String> numbering = of(size);
            for (int number = 0; number < size; number++) {
                assertEquals(number, numbering.find("item " + number));
                assertEquals("item " + number, numbering.get(number));
            }
            numbering.clear();
            for (int number = 0; number < size; number++) {
                assertEquals(-1, numbering.find("item " + number));
            }
            assertEquals(0, numbering.add("other"));
        }
    }

    @Test
    void copy_growsIndependently() {
        for (int size = 0; size <= 2 * Numbering.FEW; size++) {
            Numbering<String> original = of(size);
            Numbering<String> copy = new Numbering<>(original);
            copy.add("in the copy");
            assertTrue(original.agrees(copy));
            assertEquals(-1, original.find("in the copy"));
            original.add("in the original");
            assertFalse(original.agrees(copy));
            assertEquals(size, copy.find("in the copy"));
        }
    }

    @Test
    void itemsWithOneHashCode_areAllFound() {
        Numbering<Long> numbering = new Numbering<>();
        for (long item = 0; item < 1_000; item++) {
            assertEquals(-1, numbering.find(item << 32 | item));
            numbering.add(item << 32 | item);
        }
        Numbering<Long> copy = new Numbering<>(numbering);
        for (long item = 0; item < 1_000; item++) {
            assertEquals(item, copy.find(item << 32 | item));
        }
    }
}
