// SPDX-License-Identifier: Apache-2.0
package org.crdt4j.internal;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.crdt4j.house.Scale;
import org.junit.jupiter.api.Test;

class PersistentSetTest {

    @Test
    void everyVersion_equalsAHashSet_alsoWithCollisions() {
        for (int seed = 0; seed < Scale.of(10); seed++) {
            Random random = new Random(seed);
            List<PersistentSet<Long>> versions = new ArrayList<>(List.of(PersistentSet.empty()));
            List<Set<Long>> expected = new ArrayList<>(List.of(Set.of()));
            for (int step = 0; step < 100; step++) {
                /* the hash code of a long is the XOR of its halves */
                List<Long> elements = random.ints(random.nextInt(6), 0, 100)
                        .mapToObj(low -> (long) random.nextInt(3) << 32 | low)
                        .toList();
                Set<Long> plain = new HashSet<>(expected.get(step));
                boolean adds = random.nextInt(3) > 0;
                boolean isChanged = adds ? plain.addAll(elements) : plain.removeAll(elements);
                PersistentSet<Long> last = versions.get(step);
                versions.add(adds ? last.withAll(elements) : last.withoutAll(elements));
                expected.add(plain);
                assertEquals(isChanged, versions.get(step + 1) != last, "seed " + seed);
            }
            assertEquals(expected, versions, "seed " + seed);
            assertEquals(versions, expected, "seed " + seed);
        }
    }

    @Test
    void set_cannotBeChanged_andIsNotCopied() {
        Set<String> set = PersistentSet.<String>empty().withAll(List.of("Aa", "BB"));
        assertThrows(UnsupportedOperationException.class, () -> set.remove("Aa"));
        assertThrows(UnsupportedOperationException.class, () -> set.add("c"));
        assertFalse(set.contains(null));
        assertSame(set, PersistentSet.immutable(set));
    }
}
