// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.kafka;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import java.util.Arrays;
import java.util.Objects;
import org.junit.jupiter.api.Test;

/** Several changes in one record. */
class PackTest {

    @Test
    void zerosAfterTheChanges_makeTheWholeRecordMalformed() {
        Pack pack = new Pack();
        pack.add(new byte[] {1, 2}, 1);
        pack.add(new byte[] {3}, 2);
        byte[] value = pack.take();
        assertEquals(2, Objects.requireNonNull(Pack.split(value)).size());
        assertNull(Pack.split(Arrays.copyOf(value, value.length + 1_000)));
    }
}
