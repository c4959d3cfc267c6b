// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.replica.inspect;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A set of objects by identity, with 5 to 8 bytes for each. A measurement runs when the heap is nearly full, and a growing
 * {@code IdentityHashMap} takes up to 36 bytes, which is more than most of the measured objects. Not thread-safe.
 */
final class SeenObjects {

    /* Each table grows by itself, so only a small part of the set exists twice at any time. */
    private static final int TABLES = 16;
    private static final int FIRST_SLOTS = 16;

    private final Table[] tables = new Table[TABLES];

    SeenObjects() {
        Arrays.setAll(tables, index -> new Table());
    }

    /** Adds an object, and returns whether it is new. */
    boolean add(Object object) {
        return tables[hashOf(object) >>> 28].add(object);
    }

    private static int hashOf(Object object) {
        return System.identityHashCode(object) * 0x9E3779B9;
    }

    /** A hash table with linear probing, which is at most three quarters full. */
    private static final class Table {
        private @Nullable Object[] slots = new Object[FIRST_SLOTS];
        private int size;

        boolean add(Object object) {
            int slot = slotOf(object);
            if (slots[slot] != null) {
                return false;
            }
            slots[slot] = object;
            if (++size > slots.length / 4 * 3) {
                grow();
            }
            return true;
        }

        private int slotOf(Object object) {
            int slot = (int) (((hashOf(object) & 0x0FFF_FFFFL) * slots.length) >>> 28);
            while (slots[slot] != null && slots[slot] != object) {
                slot = slot + 1 == slots.length ? 0 : slot + 1;
            }
            return slot;
        }

        private void grow() {
            @Nullable Object[] before = slots;
            slots = new Object[before.length + before.length / 2];
            for (Object object : before) {
                if (object != null) {
                    slots[slotOf(object)] = object;
                }
            }
        }
    }
}
